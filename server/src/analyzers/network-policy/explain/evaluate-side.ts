import type { Connection } from '../../../api/request.ts'
import type { OtherPolicy } from '../../../cluster/other-policy.ts'
import { isInAnyChart } from '../../../cluster/release.ts'
import { selects } from '../../../objects/selectors.ts'
import { hasHole } from '../../../yaml/placeholder.ts'
import { sizeOf } from '../../../yaml/size.ts'
import { isolates } from '../defaults.ts'
import { type Direction, type NetworkPolicyRule, rulesForDirection } from '../model.ts'
import { type Answer, all, any, type Condition, FILLED_IN, hasConditions } from './answer.ts'
import { type Endpoint, isSameAddress, namespaceOfPod, type PodEndpoint } from './endpoint.ts'
import { judgePeer, meansPeer, type PeerContext } from './evaluate-peer.ts'
import { judgePort } from './evaluate-port.ts'
import { judgeSelector } from './evaluate-selector.ts'
import type { NetworkPolicyRuleJudgement, PolicyJudgement, SideJudgement, TrafficSide } from './evaluatement.ts'
import type { PlacedPolicy, PolicyIndex } from './policies.ts'

/** A connection whose ends are known. */
export interface ResolvedConnection {
  connection: Connection
  from: Endpoint
  to: Endpoint
}

const DIRECTIONS: Readonly<Record<TrafficSide, Direction>> = { egress: 'Egress', ingress: 'Ingress' }

/** Evaluates the egress policies in the source's namespace, or the ingress policies in the destination's. */
export function evaluateSide(side: TrafficSide, asking: ResolvedConnection, index: PolicyIndex): SideJudgement {
  const [subject, other] = side === 'egress' ? [asking.from, asking.to] : [asking.to, asking.from]
  if (subject.type === 'address')
    return { side, subject, other, cost: 0, policies: [], others: () => [], ...ALLOWED, why: 'address' }
  const policies: PolicyJudgement[] = []
  let cost = index.others.length
  for (const placed of index.around(subject, DIRECTIONS[side])) {
    const isSelected = !isOutsideChart(placed, subject, index) && selectedBy(placed, subject, side)
    cost += sizeOf(placed.object.root) / (isSelected === false ? 20 : 2)
    if (isSelected !== false)
      policies.push(judgePolicy(placed, isSelected, rulesFor(side, placed), asking, subject, index))
  }
  const others = () => {
    const selecting = new Set(policies.map(({ placed }) => placed))
    return index.isolating(subject.namespace, DIRECTIONS[side]).filter(placed => !selecting.has(placed))
  }
  return { side, subject, other, cost, policies, others, ...decideSide(side, asking, subject, other, policies, index) }
}

const SAMPLED_POLICIES = 20

/**
 * Every policy may select a pod that no file shows. If a few of them, together with those that select it for certain,
 * leave the answer open, the others cannot decide it. If they deny it, only those that admit the other end can.
 */
export function evaluateSideBriefly(side: TrafficSide, asking: ResolvedConnection, index: PolicyIndex): SideJudgement {
  const [subject, other] = side === 'egress' ? [asking.from, asking.to] : [asking.to, asking.from]
  if (subject.type === 'address' || !subject.unknown) return evaluateSide(side, asking, index)
  const certain = index.around({ ...subject, unknown: false }, DIRECTIONS[side])
  const evaluateWith = (some: readonly PlacedPolicy[]) =>
    evaluateSide(side, asking, {
      ...index,
      around: () => [...new Set([...certain, ...some])].sort((a, b) => a.number - b.number),
    })
  const sampled = evaluateWith(index.around(subject, DIRECTIONS[side]).slice(0, SAMPLED_POLICIES))
  if (sampled.verdict === 'denied') return evaluateWith(index.admitting(subject.namespace, DIRECTIONS[side], other))
  const isAllowed = sampled.policies.some(({ selects, allows }) => selects === true && allows === true)
  return isAllowed || sampled.verdict === 'depends' ? sampled : evaluateSide(side, asking, index)
}

