/** Asks the evaluator whether a connection between two workloads is certainly denied, and by which policies. */

import { memoize } from '../../../../base/memoize.ts'
import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { mayBeInGap } from '../../../../cluster/gap.ts'
import { NETWORK_POLICY_KINDS } from '../../../../cluster/network-policy-kinds.ts'
import { WORKLOAD_KINDS } from '../../../../cluster/pod-places.ts'
import type { Workload } from '../../../../cluster/workload.ts'
import { isKnownToPolicies } from '../../../../cluster/workload.ts'
import { hasUnknownChanges } from '../../../../objects/object.ts'
import { selectsAll } from '../../../../objects/selectors.ts'
import { atKey, type Place } from '../../../../yaml/path.ts'
import type { WantedConnection } from '../../analysis/configured-calls.ts'
import { isWrittenForWorkload, policiesIsolatingWorkload } from '../../analysis/pod-policies.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { verdictAtPort } from '../../evaluate/decision.ts'
import type { PodEndpoint } from '../../evaluate/endpoint.ts'
import type { IndexedPolicy } from '../../evaluate/policies.ts'
import { directionOfSide, type TrafficSide } from '../../evaluate/selection.ts'
import { endpointOfWorkload } from '../../explain/resolve-ends.ts'
import { directionPlace, hasDirectionSection, sectionPath } from '../../model/parts.ts'

/** One end that denies a connection. */
export interface BlockingSide {
  side: TrafficSide
  /** The NetworkPolicies that isolate this end, the most specific one first. */
  policies: IndexedPolicy[]
  /** The policy at which the problem is reported. */
  blamed: IndexedPolicy
}

export interface BlockedConnection extends WantedConnection {
  /** Ingress comes first. */
  denials: BlockingSide[]
}

const DECIDING_KINDS = [...NETWORK_POLICY_KINDS, ...WORKLOAD_KINDS, 'Service', 'ConfigMap', 'Namespace']

const SIDES_IN_ORDER: readonly TrafficSide[] = ['ingress', 'egress']

const hasNamespace = ({ metadata }: Workload): boolean => metadata.namespace !== ''

const createEndpoints = (cluster: ManifestIndex) =>
  memoize(
    (workload: Workload): PodEndpoint => ({
      ...endpointOfWorkload(workload, cluster),
      ...(!hasNamespace(workload) && { title: workload.name, isNamespaceUnknown: true, namespaceLabels: new Map() }),
      mayMatchIpBlocks: true,
    }),
  )

/**
 * Returns a conservative endpoint for a workload: any ipBlock may match it, and so may any namespaceSelector if the
 * workload has no namespace.
 */
export const toCautiousEndpoint = (workload: Workload, { cluster }: PolicyContext): PodEndpoint =>
  cluster.memo(createEndpoints)(workload)

/** Lists the ends whose NetworkPolicies certainly deny a connection. */
export function findDenials(connection: WantedConnection, context: PolicyContext): BlockingSide[] {
  const { from, to, port } = connection
  const source = toCautiousEndpoint(from, context)
  const destination = toCautiousEndpoint(to, context)
  const sides = SIDES_IN_ORDER.filter(
    side => verdictAtPort(context.evaluator.side(side, source, destination), port) === 'denied',
  )
  // If only one end names its namespace, the files do not say whether both are in the same one.
  if (sides.length === 0 || hasNamespace(from) !== hasNamespace(to)) return []
  if (!isFullyKnown(from, context) || !isFullyKnown(to, context)) return []
  return sides.flatMap(side => findIsolation(side === 'ingress' ? to : from, side, context) ?? [])
}

const isFullyKnown = (workload: Workload, { cluster }: PolicyContext): boolean =>
  isKnownToPolicies(workload) &&
  !hasUnknownChanges(workload.object) &&
  !mayBeInGap(cluster, DECIDING_KINDS, workload.namespace)

/**
 * Finds the NetworkPolicies that isolate a workload, and which to report. Returns undefined if there are none, or if
 * unknown policies may apply.
 */
export function findIsolation(workload: Workload, side: TrafficSide, context: PolicyContext): BlockingSide | undefined {
  const isolating = policiesIsolatingWorkload(workload, directionOfSide(side), context) ?? []
  const isInNamespace = ({ namespace }: IndexedPolicy) => namespace === workload.namespace
  // The evaluator does not see the rules of a policy without a namespace, which may be applied to that of the pods.
  if (isolating.some(indexed => !isInNamespace(indexed) && indexed.policy[side].length > 0)) return undefined
  const policies = isolating.filter(isInNamespace).sort(bySpecificity(side))
  const blamed = policies.find(indexed => isWrittenForWorkload(indexed, workload, context.areTogether))
  return blamed && { side, policies, blamed }
}

/** Sorts the most specific policy first, regardless of the order of the files. */
const bySpecificity = (side: TrafficSide) => (a: IndexedPolicy, b: IndexedPolicy) =>
  Number(selectsAll(a.policy.podSelector)) - Number(selectsAll(b.policy.podSelector)) ||
  b.policy[side].length - a.policy[side].length ||
  a.title.localeCompare(b.title, 'en')

/** Returns where the blamed policy lacks a rule. */
export function missingRulePlace({ side, blamed }: BlockingSide): Place {
  const direction = directionOfSide(side)
  if (hasDirectionSection(blamed, direction)) return atKey(sectionPath(blamed.policy, direction))
  return directionPlace(blamed.policy, direction)
}
