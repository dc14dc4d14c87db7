import { DISPLAY_LIMITS, INPUT_LIMITS } from '../../../base/limits.ts'
import { memoize } from '../../../base/memoize.ts'
import { flatMapTask, type Task } from '../../../base/task.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import type { EndpointDraft, ReachDraft, ReachScope } from '../../contract/reach.ts'
import { isInAmbientMesh } from '../evaluate/ambient-mesh.ts'
import { withDoubts } from '../evaluate/doubts.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import type { Evaluator } from '../evaluate/evaluator.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import { SIDES } from '../evaluate/selection.ts'
import { resolveNamespace } from '../explain/resolve-ends.ts'
import { findPodDistinctions } from './distinctions.ts'
import { listIndexedPolicies, listKnownEnds } from './known-ends.ts'
import { listReachMembers, type ReachMember } from './members.ts'
import { evaluateClassPairs, type Pairs } from './pairs.ts'
import { classifyPods, groupPodClasses, type PodClass, withUnselectedAccount } from './pod-classes.ts'
import type { Probe } from './probe.ts'
import { selectShownPlaceholders } from './shown-placeholders.ts'
import { createSideTable } from './sides.ts'
import { createVerdictTable } from './verdicts.ts'

const INCOMPLETE_NOTE =
  'Too many selectors to try in each namespace, so pods that no file shows may have more connections than this list shows'

interface ScopedMembers {
  members: readonly ReachMember[]
  inScope: number
}

/**
 * The entry point of `reach`: computes the matrix of allowed traffic between a cluster's workloads, and between them
 * and everything else. Equivalent pods are evaluated once, and the scope is truncated if it is too large.
 */
export function* computeNetworkReach(
  cluster: ManifestIndex,
  policyNamespaces: readonly string[],
  evaluator: Evaluator,
  scope: ReachScope,
): Task<ReachDraft & { probe: Probe }> {
  const { index } = evaluator
  const policies = listIndexedPolicies(index, policyNamespaces)
  const knownEnds = yield* listKnownEnds(policies, cluster)
  const { members, placeholders } = listReachMembers(knownEnds, scope)
  const requestedCount = members.filter(({ isInScope }) => isInScope).length
  const hasDoubts = policies.some(canRestOnAssumption)
  const addDoubts = (pod: PodEndpoint) => (hasDoubts || pod.isDnsPortAssumed ? doubtPod(pod, cluster) : pod)
  const pods = [...members.map(({ pod }) => pod), ...placeholders.map(({ pod }) => withUnselectedAccount(pod))].map(
    addDoubts,
  )
  const podClasses = classifyPods(pods, findPodDistinctions(pods, index, cluster))
  const memberClasses = podClasses.slice(0, members.length)
  const columnCount = members.length + new Set(podClasses).size - new Set(memberClasses).size
  const affordableCount = Math.min(requestedCount, Math.ceil(INPUT_LIMITS.reachPairs / columnCount))
  const distinctClasses = [...new Set(podClasses)]
  const scopeClassCount = new Set(podClasses.slice(0, affordableCount)).size
  const verdicts = createVerdictTable(scopeClassCount * distinctClasses.length > DISPLAY_LIMITS.pairsWithDenials)
  const sides = createSideTable()
  const pairs = yield* evaluateClassPairs(distinctClasses, scopeClassCount, { evaluator, cluster, sides, verdicts })
  const inScopeCount = yield* countInScope(podClasses.slice(0, affordableCount), distinctClasses, pairs, scope)
  const scopedMembers = { members, inScope: inScopeCount }
  const originalPods = [...members, ...placeholders].map(({ pod }) => pod)
  const classesByPod = new Map(originalPods.map((pod, i) => [pod, podClasses[i]]))
  const classesInScope = [...new Set(podClasses.slice(0, inScopeCount))]
  const shownPlaceholders = yield* selectShownPlaceholders(placeholders, verdicts.verdicts, pod =>
    listVerdictsWith(classesByPod.get(pod), classesInScope, pairs),
  )
  const shownClasses = [...memberClasses, ...shownPlaceholders.flatMap(pod => classesByPod.get(pod) ?? [])]
  const verdictMatrix = yield* matrixOf(shownClasses, inScopeCount, pairs)
  const endDrafts = buildEndDrafts(scopedMembers, shownPlaceholders, shownClasses, verdictMatrix, pairs)
  return {
    scope: scope.title,
    ends: endDrafts,
    inScope: inScopeCount,
    matrix: withLoopback(verdictMatrix, scopedMembers, shownClasses, pairs),
    verdicts: verdicts.verdicts,
    policies: sides.policies,
    rules: sides.rules,
    assumes: [
      // An ipBlock matches no pod whose address is unknown.
      ...(sides.hasBlocks() && members.some(({ pod }) => pod.podIPs.length === 0) ? ['ipBlock-pod-ip' as const] : []),
      ...(sides.policies.length > 0 && members.some(({ pod }) => isInAmbientMesh(pod))
        ? ['ambient-mesh' as const]
        : []),
    ],
    notes: knownEnds.isComplete ? [] : [INCOMPLETE_NOTE],
    leftOut: requestedCount - inScopeCount,
    probe: {
      cluster,
      evaluator,
      addDoubts,
      pods: [...members.map(({ pod }) => pod), ...shownPlaceholders.map(withUnselectedAccount)],
    },
  }
}

