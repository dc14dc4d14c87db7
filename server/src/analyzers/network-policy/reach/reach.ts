import { DISPLAY_LIMITS, INPUT_LIMITS } from '../../../base/limits.ts'
import { memoize } from '../../../base/memoize.ts'
import { flatMapTask, type Task } from '../../../base/task.ts'
import type { ManifestCluster } from '../../../cluster/cluster.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import { atEntry } from '../../../yaml/path.ts'
import { displayText } from '../../../yaml/placeholder.ts'
import type { EndpointDraft, ReachDraft, ReachScope } from '../../reach.ts'
import { isDnsWorkload } from '../dns.ts'
import { DNS_POD } from '../dns-pod.ts'
import { isInAmbientMesh } from '../evaluate/ambient-mesh.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import type { Evaluator } from '../evaluate/evaluator.ts'
import { SIDES } from '../evaluate/selection.ts'
import { findPodDistinctions } from './distinctions.ts'
import { formatUniqueWorkloadTitles, listReachEndpoints, OTHER_POD, type ReachEndpoints } from './endpoints.ts'
import { evaluateClassPairs, type Pairs } from './pairs.ts'
import { classifyPods, groupPodClasses, type PodClass } from './pod-classes.ts'
import { createSideTable } from './sides.ts'
import { createUnseenPeerPods } from './unseen-peers.ts'
import { createVerdictTable } from './verdicts.ts'

/** The traffic that policies allow between the workloads of a cluster, and between them and everything else. */
export function* computeNetworkReach(
  cluster: ManifestCluster,
  evaluator: Evaluator,
  scope: ReachScope,
): Task<ReachDraft> {
  const { index } = evaluator
  const workloadEnds = listReachEndpoints(cluster, scope)
  const dns = cluster.workloads.some(isDnsWorkload) ? [] : [DNS_POD]
  const peers = yield* createUnseenPeerPods([...workloadEnds.pods, ...dns, OTHER_POD], index)
  const strangers = [...peers, ...dns, OTHER_POD]
  const pods = [...workloadEnds.pods, ...strangers]
  const podClasses = classifyPods(pods, findPodDistinctions(pods, index))
  const fitting = Math.min(workloadEnds.inScope, Math.ceil(INPUT_LIMITS.reachPairs / podClasses.length))
  const [distinct, ownCount] = [[...new Set(podClasses)], new Set(podClasses.slice(0, fitting)).size]
  const verdicts = createVerdictTable(ownCount * distinct.length > DISPLAY_LIMITS.pairsWithDenials)
  const sides = createSideTable()
  const pairs = yield* evaluateClassPairs(distinct, ownCount, { evaluator, sides, verdicts })
  const inScope = yield* countInScope(podClasses.slice(0, fitting), distinct, pairs, scope)
  const ends = { ...workloadEnds, inScope }
  const rest = podClasses.at(-1)
  const classesInScope = new Set(podClasses.slice(0, inScope))
  const isShown = yield* flatMapTask(podClasses.entries(), ([i, pods]) => [
    i < workloadEnds.pods.length || pods === rest || isUnlikeOthers(pods, rest, classesInScope, pairs),
  ])
  const unseen = strangers.filter((_, i) => isShown[workloadEnds.pods.length + i])
  const classes = podClasses.filter((_, i) => isShown[i])
  const between = yield* matrixOf(classes, inScope, pairs)
  const described = describe(ends, unseen, classes, between, pairs)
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
      ...(sides.hasBlocks() && ends.pods.some(({ podIPs }) => podIPs.length === 0) ? ['ipBlock-pod-ip' as const] : []),
      ...(sides.policies.length > 0 && ends.pods.some(isInAmbientMesh) ? ['no-mesh' as const] : []),
    ],
    leftOut: workloadEnds.inScope - inScope,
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

/** Adds workloads to the scope until there are too many connections. The others stay outside the scope. */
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

/** Ends of the same class have the same row. */
function* matrixOf(classes: readonly PodClass[], inScope: number, { between }: Pairs): Task<number[][]> {
  const classesInScope = classes.slice(0, inScope)
  const rowOf = memoize((from: PodClass) => classes.map(to => between(from, to)))
  const shortRowOf = memoize((from: PodClass) => classesInScope.map(to => between(from, to)))
  return yield* flatMapTask(classes.entries(), ([i, from]) => [i < inScope ? rowOf(from) : shortRowOf(from)])
}

/** If an end is a single pod, the diagonal is the connection of the pod to itself. */
const withLoopback = (
  matrix: number[][],
  { pods, inScope }: ReachEndpoints,
  classes: readonly PodClass[],
  { loopback }: Pairs,
): number[][] =>
  matrix.map((row, i) => {
    const [podClass, pods_] = [classes[i], pods[i]]
    if (i >= inScope || !podClass || pods_?.podName === undefined) return row
    return row.with(i, loopback(podClass))
  })

function describe(
  ends: ReachEndpoints,
  unseen: readonly PodEndpoint[],
  classes: readonly PodClass[],
  matrix: number[][],
  pairs: Pairs,
): EndpointDraft[] {
  const titles = formatUniqueWorkloadTitles(ends.workloads)
  const outsideOf = memoize((pods: PodClass) => outsideWith(pods, pairs))
  const titledWorkloads = ends.workloads.map((workload, i) => ({ workload, title: titles[i] ?? '', pods: classes[i] }))
  const seen = new Set(classes.slice(0, ends.workloads.length))
  const groups = groupPodClasses(matrix, ends.inScope, classes, pods => (seen.has(pods) ? outsideOf(pods) : ''))
  const workloads = titledWorkloads.flatMap(({ workload, title, pods }, i): EndpointDraft[] =>
    pods
      ? [
          {
            ...workloadEnd(workload, title),
            group: groups[i] ?? 0,
            ...isolation(pods, pairs),
            outside: outsideOf(pods),
          },
        ]
      : [],
  )
  return [
    ...workloads,
    ...unseen.map(({ title }, i) => ({ type: 'others' as const, title, group: groups.at(i - unseen.length) ?? 0 })),
  ]
}

const workloadEnd = ({ object, kind, namespace, name, hostNetwork, metadata }: Workload, title: string) => ({
  type: 'workload' as const,
  title,
  kind,
  namespace: namespace === FILES_NAMESPACE ? '' : displayText(namespace),
  name: displayText(name),
  hostNetwork,
  object,
  at: atEntry(metadata.path),
})

const isolation = (pods: PodClass, { isIsolated }: Pairs) => ({
  isolated: SIDES.filter(side => isIsolated(side, pods)),
})

const outsideWith = (pods: PodClass, { outside }: Pairs) => ({
  from: outside(pods, 'ingress'),
  to: outside(pods, 'egress'),
})
