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

/** Those whose name is in that of a target come first. `kinds`: those that can matter. */
export function findDecisiveGaps(deployments: readonly Deployment[], kinds: readonly string[], asked: Asked): Gap[] {
  const { analyzer, targets, request } = asked
  if (deployments.every(({ gaps }) => gaps.length === 0)) return []
  const gaps = gapsAround(deployments, targets).filter(
    gap => canGapHaveKind(gap, kinds) && (gap.dependency === undefined || canHaveSubject(gap, targets, deployments)),
  )
  const places = targets.flatMap(target => namespacesOf(target, deployments))
  // A list of connections has the pods of all namespaces, and the policies of their side count too.
  const isList = analyzer === 'network-policy' && request === undefined
  const peers = isList
    ? deployments.flatMap(listDeploymentMembers).flatMap(member => (member.type === 'pods' ? member.namespace : []))
    : []
  const relevantGaps =
    analyzer === 'rbac'
      ? gaps.filter(gap => canGrant(gap, asked))
      : request && 'from' in request
        ? gapsOfConnection(gaps, request, asked.connection, deployments)
        : gaps.filter(gap => targets.length === 0 || isIn(gap, [...places, ...peers.filter(Boolean)]))
  const isLikely = ({ object }: Gap) =>
    object && targets.some(({ name }) => name?.includes(readObjectName(object).name || '/'))
  return [...relevantGaps.filter(isLikely), ...relevantGaps.filter(gap => !isLikely(gap))]
}

/** Unknown values are a gap of their release. Beyond that, its objects only count where the question is, or if they name a target. */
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
  return targets.some(target => isIn({ namespace }, namespacesOf(target, deployments)))
}

/** "" means any namespace. */
function namespacesOf(target: QueryTarget, deployments: readonly Deployment[]): string[] {
  if (target.namespace) return [target.namespace]
  const namespaces = deployments
    .flatMap(deployment => findTargetMembers(target, deployment))
    .map(({ namespace }) => namespace)
  return namespaces.length > 0 ? namespaces : ['']
}

const isIn = ({ namespace, outside }: Pick<Gap, 'namespace' | 'outside'>, places: readonly string[]): boolean =>
  outside !== undefined
    ? places.some(place => place !== outside)
    : namespace === undefined || places.some(place => place === namespace || !isDns1123Label(place))

/** A missing dependency of a chart is only a gap for its own workloads and accounts, which no file shows. */
function canHaveSubject(gap: Gap, targets: readonly QueryTarget[], deployments: readonly Deployment[]): boolean {
  const named = targets.filter(isNamedTarget)
  const isUnknown = (target: QueryTarget) =>
    deployments.every(deployment => findTargetMembers(target, deployment).length === 0)
  return (
    named.length === 0 ||
    named.some(
      target => ['account', 'pods'].includes(target.type) && isIn(gap, [target.namespace ?? '']) && isUnknown(target),
    )
  )
}

/** A gap without a namespace can contain anything. If the files have all targets, only those that come with them count. */
function gapsAround(deployments: readonly Deployment[], targets: readonly QueryTarget[]): Gap[] {
  const homes = targets
    .filter(target => target.namespace || isNamedTarget(target))
    .map(target => deploymentsContaining(target, deployments))
  const isKnown = homes.length > 0 && homes.every(deployments => deployments.length > 0)
  const places = targets.flatMap(target =>
    target.type === 'pods' ? namespacesOf(target, deployments) : (target.namespace ?? []),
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

/** A chart binds its accounts anywhere, anyone in its namespace, and the subjects that its values list. */
function canGrant(gap: Gap, { targets, request }: Asked): boolean {
  const askedNamespace =
    request && 'verb' in request ? request.namespace : targets.find(target => !isNamedTarget(target))?.namespace
  if (!canGapHaveKind(gap, ['ClusterRole', 'ClusterRoleBinding']) && gap.isClusterWide)
    return askedNamespace ? isIn(gap, [askedNamespace]) : request === undefined
  const named = targets.filter(isNamedTarget)
  // Its accounts can be among all who have a permission.
  if (request === undefined && named.length === 0) return true
  if (gap.accounts) return named.some(({ type, name = '' }) => type === 'account' && gap.accounts?.includes(name))
  const text = gap.object?.document.text ?? ''
  const words = /\bsubjects\b/.test(text) ? text.split(/[\s"',[\]{}]+/) : []
  const places = [askedNamespace, ...named.map(({ namespace }) => namespace)].flatMap(namespace => namespace || [])
  // The values are not rendered, so this is only a search for the name in their text.
  return isIn(gap, places) || named.some(({ name = '' }) => words.includes(name))
}

/** The labels of a Namespace can change what any policy allows. */
const CLUSTER_WIDE = ['Namespace', ...CLUSTER_WIDE_KINDS]

/**
 * A further NetworkPolicy can isolate a pod that none selects, and allow what the others deny. It takes no allowed
 * connection away. The other kinds can, but they only count for a gap that is known to have them.
 */
function gapsOfConnection(
  gaps: readonly Gap[],
  { from, to }: Connection,
  outcome: ConnectionOutcome | undefined,
  deployments: readonly Deployment[],
): Gap[] {
  const ends = [['egress', from] as const, ['ingress', to] as const]
  const sides = ends.flatMap(([direction, end]) => {
    if ('ip' in end || outcome?.hosts?.includes(toPodsTarget(end).name ?? '')) return []
    const places = namespacesOf(toPodsTarget(end), deployments)
    const hasType = ({ policyTypes }: Gap) => policyTypes?.some(type => type.toLowerCase() === direction) ?? true
    const isFinal = outcome?.byPolicies.some(decision => decision.direction === direction && isFinalRule(decision))
    const sideGaps = gaps.filter(
      gap => !isFinal && canGapHaveKind(gap, ['NetworkPolicy']) && hasType(gap) && isIn(gap, places),
    )
    const isBaseline = outcome?.byPolicies.some(
      decision => decision.direction === direction && decision.tier === 'Baseline',
    )
    const denying = gaps.filter(gap => gap.kinds?.includes('CiliumNetworkPolicy') && isIn(gap, places))
    return {
      sideGaps,
      denying,
      result: outcome?.[direction],
      isOpen: isBaseline || (outcome?.defaultAllow.includes(direction) ?? true),
    }
  })
  const overriding = [
    ...gaps.filter(({ kinds }) => kinds?.some(kind => CLUSTER_WIDE.includes(kind))),
    ...sides.flatMap(({ denying }) => denying),
  ]
  const denied = sides.filter(({ result }) => result === 'denied')
  if (denied.some(({ sideGaps }) => sideGaps.length === 0)) return overriding
  const open = sides.filter(({ result, isOpen }) => isOpen || result !== 'allowed' || outcome?.ports !== undefined)
  return [...(denied.length > 0 ? denied : open).flatMap(({ sideGaps }) => sideGaps), ...overriding]
}

/** No NetworkPolicy overrides a rule of the Admin tier, or a rule of Cilium that denies. */
const isFinalRule = ({ effect, tier }: ConnectionOutcome['byPolicies'][number]): boolean =>
  tier === 'Admin' ? effect !== 'pass' : tier === undefined && effect === 'deny'
