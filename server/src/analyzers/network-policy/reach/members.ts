import type { Task } from '../../../base/task.ts'
import type { ManifestCluster } from '../../../cluster/cluster.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import { atEntry } from '../../../yaml/path.ts'
import { displayText } from '../../../yaml/placeholder.ts'
import type { EndpointDraft, ReachScope } from '../../reach.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import { formatUniqueWorkloadTitles, listReachEndpoints } from './endpoints.ts'
import type { SelectorPod } from './unseen-peers.ts'
import { findUnseenSelectedPods, type UnseenSelectedPod } from './unseen-selected-pods.ts'

/** A workload, or pods that only a policy's podSelector describes. */
export interface ReachMember {
  pod: PodEndpoint
  end: Omit<Extract<EndpointDraft, { type: 'workload' }>, 'group' | 'isolated' | 'outside'>
  isInScope: boolean
}

/**
 * Lists the members of the reachability matrix: all workloads, and a placeholder pod for each policy selector that
 * matches none. Members in the requested scope, such as one namespace, come first.
 */
export function* listReachMembers(
  cluster: ManifestCluster,
  policies: readonly IndexedPolicy[],
  scope: ReachScope,
): Task<{ members: ReachMember[]; workloadPods: PodEndpoint[]; selectorPods: SelectorPod[] }> {
  const { workloads, pods, inScope: inScopeCount } = listReachEndpoints(cluster, scope)
  const titles = formatUniqueWorkloadTitles(workloads)
  const placeholders = yield* findUnseenSelectedPods(policies, pods, cluster)
  const members = [
    ...workloads.flatMap((workload, i) => {
      const pod = pods[i]
      return pod ? { pod, end: workloadEnd(workload, titles[i] ?? ''), isInScope: i < inScopeCount } : []
    }),
    ...placeholders.map(placeholder => ({
      pod: placeholder.pod,
      end: selectedPodEnd(placeholder),
      isInScope: scope.isIn({ kind: '', namespace: placeholder.pod.namespace, name: '' }),
    })),
  ]
  return {
    members: members.sort((a, b) => Number(b.isInScope) - Number(a.isInScope)),
    workloadPods: pods,
    selectorPods: placeholders.map(({ pod }) => pod),
  }
}

const workloadEnd = (
  { object, kind, namespace, name, hostNetwork, metadata }: Workload,
  title: string,
): ReachMember['end'] => ({
  type: 'workload',
  title,
  kind,
  namespace: displayNamespace(namespace),
  name: displayText(name),
  hostNetwork,
  object,
  at: atEntry(metadata.path),
})

/** Describes pods that a policy selects but that no file defines. They have labels, but no kind or name. */
const selectedPodEnd = ({ pod, indexed: { object, policy } }: UnseenSelectedPod): ReachMember['end'] => ({
  type: 'workload',
  title: pod.title,
  kind: '',
  namespace: displayNamespace(pod.namespace),
  name: '',
  podLabels: Object.fromEntries(pod.labels),
  hostNetwork: false,
  object,
  at: atEntry(policy.podSelector.path),
})

const displayNamespace = (namespace: string): string => (namespace === FILES_NAMESPACE ? '' : displayText(namespace))
