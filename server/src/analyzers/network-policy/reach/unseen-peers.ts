import type { Task } from '../../../base/task.ts'
import { NAMESPACE_NAME_LABEL } from '../../../cluster/read-namespace.ts'
import { FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import type { LabelSelector } from '../../../objects/selectors.ts'
import { displayText } from '../../../yaml/placeholder.ts'
import { holdsAsWritten } from '../../truth.ts'
import { formatNamespaceSelector, formatPodSelector } from '../editor/selector-words.ts'
import { createPodEndpoint, type PodEndpoint } from '../evaluate/endpoint.ts'
import { matchPeer } from '../evaluate/peer.ts'
import { CLUSTER_WIDE, type IndexedPolicy, type PolicyIndex } from '../evaluate/policies.ts'
import { createEmptySelector, createPeer, type Peer } from '../model.ts'
import { allPolicyRules } from '../parts.ts'
import { minimalLabelsForSelector } from '../selected-pods.ts'

/**
 * Creates a placeholder pod for each peer that no known pod matches, such as pods from other repositories. A
 * cluster-wide policy's own selector is treated as a peer, because it need not name a namespace.
 */
export function* createUnseenPeerPods(
  knownPods: readonly PodEndpoint[],
  existingPlaceholders: readonly SelectorPod[],
  index: PolicyIndex,
): Task<PodEndpoint[]> {
  const seenKeys = new Set(existingPlaceholders.map(({ key }) => key))
  const pods: PodEndpoint[] = []
  const namespaces = new Set([...knownPods, ...existingPlaceholders].map(pod => pod.namespace))
  for (const indexed of new Set([...namespaces].flatMap(index.around))) {
    const { policy, namespace, api } = indexed
    const subjectPeers = namespace === CLUSTER_WIDE ? [createPolicySelectorPeer(indexed)] : []
    for (const peer of [...allPolicyRules(policy).flatMap(rule => rule.peers), ...subjectPeers]) {
      yield
      const matches = (pod: PodEndpoint) => holdsAsWritten(matchPeer(peer, pod, { namespace, api }))
      const pod = createPodForPeer(peer, namespace)
      // The conditions of a selector can contradict each other.
      if (!pod || seenKeys.has(pod.key) || !matches(pod) || knownPods.some(matches)) continue
      seenKeys.add(pod.key)
      pods.push(pod)
    }
  }
  return pods
}

/** A pod with only the labels that a selector requires. Equivalent selectors have the same `key`. */
export type SelectorPod = PodEndpoint & { key: string }

/** Returns a peer that matches the pods that the policy applies to. */
export function createPolicySelectorPeer({ policy: { podSelector, extension }, namespace }: IndexedPolicy): Peer {
  const namespaceSelector =
    namespace === CLUSTER_WIDE ? (extension?.namespaceSelector ?? createEmptySelector([])) : undefined
  return createPeer({ index: 0, path: [], podSelector, namespaceSelector })
}

/** Splits a peer into one for each value of an In operator, because each value can select different pods. */
export const splitPeerByValue = (peer: Peer): Peer[] => [
  ...variantsOf(peer.podSelector).map(podSelector => ({ ...peer, podSelector })),
  ...variantsOf(peer.namespaceSelector).map(namespaceSelector => ({ ...peer, namespaceSelector })),
]

function variantsOf(selector: LabelSelector | undefined): LabelSelector[] {
  if (!selector) return []
  const { matchExpressions: requirements } = selector
  const variants = requirements.flatMap((requirement, i) =>
    requirement.operator === 'In' && requirement.values.length > 1
      ? requirement.values.map(value => requirements.with(i, { ...requirement, values: [value] }))
      : [],
  )
  return variants.length > 0 ? variants.map(matchExpressions => ({ ...selector, matchExpressions })) : [selector]
}

/**
 * Creates a placeholder pod with the minimal labels that match a peer, and a title such as "pods with app=web in shop"
 * or "every pod in namespaces with team=ops". `key` is the same whether the namespace is implied or named. Returns
 * undefined for addresses and incomplete peers.
 */
export function createPodForPeer(
  { podSelector, namespaceSelector, ipBlock, incomplete }: Peer,
  policyNamespace: string,
): SelectorPod | undefined {
  if (incomplete || ipBlock || (!podSelector && !namespaceSelector)) return undefined
  const namespaceLabels = namespaceSelector
    ? minimalLabelsForSelector(namespaceSelector)
    : new Map([[NAMESPACE_NAME_LABEL, policyNamespace]])
  const labels = podSelector ? minimalLabelsForSelector(podSelector) : new Map<string, string>()
  const namespace = namespaceLabels.get(NAMESPACE_NAME_LABEL) ?? ''
  const podsText = podSelector ? formatPodSelector(podSelector) : 'every pod'
  const namespaceText = namespaceSelector ? formatNamespaceSelector(namespaceSelector) : displayText(namespace)
  return {
    ...createPodEndpoint({ namespace, namespaceLabels, labels, ports: [] }),
    title:
      namespaceText === FILES_NAMESPACE ? `${podsText} in the policy's namespace` : `${podsText} in ${namespaceText}`,
    key: `${podsText} ${namespace !== '' && namespaceLabels.size === 1 ? namespace : namespaceText}`,
    portsKnown: false,
    unknown: true,
  }
}