const selectedBy = ({ policy, namespace, isTemplate }: PlacedPolicy, subject: PodEndpoint, side: TrafficSide): Answer =>
  all([
    judgeSelector(policy.podSelector, subject, isTemplate),
    hasHole(namespace) || !isolates(policy, DIRECTIONS[side]) ? [FILLED_IN] : true,
  ])

const isOutsideChart = (placed: PlacedPolicy, { workload }: PodEndpoint, index: PolicyIndex): boolean =>
  workload !== undefined && !isInAnyChart(workload.object.uri) && index.selectsOwnPods(placed)

/**
 * The policies of a pod's namespace that isolate in this direction: those that select the pod, and the others. For the
 * files as written, which is faster for all pods.
 */
export function policiesFor(
  side: TrafficSide,
  { namespace, labels }: Pick<PodEndpoint, 'namespace' | 'labels'>,
  index: PolicyIndex,
): { selecting: PlacedPolicy[]; others: PlacedPolicy[] } {
  const selecting: PlacedPolicy[] = []
  const others: PlacedPolicy[] = []
  for (const placed of index.isolating(namespace, DIRECTIONS[side]))
    (selects(placed.policy.podSelector, labels) ? selecting : others).push(placed)
  return { selecting, others }
}

export const rulesFor = (side: TrafficSide, { policy }: PlacedPolicy): readonly NetworkPolicyRule[] =>
  rulesForDirection(policy, DIRECTIONS[side])

type SideDecision = Pick<SideJudgement, 'verdict' | 'why' | 'conditions' | 'likely' | 'by'>

const ALLOWED = { verdict: 'allowed', conditions: [], likely: 'allowed' } as const
const UNSELECTED = { ...ALLOWED, why: 'unselected' } as const
const DENIED = { verdict: 'denied', conditions: [], likely: 'denied' } as const
const DEPENDS = { verdict: 'depends', conditions: [], likely: 'allowed' } as const

const onPlugin = ({ title }: PodEndpoint) => ({
  ...DEPENDS,
  conditions: [{ on: `the network plugin, because ${title} uses hostNetwork`, holds: () => '' }],
})

/** The decision if it does not depend on rules; undefined if it does. */
export function decideWithoutRules(
  { from, to }: Pick<ResolvedConnection, 'from' | 'to'>,
  subject: PodEndpoint,
  other: Endpoint,
  isSelected: boolean,
): SideDecision | undefined {
  if (subject.hostNetwork) return { ...onPlugin(subject), why: 'host-network' }
  if (!isSelected) return UNSELECTED
  if (other.type === 'pod' && other.hostNetwork) return { ...onPlugin(other), why: 'host-network-peer' }
  return isLoopback(from, to) && !subject.unknown ? { ...ALLOWED, why: 'loopback' } : undefined
}

function decideSide(
  side: TrafficSide,
  asking: ResolvedConnection,
  subject: PodEndpoint,
  other: Endpoint,
  policies: readonly PolicyJudgement[],
  index: PolicyIndex,
): SideDecision {
  const decided = decideWithoutRules(asking, subject, other, policies.length > 0)
  if (decided?.why === 'loopback') return decided
  const engine = index.others.find(one => one.sides.includes(side) && isAbout(one, subject) !== false)
  const byRules = decideByRules(policies)
  if (engine)
    return { ...byRules, verdict: 'depends', why: 'other-engine', conditions: [{ on: engine.title, holds: () => '' }] }
  if (decided) return decided
  if (byRules.verdict === 'allowed') return { ...byRules, why: 'policies' }
  if (isOwnNode(subject, other)) return { ...ALLOWED, why: 'node-local' }
  const conditions = byRules.verdict === 'denied' ? conditionsOfDenial(asking) : []
  return { ...byRules, ...(conditions.length > 0 && { verdict: 'depends', conditions }), why: 'policies' }
}

/** A name that no file shows can be one pod or a workload with replicas, and a template can turn on hostNetwork. */
function conditionsOfDenial({ from, to }: ResolvedConnection): Condition[] {
  if (isLoopback(from, to))
    return [{ on: `whether ${to.title} is one pod`, holds: () => `the ends are two replicas of ${to.title}` }]
  return [from, to]
    .filter(end => end.type === 'pod' && end.workload?.mayUseHostNetwork)
    .map(({ title }) => ({ ...FILLED_IN, holds: () => `${title} does not use hostNetwork` }))
}

