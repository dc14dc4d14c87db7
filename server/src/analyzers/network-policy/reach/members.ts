import type { Workload } from '../../../cluster/workload.ts'
import { FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { atEntry, type Path } from '../../../yaml/path.ts'
import { displayText } from '../../../yaml/placeholder.ts'
import type { EndpointDraft, ReachScope } from '../../contract/reach.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import { toExactLabels } from '../explain/selected-ends.ts'
import type { KnownEnds } from './known-ends.ts'
import type { Placeholder } from './placeholders.ts'
import { withUnselectedAccount } from './pod-classes.ts'

/** A workload, or pods that only a policy's selector describes. */
export interface ReachMember {
  pod: PodEndpoint
  end: Omit<Extract<EndpointDraft, { type: 'workload' }>, 'group' | 'isolated' | 'outside'>
  isInScope: boolean
}

/**
 * Lists the members of the reachability matrix: all workloads, and a pod for each podSelector of a policy that matches
 * none. In a namespace that is the scope, the pods that only a peer describes are members too. The other placeholders are
 * returned unchanged. Members in the scope come first.
 */
export function listReachMembers(
  { workloads, selectedPods, placeholders }: KnownEnds,
  scope: ReachScope,
): { members: ReachMember[]; placeholders: Placeholder[] } {
  const knownWorkloads = workloads.map(({ workload }) => workload)
  const toMember = (pod: PodEndpoint, object: KubernetesObject, path: Path): ReachMember => ({
    pod,
    end: selectedPodEnd(pod, { object, at: atEntry(path) }, knownWorkloads),
    isInScope: scope.isIn({ kind: '', namespace: pod.namespace, name: '' }),
  })
  const toPeerMember = ({ pod, selector }: Placeholder): ReachMember[] =>
    selector?.indexed
      ? [{ ...toMember(pod, selector.indexed.object, selector.peer.path), pod: withUnselectedAccount(pod) }]
      : []
  const isPeerInScope = ({ pod, isMissing, selector }: Placeholder) =>
    isMissing && pod.namespace === scope.namespace && selector?.indexed !== undefined
  const members = [
    ...workloads.map(({ pod, workload, title }) => ({
      pod,
      end: workloadEnd(workload, title),
      isInScope: scope.isIn(workload),
    })),
    ...selectedPods.map(({ pod, indexed }) => toMember(pod, indexed.object, indexed.policy.podSelector.path)),
    ...placeholders.filter(isPeerInScope).flatMap(toPeerMember),
  ]
  return {
    members: members.sort((a, b) => Number(b.isInScope) - Number(a.isInScope)),
    placeholders: placeholders.filter(placeholder => !isPeerInScope(placeholder)),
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

/** Describes pods that a policy names but that no file defines. They have labels, but no kind or name. */
const selectedPodEnd = (
  pod: PodEndpoint,
  selectorPlace: Pick<ReachMember['end'], 'object' | 'at'>,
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
  ...selectorPlace,
})

const displayNamespace = (namespace: string): string => (namespace === FILES_NAMESPACE ? '' : displayText(namespace))
