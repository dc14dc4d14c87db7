import type { Workload } from '../../../cluster/workload.ts'
import { FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import { atEntry } from '../../../yaml/path.ts'
import { displayText } from '../../../yaml/placeholder.ts'
import type { EndpointDraft, ReachScope } from '../../contract/reach.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import { toExactLabels } from '../explain/selected-ends.ts'
import type { KnownEnds } from './known-ends.ts'
import type { UnseenSelectedPod } from './unseen-selected-pods.ts'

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
export function listReachMembers({ workloads, selectedPods }: KnownEnds, scope: ReachScope): ReachMember[] {
  const members = [
    ...workloads.map(({ pod, workload, title }) => ({
      pod,
      end: workloadEnd(workload, title),
      isInScope: scope.isIn(workload),
    })),
    ...selectedPods.map(selected => ({
      pod: selected.pod,
      end: selectedPodEnd(
        selected,
        workloads.map(({ workload }) => workload),
      ),
      isInScope: scope.isIn({ kind: '', namespace: selected.pod.namespace, name: '' }),
    })),
  ]
  return members.sort((a, b) => Number(b.isInScope) - Number(a.isInScope))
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
const selectedPodEnd = (
  { pod, indexed: { object, policy } }: UnseenSelectedPod,
  workloads: readonly Workload[],
): ReachMember['end'] => ({
  type: 'workload',
  title: pod.title,
  kind: '',
  namespace: displayNamespace(pod.namespace),
  name: '',
  podLabels: toExactLabels(
    pod.labels,
    workloads.filter(({ namespace }) => namespace === pod.namespace),
  ),
  hostNetwork: false,
  object,
  at: atEntry(policy.podSelector.path),
})

const displayNamespace = (namespace: string): string => (namespace === FILES_NAMESPACE ? '' : displayText(namespace))
