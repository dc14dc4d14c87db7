import { memoize } from '../../../base/memoize.ts'
import { flatMapTask, type Task } from '../../../base/task.ts'
import type { ManifestCluster } from '../../../cluster/cluster.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { atEntry, atValue } from '../../../yaml/path.ts'
import type { EndpointDraft, ReachDraft, ReachScope } from '../../reach.ts'
import { isDnsWorkload } from '../dns.ts'
import { DNS_POD } from '../dns-pod.ts'
import type { PodEndpoint } from '../explain/endpoint.ts'
import type { PolicyIndex } from '../explain/policies.ts'
import { distinctionsOf } from './distinctions.ts'
import { endsOf, OTHER_POD, type ReachEndpoints, titlesOf } from './endpoints.ts'
import { createPairs, type Pairs } from './pairs.ts'
import { classesOf, groupPodClasses, type PodClass } from './pod-classes.ts'
import { createRegister, type RuleNumbering } from './rule-numbering.ts'
import { unseenPeers } from './unseen-peers.ts'
import { createVerdicts } from './verdicts.ts'

/** The number of pairs of different workloads that fit into memory and into the longest JavaScript string. */
const MAX_PAIRS = 1_500_000
/** The most pairs of different workloads for which denials name their policies. */
const DETAILED_PAIRS = 100_000

/** The traffic that policies allow between the workloads of a cluster, and between them and everything else. */
export function* reachIn(cluster: ManifestCluster, index: PolicyIndex, scope: ReachScope): Task<ReachDraft> {
  const found = endsOf(cluster, scope)
  const dns = cluster.workloads.some(isDnsWorkload) ? [] : [DNS_POD]
  const peers = yield* unseenPeers([...found.pods, ...dns, OTHER_POD], index)
  const strangers = [...peers, ...dns, OTHER_POD]
  const pods = [...found.pods, ...strangers]
  const all = classesOf(pods, distinctionsOf(pods, index))
  const register = createRegister(index)
  const verdicts = createVerdicts(new Set(all.slice(0, found.inScope)).size * new Set(all).size > DETAILED_PAIRS)
  const pairs = createPairs(index, register, verdicts)
  // Otherwise the first row of the matrix would find the policies of all pods in one step.
  if (found.inScope > 0) yield* flatMapTask(new Set(all), pods => SIDES.map(side => pairs.selection(side, pods)))
  const ends = yield* narrowed(found, all, pairs, scope)
  const { inScope, leftOut } = ends
  const rest = all.at(-1)
  const own = new Set(all.slice(0, inScope))
  const isShown = (_: unknown, i: number) => {
    const pods = all[i]
    return i < found.pods.length || pods === rest || (pods !== undefined && isUnlikeOthers(pods, rest, own, pairs))
  }
  const unseen = strangers.filter((one, i) => isShown(one, found.pods.length + i))
  const classes = all.filter(isShown)
  const between = yield* matrixOf(classes, inScope, pairs)
  const described = describe(ends, unseen, classes, between, pairs)
  return {
    scope: scope.title,
    ends: described,
    inScope,
    matrix: withLoopback(between, ends, classes, pairs),
    verdicts: verdicts.all,
    policies: register.policies.map(({ title, object, policy: { path } }) => ({
      title,
      object,
      at: atValue(path),
    })),
    rules: register.rules.map(({ policy, side, rule }) => ({
      policy,
      direction: side,
      index: rule.index,
      at: atEntry(rule.path),
    })),
    assumes: restsOnPodIp(ends, register) ? ['ipBlock-pod-ip'] : [],
    leftOut,
  }
}

/** Whether the policies treat pods that no file shows differently from other pods for some workload. */
const isUnlikeOthers = (
  pods: PodClass,
  others: PodClass | undefined,
  own: ReadonlySet<PodClass>,
  { between }: Pairs,
): boolean =>
  others !== undefined &&
  [...own].some(one => between(one, pods) !== between(one, others) || between(pods, one) !== between(others, one))

/** Adds workloads to the scope until there are too many different pairs. The others stay outside the scope. */
function* narrowed(
  ends: ReachEndpoints,
  classes: readonly PodClass[],
  { isDenied }: Pairs,
  { mostConnections }: ReachScope,
): Task<ReachEndpoints> {
  const all = [...new Set(classes)]
  const own = new Set<PodClass>()
  let [inScope, connections] = [0, 0]
  for (const pods of classes.slice(0, ends.inScope)) {
    if (!own.has(pods)) connections += all.filter(other => !isDenied(pods, other) || !isDenied(other, pods)).length
    own.add(pods)
    if (inScope > 0 && (own.size * all.length > MAX_PAIRS || connections > mostConnections)) break
    inScope++
    yield
  }
  return { ...ends, inScope, leftOut: ends.leftOut + ends.inScope - inScope }
}

/** Ends of the same class have the same row. */
function* matrixOf(classes: readonly PodClass[], inScope: number, { between }: Pairs): Task<number[][]> {
  const own = classes.slice(0, inScope)
  const rowOf = memoize((from: PodClass) => classes.map(to => between(from, to)))
  const shortRowOf = memoize((from: PodClass) => own.map(to => between(from, to)))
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
    const [own, pods_] = [classes[i], pods[i]]
    if (i >= inScope || !own || pods_?.podName === undefined) return row
    return row.with(i, loopback(own))
  })

function describe(
  ends: ReachEndpoints,
  unseen: readonly PodEndpoint[],
  classes: readonly PodClass[],
  matrix: number[][],
  pairs: Pairs,
): EndpointDraft[] {
  const titles = titlesOf(ends.workloads)
  const outsideOf = memoize((pods: PodClass) => outsideWith(pods, pairs))
  const own = ends.workloads.map((workload, i) => ({ workload, title: titles[i] ?? '', pods: classes[i] }))
  const seen = new Set(classes.slice(0, ends.workloads.length))
  const groups = groupPodClasses(matrix, ends.inScope, classes, pods => (seen.has(pods) ? outsideOf(pods) : ''))
  const workloads = own.flatMap(({ workload, title, pods }, i): EndpointDraft[] =>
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
  namespace,
  name,
  hostNetwork,
  object,
  at: atEntry(metadata.path),
})

const SIDES = ['egress', 'ingress'] as const

const isolation = (pods: PodClass, { selection }: Pairs) => ({
  isolated: SIDES.filter(side => selection(side, pods).set.policies.length > 0),
})

const outsideWith = (pods: PodClass, { outside }: Pairs) => ({
  from: outside(pods, 'from'),
  to: outside(pods, 'to'),
})

/** Whether an ipBlock is compared with pods whose addresses are unknown, so that it matches none of them. */
const restsOnPodIp = ({ pods }: ReachEndpoints, { rules }: RuleNumbering): boolean =>
  pods.some(({ podIPs }) => podIPs.length === 0) &&
  rules.some(({ rule }) => rule.peers.some(({ ipBlock }) => ipBlock !== undefined))

/** Shows template values as {{…}}. */