/** Whether a policy of another engine is about a pod. */
export function isAbout({ namespace, namespaces, pods }: OtherPolicy, pod: PodEndpoint): Answer {
  if (namespace !== undefined && namespace !== pod.namespace && !hasHole(namespace)) return false
  const inNamespace = !namespaces || judgeSelector(namespaces, namespaceOfPod(pod))
  return all([inNamespace, !pods || judgeSelector(pods, pod)])
}

/**
 * A pod is isolated by each policy that selects it, and one that allows the connection is enough. The decision is only
 * certain if no condition can change it.
 */
function decideByRules(policies: readonly PolicyJudgement[]): Omit<SideDecision, 'why'> {
  const allowing = policies.map(({ selects, allows }) => all([selects, allows]))
  const isolating = policies.map(({ selects, allows }) => allows !== true && selects)
  const denying = policies.map(({ selects, allows }) => allows === false && selects)
  const [isAllowed, isIsolated, isDenied] = [any(allowing), any(isolating), any(denying)]
  if (isAllowed === true || isIsolated === false) return ALLOWED
  if (isIsolated === true && isAllowed === false) return DENIED
  if (isIsolated !== true && hasConditions(isDenied) && (isLikely(isDenied) || !isLikely(isAllowed)))
    return { ...DEPENDS, conditions: isDenied, likely: 'denied', by: policies[denying.indexOf(isDenied)] }
  return {
    ...DEPENDS,
    conditions: hasConditions(isAllowed) ? isAllowed : [],
    by: policies[allowing.indexOf(isAllowed)],
  }
}

/** Names suggest whose labels a pod has. */
const isLikely = (answer: Answer): boolean => hasConditions(answer) && answer.every(one => one.isLikely)

/** The same pod by name: replicas of a workload are different pods. */
const isLoopback = (from: Endpoint, to: Endpoint): boolean =>
  from.type === 'pod' &&
  to.type === 'pod' &&
  from.podName !== undefined &&
  from.podName === to.podName &&
  from.namespace === to.namespace

const isOwnNode = ({ hostIPs }: PodEndpoint, other: Endpoint): boolean =>
  other.type === 'address' && other.ip !== undefined && hostIPs.some(isSameAddress(other.ip))

function judgePolicy(
  placed: PlacedPolicy,
  isSelected: Answer,
  rules: readonly NetworkPolicyRule[],
  { connection, from, to }: ResolvedConnection,
  subject: PodEndpoint,
  { blockOf }: PolicyIndex,
): PolicyJudgement {
  const other = rules[0]?.direction === 'Egress' ? to : from
  const { isTemplate } = placed
  const context = { namespace: subject.namespace, blockOf, isTemplate }
  const judgements = rules.map((rule): NetworkPolicyRuleJudgement => {
    const peers = rule.peers.map(peer => judgePeer(peer, other, context))
    const ports = rule.ports.map(port => judgePort(port, connection, to, isTemplate))
    const [peerMatches, portMatches] = [
      isAnyOf(peers, isTemplate && rule.open),
      isAnyOf(ports, isTemplate && rule.open),
    ]
    return { rule, peers, ports, peerMatches, portMatches, matches: all([peerMatches, portMatches]) }
  })
  const isOneAdded: Answer = isTemplate && placed.policy.open && [FILLED_IN]
  const allows = any([...judgements.map(({ matches }) => matches), isOneAdded])
  return { placed, selects: isSelected, rules: judgements, allows }
}

/** An empty list matches everything. A template may add to each list. */
function isAnyOf(list: readonly { matches: Answer }[], isOpenList: boolean): Answer {
  const isAdded: readonly Condition[] | false = isOpenList && [FILLED_IN]
  return list.length === 0 ? isAdded || true : any([...list.map(({ matches }) => matches), isAdded])
}

/** Whether a rule's peers match an end, whatever its ports are. */
export const meansEnd = ({ peers }: NetworkPolicyRule, end: Endpoint, context: PeerContext): boolean =>
  peers.length === 0 || peers.some(peer => meansPeer(peer, end, context))
