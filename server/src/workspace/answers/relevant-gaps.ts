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
  findMatches,
  isNamedSubject,
  listDeclaredSubjects,
  type Subject,
  toPodsSubject,
} from '../choice/subjects.ts'
import type { Deployment } from '../deployment.ts'
import { readObjectName } from '../kustomize/resource.ts'

export interface QueryWithOutcome {
  analyzer: AnalyzerId
  subjects: readonly Subject[]
  /** Absent for a list. */
  request?: Request | undefined
  /** The answer without the gaps. */
  connection?: ConnectionOutcome | undefined
}

/**
 * The gaps that can change an answer. `kinds` are those that the answer reads. A gap whose name is a part of a subject's
 * name is likely the cause, and comes first.
 */
export function findRelevantGaps(
  deployments: readonly Deployment[],
  kinds: readonly string[],
  query: QueryWithOutcome,
): Gap[] {
  const { subjects } = query
  if (deployments.every(({ gaps }) => gaps.length === 0)) return []
  const candidates = findNearbyGaps(deployments, subjects).filter(
    gap => canGapHaveKind(gap, kinds) && (gap.dependency === undefined || canHaveSubject(gap, subjects, deployments)),
  )
  const gaps = filterGapsByQuery(candidates, deployments, query)
  const isLikely = ({ object }: Gap) =>
    object && subjects.some(({ name }) => name?.includes(readObjectName(object).name || '/'))
  return [...gaps.filter(isLikely), ...gaps.filter(gap => !isLikely(gap))]
}

/**
 * Keeps the gaps that can change the answer: those that can grant the request, or that can have objects where the pods
 * are.
 */
function filterGapsByQuery(
  gaps: readonly Gap[],
  deployments: readonly Deployment[],
  query: QueryWithOutcome,
): readonly Gap[] {
  const { analyzer, subjects, request, connection } = query
  if (analyzer === 'rbac') return gaps.filter(gap => canGrant(gap, query))
  if (request && 'from' in request) return findConnectionGaps(gaps, request, connection, deployments)
  if (subjects.length === 0) return gaps
  // A list of connections has the pods of all namespaces, and the policies on their side count too.
  const isList = analyzer === 'network-policy' && request === undefined
  const members = isList ? deployments.flatMap(listDeclaredSubjects) : []
  const namespaces = [
    ...subjects.flatMap(subject => listPossibleNamespaces(subject, deployments)),
    ...members.flatMap(({ type, namespace }) => (type === 'pods' && namespace !== '' ? namespace : [])),
  ]
  return gaps.filter(gap => canBeInNamespaces(gap, namespaces))
}

/**
 * Whether an object whose values are unknown can matter: it is in a namespace of the question, or it is cluster-scoped and
 * its text names a subject.
 */
export function isNearSubjects(
  object: KubernetesObject,
  deployments: readonly Deployment[],
  query: QueryWithOutcome,
): boolean {
  const { subjects, request } = query
  const namespace = readObjectName(object)[object.kind === 'Namespace' ? 'name' : 'namespace']
  if (subjects.length === 0) return true
  if (namespace === '') return subjects.some(({ name }) => name && object.document.text.includes(name))
  if (request && 'verb' in request) return namespace === request.namespace
  return subjects.some(subject => canBeInNamespaces({ namespace }, listPossibleNamespaces(subject, deployments)))
}

/** "" means any namespace. */
function listPossibleNamespaces(subject: Subject, deployments: readonly Deployment[]): string[] {
  if (subject.namespace) return [subject.namespace]
  const namespaces = deployments
    .flatMap(deployment => findMatches(subject, deployment))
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
function canHaveSubject(gap: Gap, subjects: readonly Subject[], deployments: readonly Deployment[]): boolean {
  const named = subjects.filter(isNamedSubject)
  const isUnknown = (subject: Subject) => deployments.every(deployment => findMatches(subject, deployment).length === 0)
  return (
    named.length === 0 ||
    named.some(
      subject =>
        ['account', 'pods'].includes(subject.type) &&
        canBeInNamespaces(gap, [subject.namespace ?? '']) &&
        isUnknown(subject),
    )
  )
}

/**
 * A gap without a namespace can contain anything. But if the files have all subjects, such a gap only counts if it is in the
 * deployment of a subject, or next to objects in its namespace.
 */
function findNearbyGaps(deployments: readonly Deployment[], subjects: readonly Subject[]): Gap[] {
  const deploymentsBySubject = subjects
    .filter(subject => subject.namespace || isNamedSubject(subject))
    .map(subject => deploymentsContaining(subject, deployments))
  const isKnown = deploymentsBySubject.length > 0 && deploymentsBySubject.every(deployments => deployments.length > 0)
  const places = subjects.flatMap(subject =>
    subject.type === 'pods' ? listPossibleNamespaces(subject, deployments) : (subject.namespace ?? []),
  )
  return deployments.flatMap(deployment =>
    deployment.gaps.filter(({ namespace, isClusterWide, near }) => {
      if (!isKnown || namespace !== undefined || isClusterWide) return true
      return near
        ? near.some(namespace => places.includes(namespace))
        : deploymentsBySubject.some(containing => containing.includes(deployment))
    }),
  )
}

/**
 * Whether a gap can have a binding for the request. This is a heuristic: an unknown chart is assumed to bind only accounts
 * of its own namespace, anyone within that namespace, and the subjects that its values list.
 */
function canGrant(gap: Gap, { subjects, request }: QueryWithOutcome): boolean {
  const askedNamespace =
    request && 'verb' in request ? request.namespace : subjects.find(subject => !isNamedSubject(subject))?.namespace
  if (!canGapHaveKind(gap, ['ClusterRole', 'ClusterRoleBinding']) && gap.isClusterWide)
    return askedNamespace ? canBeInNamespaces(gap, [askedNamespace]) : request === undefined
  const named = subjects.filter(isNamedSubject)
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
    if ('ip' in end || outcome?.hosts?.includes(toPodsSubject(end).name ?? '')) return []
    const namespaces = listPossibleNamespaces(toPodsSubject(end), deployments)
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
