import type { OtherPolicy } from '../../../cluster/other-policy.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { all, FILLED_IN, filledIn, type Truth } from '../../truth.ts'
import { isolates } from '../defaults.ts'
import type { Direction } from '../model.ts'
import { namespaceOfPod, type PodEndpoint } from './endpoint.ts'
import type { IndexedPolicy, PolicyIndex } from './policies.ts'
import { matchSelector } from './selector.ts'

/** The policies of the source decide about egress, and those of the destination about ingress. */
export type TrafficSide = 'egress' | 'ingress'

export const SIDES: readonly TrafficSide[] = ['egress', 'ingress']

export const directionOf = (side: TrafficSide): Direction => (side === 'egress' ? 'Egress' : 'Ingress')

export const sideOf = (direction: Direction): TrafficSide => (direction === 'Egress' ? 'egress' : 'ingress')

export interface SelectedPolicy {
  indexed: IndexedPolicy
  /** Never false. */
  selects: Truth
}

/**
 * The only function that decides which policies select a pod, or may select it. With a side, only those that isolate the
 * pod on that side.
 */
export function selectPolicies(pod: PodEndpoint, index: PolicyIndex, side?: TrafficSide): SelectedPolicy[] {
  const selected: SelectedPolicy[] = []
  for (const indexed of index.candidates(pod)) {
    const { policy, namespace, isTemplate, hasOpenTypes } = indexed
    const isIsolated = !side || isolates(policy, directionOf(side)) || (hasOpenTypes && [FILLED_IN])
    const hasLabels = isIsolated !== false && matchSelector(policy.podSelector, pod, isTemplate)
    if (hasLabels === false) continue
    selected.push({ indexed, selects: all([hasLabels, !hasPlaceholder(namespace) || filledIn(true), isIsolated]) })
  }
  return selected
}

/** The first policy of another engine that may be about the pod. It can allow or deny whatever NetworkPolicies say. */
export const findOtherEngine = (
  pod: PodEndpoint,
  others: readonly OtherPolicy[],
  side: TrafficSide,
): OtherPolicy | undefined =>
  others.find(
    ({ sides, namespace, namespaces, pods }) =>
      sides.includes(side) &&
      (namespace === undefined || namespace === pod.namespace || hasPlaceholder(namespace)) &&
      (!namespaces || matchSelector(namespaces, namespaceOfPod(pod)) !== false) &&
      (!pods || matchSelector(pods, pod) !== false),
  )
