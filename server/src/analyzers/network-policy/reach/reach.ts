import { DISPLAY_LIMITS, INPUT_LIMITS } from '../../../base/limits.ts'
import { memoize } from '../../../base/memoize.ts'
import { flatMapTask, type Task } from '../../../base/task.ts'
import type { ManifestCluster } from '../../../cluster/cluster.ts'
import type { EndpointDraft, ReachDraft, ReachScope } from '../../reach.ts'
import { isDnsWorkload } from '../dns.ts'
import { DNS_POD } from '../dns-pod.ts'
import { isInAmbientMesh } from '../evaluate/ambient-mesh.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import type { Evaluator } from '../evaluate/evaluator.ts'
import { SIDES } from '../evaluate/selection.ts'
import { findPodDistinctions } from './distinctions.ts'
import { OTHER_POD } from './endpoints.ts'
import { listReachMembers, type ReachMember } from './members.ts'
import { evaluateClassPairs, type Pairs } from './pairs.ts'
import { classifyPods, groupPodClasses, type PodClass, withUnselectedAccount } from './pod-classes.ts'
import { createSideTable } from './sides.ts'
import { createUnseenPeerPods } from './unseen-peers.ts'
import { createVerdictTable } from './verdicts.ts'

interface ScopedMembers {
  members: readonly ReachMember[]
  inScope: number
}

/**
 * The entry point of `reach`: computes the matrix of allowed traffic between a cluster's workloads, and between them
 * and everything else. Equivalent pods are evaluated once, and the scope is truncated if it is too large.
 */
export function* computeNetworkReach(
  cluster: ManifestCluster,
  policyNamespaces: readonly string[],
  evaluator: Evaluator,
  scope: ReachScope,
): Task<ReachDraft> {
  const { index } = evaluator
  const policies = [...policyNamespaces.toSorted().flatMap(index.inNamespace), ...index.ofOtherKinds]
  const { members, workloadPods, selectorPods } = yield* listReachMembers(cluster, policies, scope)
  const wanted = members.filter(({ isInScope }) => isInScope).length
  const dns = cluster.workloads.some(isDnsWorkload) ? [] : [DNS_POD]
  const peers = yield* createUnseenPeerPods([...workloadPods, ...dns, OTHER_POD], selectorPods, index)
  const unmatchedPeers = [...peers, ...dns, OTHER_POD]
  const pods = [...members.map(({ pod }) => pod), ...unmatchedPeers.map(withUnselectedAccount)]
  const podClasses = classifyPods(pods, findPodDistinctions(pods, index))
  const fitting = Math.min(wanted, Math.ceil(INPUT_LIMITS.reachPairs / podClasses.length))
  const [distinct, ownCount] = [[...new Set(podClasses)], new Set(podClasses.slice(0, fitting)).size]
  const verdicts = createVerdictTable(ownCount * distinct.length > DISPLAY_LIMITS.pairsWithDenials)
  const sides = createSideTable()
  const pairs = yield* evaluateClassPairs(distinct, ownCount, { evaluator, sides, verdicts })
  const inScope = yield* countInScope(podClasses.slice(0, fitting), distinct, pairs, scope)
  const ends = { members, inScope }
  const rest = podClasses.at(-1)
  const classesInScope = new Set(podClasses.slice(0, inScope))
  const isShown = yield* flatMapTask(podClasses.entries(), ([i, pods]) => [
    i < members.length || pods === rest || isUnlikeOthers(pods, rest, classesInScope, pairs),
  ])
  const unseen = unmatchedPeers.filter((_, i) => isShown[members.length + i])
  const classes = podClasses.filter((_, i) => isShown[i])
  const between = yield* matrixOf(classes, inScope, pairs)
  const described = buildEndDrafts(ends, unseen, classes, between, pairs)
  return {
    scope: scope.title,
    ends: described,
    inScope,
    matrix: withLoopback(between, ends, classes, pairs),
    verdicts: verdicts.verdicts,
    policies: sides.policies,
    rules: sides.rules,
    assumes: [
      // An ipBlock matches no pod whose address is unknown.
      ...(sides.hasBlocks() && members.some(({ pod }) => pod.podIPs.length === 0) ? ['ipBlock-pod-ip' as const] : []),
      ...(sides.policies.length > 0 && members.some(({ pod }) => isInAmbientMesh(pod)) ? ['no-mesh' as const] : []),
    ],
    leftOut: wanted - inScope,
  }
}

