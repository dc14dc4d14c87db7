/** Finds the gaps that can change an answer. */

import type { AnalyzerId } from '../../analyzers/explanation.ts'
import type { ConnectionOutcome } from '../../api/explanation.ts'
import type { Connection, Request } from '../../api/request.ts'
import { canHaveKind, type Gap } from '../../cluster/gap.ts'
import { CLUSTER_WIDE_KINDS } from '../../cluster/network-policy-kinds.ts'
import { isDns1123Label } from '../../kubernetes/names.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { Deployment } from '../deployment.ts'
import { nameOf } from '../kustomize/resource.ts'
import { homesOf, isNamed, membersFor, membersOf, type Subject, subjectAt } from './subjects.ts'

export interface Asked {
  analyzer: AnalyzerId
  subjects: readonly Subject[]
  /** Absent for a list. */
  request?: Request | undefined
  /** The answer without the gaps. */
  connection?: ConnectionOutcome | undefined
}

/** Those whose name is in that of a subject come first. `kinds`: those that can matter. */
export function decisiveGaps(deployments: readonly Deployment[], kinds: readonly string[], asked: Asked): Gap[] {
  const { analyzer, subjects, request } = asked
  if (deployments.every(({ gaps }) => gaps.length === 0)) return []
  const gaps = gapsAround(deployments, subjects).filter(
    gap => canHaveKind(gap, kinds) && (gap.dependency === undefined || canHaveSubject(gap, subjects, deployments)),
  )
  const places = subjects.flatMap(one => namespacesOf(one, deployments))
  // A list of connections has the pods of all namespaces, and the policies of their side count too.
  const isList = analyzer === 'network-policy' && request === undefined
  const peers = isList ? deployments.flatMap(membersOf).flatMap(one => (one.type === 'pods' ? one.namespace : [])) : []
  const found =
    analyzer === 'rbac'
      ? gaps.filter(gap => canGrant(gap, asked))
      : request && 'from' in request
        ? gapsOfConnection(gaps, request, asked.connection, deployments)
        : gaps.filter(gap => subjects.length === 0 || isIn(gap, [...places, ...peers.filter(Boolean)]))
  const isLikely = ({ object }: Gap) =>
    object && subjects.some(({ name }) => name?.includes(nameOf(object).name || '/'))
  return [...found.filter(isLikely), ...found.filter(gap => !isLikely(gap))]
}

/** Unknown values are a gap of their release. Beyond that, its objects only count where the question is, or if they name a subject. */
export function isAround(object: KubernetesObject, deployments: readonly Deployment[], asked: Asked): boolean {
  const { subjects, request } = asked
  const namespace = nameOf(object)[object.kind === 'Namespace' ? 'name' : 'namespace']
  if (subjects.length === 0) return true
  if (namespace === '') return subjects.some(({ name }) => name && object.document.text.includes(name))
  if (request && 'verb' in request) return namespace === request.namespace
  return subjects.some(one => isIn({ namespace }, namespacesOf(one, deployments)))
}

/** "" means any namespace. */
function namespacesOf(subject: Subject, deployments: readonly Deployment[]): string[] {
  if (subject.namespace) return [subject.namespace]
  const found = deployments.flatMap(one => membersFor(subject, one)).map(({ namespace }) => namespace)
  return found.length > 0 ? found : ['']
}

const isIn = ({ namespace, outside }: Pick<Gap, 'namespace' | 'outside'>, places: readonly string[]): boolean =>
  outside !== undefined
    ? places.some(place => place !== outside)
    : namespace === undefined || places.some(place => place === namespace || !isDns1123Label(place))

/** A missing dependency of a chart is only a gap for its own workloads and accounts, which no file shows. */
function canHaveSubject(gap: Gap, subjects: readonly Subject[], deployments: readonly Deployment[]): boolean {
  const named = subjects.filter(isNamed)
  const isUnknown = (subject: Subject) => deployments.every(one => membersFor(subject, one).length === 0)
  return (
    named.length === 0 ||
    named.some(one => ['account', 'pods'].includes(one.type) && isIn(gap, [one.namespace ?? '']) && isUnknown(one))
  )
}

/** A gap without a namespace can contain anything. If the files have all subjects, only those that come with them count. */
function gapsAround(deployments: readonly Deployment[], subjects: readonly Subject[]): Gap[] {
  const homes = subjects.filter(one => one.namespace || isNamed(one)).map(one => homesOf(one, deployments))
  const isKnown = homes.length > 0 && homes.every(some => some.length > 0)
  const places = subjects.flatMap(one => (one.type === 'pods' ? namespacesOf(one, deployments) : (one.namespace ?? [])))
  return deployments.flatMap(deployment =>
    deployment.gaps.filter(({ namespace, isClusterWide, near }) => {
      if (!isKnown || namespace !== undefined || isClusterWide) return true
      return near ? near.some(one => places.includes(one)) : homes.some(some => some.includes(deployment))
    }),
  )
}

/** A chart binds its accounts anywhere, anyone in its namespace, and the subjects that its values list. */
function canGrant(gap: Gap, { subjects, request }: Asked): boolean {
  const own = request && 'verb' in request ? request.namespace : subjects.find(one => !isNamed(one))?.namespace
  if (!canHaveKind(gap, ['ClusterRole', 'ClusterRoleBinding']) && gap.isClusterWide)
    return own ? isIn(gap, [own]) : request === undefined
  const named = subjects.filter(isNamed)
  // Its accounts can be among all who have a permission.
  if (request === undefined && named.length === 0) return true
  const text = gap.object?.document.text ?? ''
  const words = /\bsubjects\b/.test(text) ? text.split(/[\s"',[\]{}]+/) : []
  const places = [own, ...named.map(({ namespace }) => namespace)].flatMap(one => one || [])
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
    if ('ip' in end || outcome?.hosts?.includes(subjectAt(end).name ?? '')) return []
    const places = namespacesOf(subjectAt(end), deployments)
    const hasType = ({ policyTypes }: Gap) => policyTypes?.some(type => type.toLowerCase() === direction) ?? true
    const isFinal = outcome?.byPolicies.some(one => one.direction === direction && isFinalRule(one))
    const own = gaps.filter(gap => !isFinal && canHaveKind(gap, ['NetworkPolicy']) && hasType(gap) && isIn(gap, places))
    const isBaseline = outcome?.byPolicies.some(one => one.direction === direction && one.tier === 'Baseline')
    const denying = gaps.filter(gap => gap.kinds?.includes('CiliumNetworkPolicy') && isIn(gap, places))
    return {
      own,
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
  if (denied.some(({ own }) => own.length === 0)) return overriding
  const open = sides.filter(({ result, isOpen }) => isOpen || result !== 'allowed' || outcome?.ports !== undefined)
  return [...(denied.length > 0 ? denied : open).flatMap(({ own }) => own), ...overriding]
}

/** No NetworkPolicy overrides a rule of the Admin tier, or a rule of Cilium that denies. */
const isFinalRule = ({ effect, tier }: ConnectionOutcome['byPolicies'][number]): boolean =>
  tier === 'Admin' ? effect !== 'pass' : tier === undefined && effect === 'deny'
