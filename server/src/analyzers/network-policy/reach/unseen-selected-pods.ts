import type { Task } from '../../../base/task.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { selectsAll } from '../../../objects/selectors.ts'
import { holdsAsWritten } from '../../contract/truth.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import { matchPeer } from '../evaluate/peer.ts'
import { CLUSTER_WIDE, type IndexedPolicy, isTemplatedSelector } from '../evaluate/policies.ts'
import {
  createPodForPeer,
  createPolicySelectorPeer,
  formatOtherPods,
  type SelectorPod,
  splitPeerByValue,
} from './unseen-peers.ts'

/** Pods that a policy applies to, but that no workload in the files creates. */
export interface UnseenSelectedPod {
  pod: SelectorPod
  /** The first policy with this selector. */
  indexed: IndexedPolicy
}

/**
 * Creates a pod for each podSelector of a namespaced policy that matches no workload, such as that of an operator's
 * database. As in a request that names pods by their labels, the pod has exactly these labels.
 */
export function* findUnseenSelectedPods(
  policies: readonly IndexedPolicy[],
  workloadPods: readonly PodEndpoint[],
  cluster: ManifestIndex,
): Task<UnseenSelectedPod[]> {
  // Selectors may ignore a pod with hostNetwork, but its labels still show which workload the policy is for.
  const labeledPods = workloadPods.map(pod => (pod.hostNetwork ? { ...pod, hostNetwork: false } : pod))
  const podsByNamespace = Map.groupBy(labeledPods, ({ namespace }) => namespace)
  const placeholdersByKey = new Map<string, UnseenSelectedPod>()
  for (const indexed of policies.filter(hasKnownSelector)) {
    const { namespace, api } = indexed
    for (const peer of splitPeerByValue(createPolicySelectorPeer(indexed))) {
      yield
      const matches = (pod: PodEndpoint) => holdsAsWritten(matchPeer(peer, pod, { namespace, api }))
      const sample = createPodForPeer(peer, namespace)
      if (!sample || placeholdersByKey.has(sample.key) || podsByNamespace.get(namespace)?.some(matches)) continue
      const pod = { ...sample, namespaceLabels: cluster.namespaceLabels(namespace), unknown: false }
      // The conditions of a selector can contradict each other.
      if (matches(pod)) placeholdersByKey.set(pod.key, { pod, indexed })
    }
  }
  return renameCatchAlls([...placeholdersByKey.values()])
}

const hasKnownSelector = ({ namespace, policy }: IndexedPolicy): boolean =>
  namespace !== CLUSTER_WIDE && policy.extension?.rejection === undefined && !isTemplatedSelector(policy.podSelector)

/** Retitles "every pod in shop" as "other pods in shop" if the namespace also has more specific placeholders. */
function renameCatchAlls(selectedEnds: readonly UnseenSelectedPod[]): UnseenSelectedPod[] {
  const byNamespace = Map.groupBy(selectedEnds, ({ pod }) => pod.namespace)
  return selectedEnds.map(({ pod, indexed }) => {
    const hasNeighbors = (byNamespace.get(pod.namespace)?.length ?? 0) > 1
    if (!hasNeighbors || !selectsAll(indexed.policy.podSelector)) return { pod, indexed }
    return { pod: { ...pod, title: formatOtherPods(pod.namespace) }, indexed }
  })
}