/** Whether the policies treat pods that no file shows differently from other pods for some workload. */
const isUnlikeOthers = (
  pods: PodClass,
  others: PodClass | undefined,
  classesInScope: ReadonlySet<PodClass>,
  { between }: Pairs,
): boolean =>
  others !== undefined &&
  [...classesInScope].some(
    podClass =>
      between(podClass, pods) !== between(podClass, others) || between(pods, podClass) !== between(others, podClass),
  )

/** Returns how many of the `wanted` ends fit in the scope without exceeding `mostConnections`. */
function* countInScope(
  wanted: readonly PodClass[],
  allClasses: readonly PodClass[],
  { isDenied }: Pairs,
  { mostConnections }: ReachScope,
): Task<number> {
  if (wanted.length * allClasses.length <= mostConnections) return wanted.length
  const countedClasses = new Set<PodClass>()
  let connections = 0
  for (const [count, pods] of wanted.entries()) {
    if (!countedClasses.has(pods))
      connections += allClasses.filter(otherClass => !isDenied(pods, otherClass) || !isDenied(otherClass, pods)).length
    countedClasses.add(pods)
    if (count > 0 && connections > mostConnections) return count
    yield
  }
  return wanted.length
}

/**
 * Builds the matrix of verdict numbers. Rows outside the scope only have the columns in the scope. Ends of the same
 * class share a row.
 */
function* matrixOf(classes: readonly PodClass[], inScope: number, { between }: Pairs): Task<number[][]> {
  const classesInScope = classes.slice(0, inScope)
  const rowOf = memoize((from: PodClass) => classes.map(to => between(from, to)))
  const shortRowOf = memoize((from: PodClass) => classesInScope.map(to => between(from, to)))
  return yield* flatMapTask(classes.entries(), ([i, from]) => [i < inScope ? rowOf(from) : shortRowOf(from)])
}

/** If an end is a single pod, the diagonal is the connection of the pod to itself. */
const withLoopback = (
  matrix: number[][],
  { members, inScope }: ScopedMembers,
  classes: readonly PodClass[],
  { loopback }: Pairs,
): number[][] =>
  matrix.map((row, i) => {
    const podClass = classes[i]
    if (i >= inScope || !podClass || members[i]?.pod.podName === undefined) return row
    return row.with(i, loopback(podClass))
  })

/**
 * Builds the result's list of ends: the members with their isolation and outside addresses, then the placeholders for
 * unseen pods.
 */
function buildEndDrafts(
  { members, inScope }: ScopedMembers,
  unseen: readonly PodEndpoint[],
  classes: readonly PodClass[],
  matrix: number[][],
  pairs: Pairs,
): EndpointDraft[] {
  const outsideOf = memoize((pods: PodClass) => outsideWith(pods, pairs))
  const seen = new Set(classes.slice(0, members.length))
  const groups = groupPodClasses(matrix, inScope, classes, pods => (seen.has(pods) ? outsideOf(pods) : ''))
  const workloads = members.flatMap(({ end }, i): EndpointDraft[] => {
    const pods = classes[i]
    return pods ? [{ ...end, group: groups[i] ?? 0, ...isolation(pods, pairs), outside: outsideOf(pods) }] : []
  })
  return [
    ...workloads,
    ...unseen.map(({ title, requestName }, i) => ({
      type: 'others' as const,
      title,
      ...(requestName !== undefined && { requestName }),
      group: groups.at(i - unseen.length) ?? 0,
    })),
  ]
}

const isolation = (pods: PodClass, { isIsolated }: Pairs) => ({
  isolated: SIDES.filter(side => isIsolated(side, pods)),
})

const outsideWith = (pods: PodClass, { outside }: Pairs) => ({
  from: outside(pods, 'ingress'),
  to: outside(pods, 'egress'),
})
