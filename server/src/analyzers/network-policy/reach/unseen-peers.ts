import type { Task } from '../../../base/task.ts'
import { NAMESPACE_NAME_LABEL } from '../../../cluster/read-namespace.ts'
import { FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import { displayText } from '../../../yaml/placeholder.ts'
import { holdsAsWritten } from '../../truth.ts'
import { namespaceSelectorInWords, podSelectorInWords } from '../editor/selector-words.ts'
import { createPodEndpoint, type PodEndpoint } from '../evaluate/endpoint.ts'
import { matchPeer } from '../evaluate/peer.ts'
import type { PolicyIndex } from '../evaluate/policies.ts'
import type { Peer } from '../model.ts'
import { allPolicyRules } from '../parts.ts'
import { minimalLabelsForSelector } from '../selected-pods.ts'

/**
 * A pod for each peer that rules name and that none of the known pods matches: those of other repositories, and those
 * that operators create.
 */
export function* createUnseenPeerPods(known: readonly PodEndpoint[], index: PolicyIndex): Task<PodEndpoint[]> {
  const podsByKey = new Map<string, PodEndpoint>()
  const namespaces = new Set(known.map(pod => pod.namespace))
  for (const { policy, namespace, api } of new Set([...namespaces].flatMap(index.around))) {
    const context = { namespace, api }
    for (const peer of allPolicyRules(policy).flatMap(rule => rule.peers)) {
      yield
      const matches = (pod: PodEndpoint) => holdsAsWritten(matchPeer(peer, pod, context))
      const pod = createPodForPeer(peer, namespace)
      // The conditions of a selector can contradict each other.
      if (pod && !podsByKey.has(pod.key) && matches(pod) && !known.some(matches)) podsByKey.set(pod.key, pod)
    }
  }
  return [...podsByKey.values()]
}

/** "pods with app=web in shop", "every pod in namespaces with team=ops". undefined for addresses, and for unknown labels. A namespace can be implied or named; `key` is the same for both. */
export function createPodForPeer(
  { podSelector, namespaceSelector, ipBlock, incomplete }: Peer,
  policyNamespace: string,
): (PodEndpoint & { key: string }) | undefined {
  if (incomplete || ipBlock || (!podSelector && !namespaceSelector)) return undefined
  const namespaceLabels = namespaceSelector
    ? minimalLabelsForSelector(namespaceSelector)
    : new Map([[NAMESPACE_NAME_LABEL, policyNamespace]])
  const labels = podSelector ? minimalLabelsForSelector(podSelector) : new Map<string, string>()
  const namespace = namespaceLabels.get(NAMESPACE_NAME_LABEL) ?? ''
  const pods = podSelector ? podSelectorInWords(podSelector) : 'every pod'
  const place = namespaceSelector ? namespaceSelectorInWords(namespaceSelector) : displayText(namespace)
  return {
    ...createPodEndpoint({ namespace, namespaceLabels, labels, ports: [] }),
    title: place === FILES_NAMESPACE ? `${pods} in the policy's namespace` : `${pods} in ${place}`,
    key: `${pods} ${namespace !== '' && namespaceLabels.size === 1 ? namespace : place}`,
    portsKnown: false,
    unknown: true,
  }
}