/** Only namespaces and addresses are doubted. */
const canRestOnAssumption = ({ api, policy }: IndexedPolicy): boolean =>
  api !== 'kubernetes' ||
  [...policy.ingress, ...policy.egress].some(({ peers }) => peers.some(peer => peer.namespaceSelector || peer.ipBlock))

/** As in `explain`, assumptions about a pod can make its verdicts uncertain, also if only a selector describes it. */
function doubtPod(pod: PodEndpoint, cluster: ManifestIndex): PodEndpoint {
  const doubted = withDoubts(pod, cluster)
  // A placeholder for many namespaces stands for those with exactly its labels.
  if (pod.workload || pod.namespace === '') return doubted
  const { isNamespaceAssumed, hasNamespaceManifest } = resolveNamespace(pod.namespace, cluster)
  return { ...doubted, isNamespaceAssumed, hasNamespaceManifest }
}

/** Lists the verdicts between a class of pods and each of the other classes, in both directions. */
const listVerdictsWith = (pods: PodClass | undefined, others: readonly PodClass[], { between }: Pairs): number[] =>
  pods ? [...others.map(peer => between(peer, pods)), ...others.map(peer => between(pods, peer))] : []

/**
 * Returns how many of the requested workloads can be shown before their possible connections exceed `mostConnections`.
 * `requestedClasses` has the pod class of each workload. The first workload always fits.
 */
function* countInScope(
  requestedClasses: readonly PodClass[],
  allClasses: readonly PodClass[],
  { isDenied }: Pairs,
  { mostConnections }: ReachScope,
): Task<number> {
  if (requestedClasses.length * allClasses.length <= mostConnections) return requestedClasses.length
  const countedClasses = new Set<PodClass>()
  let connectionCount = 0
  for (const [count, podClass] of requestedClasses.entries()) {
    if (!countedClasses.has(podClass))
      connectionCount += allClasses.filter(
        otherClass => !isDenied(podClass, otherClass) || !isDenied(otherClass, podClass),
      ).length
    countedClasses.add(podClass)
    if (count > 0 && connectionCount > mostConnections) return count
    yield
  }
  return requestedClasses.length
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

/**
 * Replaces the diagonal entry of each single pod with the verdict for reaching itself. For other workloads, the
 * diagonal remains the verdict between two replicas.
 */
const withLoopback = (
  matrix: number[][],
  { members, inScope: inScopeCount }: ScopedMembers,
  classes: readonly PodClass[],
  { loopback }: Pairs,
): number[][] =>
  matrix.map((row, i) => {
    const podClass = classes[i]
    if (i >= inScopeCount || !podClass || members[i]?.pod.podName === undefined) return row
    return row.with(i, loopback(podClass))
  })

/**
 * Describes the endpoints of the reachability matrix: the workloads, with their isolation and their traffic with
 * outside addresses, then the placeholders for pods that no file defines.
 */
function buildEndDrafts(
  { members, inScope: inScopeCount }: ScopedMembers,
  placeholderPods: readonly PodEndpoint[],
  classes: readonly PodClass[],
  matrix: number[][],
  pairs: Pairs,
): EndpointDraft[] {
  const outsideTrafficOf = memoize((podClass: PodClass) => outsideWith(podClass, pairs))
  const memberClasses = new Set(classes.slice(0, members.length))
  const groups = groupPodClasses(matrix, inScopeCount, classes, podClass =>
    memberClasses.has(podClass) ? outsideTrafficOf(podClass) : '',
  )
  const workloads = members.flatMap(({ end }, i): EndpointDraft[] => {
    const podClass = classes[i]
    return podClass
      ? [{ ...end, group: groups[i] ?? 0, ...isolation(podClass, pairs), outside: outsideTrafficOf(podClass) }]
      : []
  })
  return [
    ...workloads,
    ...placeholderPods.map(({ title, requestName }, i) => ({
      type: 'others' as const,
      title,
      ...(requestName !== undefined && { requestName }),
      group: groups.at(i - placeholderPods.length) ?? 0,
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
