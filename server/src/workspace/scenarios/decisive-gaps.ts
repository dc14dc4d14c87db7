/** Finds the gaps that can change an answer. */

import type { AnalyzerId } from '../../analyzers/explanation.ts'
import type { ConnectionOutcome } from '../../api/explanation.ts'
import type { Connection, Request } from '../../api/request.ts'
import { canGapHaveKind, type Gap } from '../../cluster/gap.ts'
import { CLUSTER_WIDE_KINDS } from '../../cluster/network-policy-kinds.ts'
import { isDns1123Label } from '../../kubernetes/names.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import {
  deploymentsContaining,
  findTargetMembers,
  isNamedTarget,
  listDeploymentMembers,
  type QueryTarget,
  toPodsTarget,
} from '../choice/targets.ts'
import type { Deployment } from '../deployment.ts'
import { readObjectName } from '../kustomize/resource.ts'

export interface Asked {
  analyzer: AnalyzerId
  targets: readonly QueryTarget[]
  /** Absent for a list. */
  request?: Request | undefined
  /** The answer without the gaps. */
  connection?: ConnectionOutcome | undefined
}

/**
 * The gaps that can change an answer. `kinds` are those that the answer reads. A gap whose name is a part of a target's
 * name is likely the cause, and comes first.
 */
export function findDecisiveGaps(deployments: readonly Deployment[], kinds: readonly string[], asked: Asked): Gap[] {
  const { targets } = asked
  if (deployments.every(({ gaps }) => gaps.length === 0)) return []
  const candidates = findNearbyGaps(deployments, targets).filter(
    gap => canGapHaveKind(gap, kinds) && (gap.dependency === undefined || canHaveSubject(gap, targets, deployments)),
  )
  const gaps = filterGapsByQuestion(candidates, deployments, asked)
  const isLikely = ({ object }: Gap) =>
    object && targets.some(({ name }) => name?.includes(readObjectName(object).name || '/'))
  return [...gaps.filter(isLikely), ...gaps.filter(gap => !isLikely(gap))]
}

/**
 * Keeps the gaps that can change the answer: those that can grant the request, or that can have objects where the pods
 * are.
 */
function filterGapsByQuestion(gaps: readonly Gap[], deployments: readonly Deployment[], asked: Asked): readonly Gap[] {
  const { analyzer, targets, request, connection } = asked
  if (analyzer === 'rbac') return gaps.filter(gap => canGrant(gap, asked))
  if (request && 'from' in request) return findConnectionGaps(gaps, request, connection, deployments)
  if (targets.length === 0) return gaps
  // A list of connections has the pods of all namespaces, and the policies on their side count too.
  const isList = analyzer === 'network-policy' && request === undefined
  const members = isList ? deployments.flatMap(listDeploymentMembers) : []
  const namespaces = [
    ...targets.flatMap(target => listPossibleNamespaces(target, deployments)),
    ...members.flatMap(({ type, namespace }) => (type === 'pods' && namespace !== '' ? namespace : [])),
  ]
  return gaps.filter(gap => canBeInNamespaces(gap, namespaces))
}

/**
 * Whether an object whose values are unknown can matter: it is in a namespace of the question, or it is cluster-scoped and
 * its text names a target.
 */
export function isNearAskedTargets(
  object: KubernetesObject,
  deployments: readonly Deployment[],
  asked: Asked,
): boolean {
  const { targets, request } = asked
  const namespace = readObjectName(object)[object.kind === 'Namespace' ? 'name' : 'namespace']
  if (targets.length === 0) return true
  if (namespace === '') return targets.some(({ name }) => name && object.document.text.includes(name))
  if (request && 'verb' in request) return namespace === request.namespace
  return targets.some(target => canBeInNamespaces({ namespace }, listPossibleNamespaces(target, deployments)))
}

/** "" means any namespace. */
function listPossibleNamespaces(target: QueryTarget, deployments: readonly Deployment[]): string[] {
  if (target.namespace) return [target.namespace]
  const namespaces = deployments
    .flatMap(deployment => findTargetMembers(target, deployment))
    .map(({ namespace }) => namespace)
  return namespaces.length > 0 ? namespaces : ['']
}

const canBeInNamespaces = (
  { namespace, outside }: Pick<Gap, 'namespace' | 'outside'>,
  places: readonly string[],
): boolean =>
  outside !== undefined
    ? places.some(place => place !== outside)
    : namespace === undefined || places.some(place => place === namespace || !isDns1123Label(place))

/**
 * Whether a gap can contain what the question names. A missing dependency of a chart is only a gap for its own
 * workloads and accounts, which no file shows.
 */
function canHaveSubject(gap: Gap, targets: readonly QueryTarget[], deployments: readonly Deployment[]): boolean {
  const named = targets.filter(isNamedTarget)
  const isUnknown = (target: QueryTarget) =>
    deployments.every(deployment => findTargetMembers(target, deployment).length === 0)
  return (
    named.length === 0 ||
    named.some(
      target =>
        ['account', 'pods'].includes(target.type) &&
        canBeInNamespaces(gap, [target.namespace ?? '']) &&
        isUnknown(target),
    )
  )
}

/**
 * A gap without a namespace can contain anything. But if the files have all targets, such a gap only counts if it is in the
 * deployment of a target, or next to objects in its namespace.
 */
