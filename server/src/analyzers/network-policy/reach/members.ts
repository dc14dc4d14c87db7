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

/** Lists the ends whose connections can be asked for, starting with those in the scope. */
export function* listReachMembers(
  cluster: ManifestCluster,
  policies: readonly IndexedPolicy[],
  scope: ReachScope,
): Task<{ members: ReachMember[]; workloadPods: PodEndpoint[]; selectorPods: SelectorPod[] }> {
  const { workloads, pods, inScope } = listReachEndpoints(cluster, scope)
  const titles = formatUniqueWorkloadTitles(workloads)
  const selectedEnds = yield* findUnseenSelectedPods(policies, pods, cluster)
  const members = [
    ...workloads.flatMap((workload, i) => {
      const pod = pods[i]
      return pod ? { pod, end: workloadEnd(workload, titles[i] ?? ''), isInScope: i < inScope } : []
    }),
    ...selectedEnds.map(selectedEnd => ({
      pod: selectedEnd.pod,
      end: selectedPodEnd(selectedEnd),
      isInScope: scope.isIn({ kind: '', namespace: selectedEnd.pod.namespace, name: '' }),
    })),
  ]
  return {
    members: members.sort((a, b) => Number(b.isInScope) - Number(a.isInScope)),
    workloadPods: pods,
    selectorPods: selectedEnds.map(({ pod }) => pod),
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
