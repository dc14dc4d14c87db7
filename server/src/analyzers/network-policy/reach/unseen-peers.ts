import { groupBy } from '../../../base/group-by.ts'
import type { Task } from '../../../base/task.ts'
import { NAMESPACE_NAME_LABEL } from '../../../cluster/read-namespace.ts'
import { selects } from '../../../objects/selectors.ts'
import { podOf } from '../dns-pod.ts'
import { namespacesInWords, podsInWords } from '../editor/selector-words.ts'
import type { PodEndpoint } from '../explain/endpoint.ts'
import { meansPeer } from '../explain/evaluate-peer.ts'
import type { PolicyIndex } from '../explain/policies.ts'
import type { Peer } from '../model.ts'
import { allRules } from '../parts.ts'
import { labelsFor } from '../selected-pods.ts'
import { neededTrait, traitsOf } from './traits.ts'

/** At most this many are listed. */
const MAX = 100

/**
 * A pod for each peer that rules allow and that none of the known pods matches: those of other repositories, and those
 * that operators create.
 */
export function* unseenPeers(known: readonly PodEndpoint[], index: PolicyIndex): Task<PodEndpoint[]> {
  const found = new Map<string, PodEndpoint>()
  const byTrait = groupBy(
    known.flatMap(pod => traitsOf(pod).map(trait => ({ trait, pod }))),
    one => one.trait,
  )
  for (const namespace of new Set(known.map(pod => pod.namespace))) {
    const context = { namespace, blockOf: index.blockOf }
    for (const peer of index
      .inNamespace(namespace)
      .flatMap(({ policy }) => allRules(policy).flatMap(rule => rule.peers))) {
      if (found.size === MAX) return [...found.values()]
      yield
      if (byTrait.get(neededTrait(peer, namespace))?.some(({ pod }) => meansPeer(peer, pod, context))) continue
      const pod = podFor(peer, namespace)
      if (pod && !found.has(pod.title)) found.set(pod.title, pod)
    }
  }
  return [...found.values()]
}

/** "pods with app=web in shop", "every pod in namespaces with team=ops". undefined for addresses, and for unknown labels. */
function podFor({ podSelector, namespaceSelector, incomplete }: Peer, own: string): PodEndpoint | undefined {
  if (incomplete || (!podSelector && !namespaceSelector)) return undefined
  const namespaceLabels = namespaceSelector ? labelsFor(namespaceSelector) : new Map([[NAMESPACE_NAME_LABEL, own]])
  const labels = podSelector ? labelsFor(podSelector) : new Map<string, string>()
  const isPossible =
    (!podSelector || selects(podSelector, labels)) &&
    (!namespaceSelector || selects(namespaceSelector, namespaceLabels))
  if (!isPossible) return undefined
  const namespace = namespaceLabels.get(NAMESPACE_NAME_LABEL) ?? ''
  const pods = podSelector ? podsInWords(podSelector) : 'every pod'
  const place = namespaceSelector ? namespacesInWords(namespaceSelector) : namespace
  return {
    ...podOf({ namespace, namespaceLabels, labels, ports: [] }),
    title: `${pods} in ${place}`,
    portsKnown: false,
    unknown: true,
  }
}