function findNearbyGaps(deployments: readonly Deployment[], targets: readonly QueryTarget[]): Gap[] {
  const homes = targets
    .filter(target => target.namespace || isNamedTarget(target))
    .map(target => deploymentsContaining(target, deployments))
  const isKnown = homes.length > 0 && homes.every(deployments => deployments.length > 0)
  const places = targets.flatMap(target =>
    target.type === 'pods' ? listPossibleNamespaces(target, deployments) : (target.namespace ?? []),
  )
  return deployments.flatMap(deployment =>
    deployment.gaps.filter(({ namespace, isClusterWide, near }) => {
      if (!isKnown || namespace !== undefined || isClusterWide) return true
      return near
        ? near.some(namespace => places.includes(namespace))
        : homes.some(targetHomes => targetHomes.includes(deployment))
    }),
  )
}

/**
 * Whether a gap can have a binding for the request. This is a heuristic: an unknown chart is assumed to bind only accounts
 * of its own namespace, anyone within that namespace, and the subjects that its values list.
 */
function canGrant(gap: Gap, { targets, request }: Asked): boolean {
  const askedNamespace =
    request && 'verb' in request ? request.namespace : targets.find(target => !isNamedTarget(target))?.namespace
  if (!canGapHaveKind(gap, ['ClusterRole', 'ClusterRoleBinding']) && gap.isClusterWide)
    return askedNamespace ? canBeInNamespaces(gap, [askedNamespace]) : request === undefined
  const named = targets.filter(isNamedTarget)
  // Its accounts can be among all who have a permission.
  if (request === undefined && named.length === 0) return true
  if (gap.accounts) return named.some(({ type, name = '' }) => type === 'account' && gap.accounts?.includes(name))
  const text = gap.object?.document.text ?? ''
  const words = /\bsubjects\b/.test(text) ? text.split(/[\s"',[\]{}]+/) : []
  const places = [askedNamespace, ...named.map(({ namespace }) => namespace)].flatMap(namespace => namespace || [])
  // The values are not rendered, so this is only a search for the name in their text.
  return canBeInNamespaces(gap, places) || named.some(({ name = '' }) => words.includes(name))
}

/** The labels of a Namespace can change what any policy allows. */
const OVERRIDING_KINDS = ['Namespace', ...CLUSTER_WIDE_KINDS]

/**
 * A further NetworkPolicy can isolate a pod that none selects, and allow what the others deny. It takes no allowed
 * connection away. The other kinds can, but they only count for a gap that is known to have them.
 */
function findConnectionGaps(
  gaps: readonly Gap[],
  { from, to }: Connection,
  outcome: ConnectionOutcome | undefined,
  deployments: readonly Deployment[],
): Gap[] {
  const sides = [['egress', from] as const, ['ingress', to] as const].flatMap(([direction, end]) => {
    if ('ip' in end || outcome?.hosts?.includes(toPodsTarget(end).name ?? '')) return []
    const namespaces = listPossibleNamespaces(toPodsTarget(end), deployments)
    return describeSide(
      direction,
      gaps.filter(gap => canBeInNamespaces(gap, namespaces)),
      outcome,
    )
  })
  const overriding = [
    ...gaps.filter(({ kinds }) => kinds?.some(kind => OVERRIDING_KINDS.includes(kind))),
    ...sides.flatMap(({ ciliumGaps }) => ciliumGaps),
  ]
  // A connection stays denied if one side denies it, and no gap can add a policy to that side.
  const deniedSides = sides.filter(({ isDenied }) => isDenied)
  if (deniedSides.some(({ policyGaps }) => policyGaps.length === 0)) return overriding
  const changeable = deniedSides.length > 0 ? deniedSides : sides.filter(({ canChange }) => canChange)
  return [...changeable.flatMap(({ policyGaps }) => policyGaps), ...overriding]
}

/** How gaps can affect the egress or the ingress of a connection. */
interface SideGaps {
  /** The gaps that can add a NetworkPolicy to this side. There are none if a rule decides that none can override. */
  policyGaps: readonly Gap[]
  /** The gaps that have a policy of Cilium. Its deny rules can close any connection, so they always count. */
  ciliumGaps: readonly Gap[]
  isDenied: boolean
  /** Whether a further NetworkPolicy can change the answer for this side. */
  canChange: boolean
}

/** `gaps` are those that can be in the namespace of the pod on this side. */
function describeSide(
  direction: 'egress' | 'ingress',
  gaps: readonly Gap[],
  outcome: ConnectionOutcome | undefined,
): SideGaps {
  const decisions = outcome?.byPolicies.filter(decision => decision.direction === direction) ?? []
  const hasDirection = ({ policyTypes }: Gap) => policyTypes?.some(type => type.toLowerCase() === direction) ?? true
  // The Baseline tier only decides for pods that no NetworkPolicy isolates.
  const isIsolated =
    outcome?.defaultAllow.includes(direction) === false && !decisions.some(({ tier }) => tier === 'Baseline')
  return {
    policyGaps: decisions.some(isFinalRule)
      ? []
      : gaps.filter(gap => canGapHaveKind(gap, ['NetworkPolicy']) && hasDirection(gap)),
    ciliumGaps: gaps.filter(gap => gap.kinds?.includes('CiliumNetworkPolicy')),
    isDenied: outcome?.[direction] === 'denied',
    // What a rule allows for an isolated pod stays allowed. But if the answer is a list of ports, that list can grow.
    canChange: !isIsolated || outcome?.[direction] !== 'allowed' || outcome.ports !== undefined,
  }
}

/** No NetworkPolicy overrides a rule of the Admin tier, or a rule of Cilium that denies. */
const isFinalRule = ({ effect, tier }: ConnectionOutcome['byPolicies'][number]): boolean =>
  tier === 'Admin' ? effect !== 'pass' : tier === undefined && effect === 'deny'
