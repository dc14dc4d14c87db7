import type { Connection } from '../../../api/request.ts'
import type { OtherPolicy } from '../../../cluster/other-policy.ts'
import { isInAnyChart } from '../../../cluster/release.ts'
import { selects } from '../../../objects/selectors.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { sizeOf } from '../../../yaml/size.ts'
import { all, any, type Condition, FILLED_IN, hasConditions, type Truth } from '../../truth.ts'
import { isolates } from '../defaults.ts'
import { type Direction, type NetworkPolicyRule, rulesForDirection } from '../model.ts'
import { type Endpoint, isSameAddress, namespaceOfPod, type PodEndpoint } from './endpoint.ts'
import { evaluatePeer, meansPeer, type PeerContext } from './evaluate-peer.ts'
import { evaluatePort } from './evaluate-port.ts'
import { evaluateSelector } from './evaluate-selector.ts'
import type { NetworkPolicyRuleResult, PolicyResult, SideResult, TrafficSide } from './evaluatement.ts'
import type { IndexedPolicy, PolicyIndex } from './policies.ts'

/** A connection whose ends are known. */
export interface ResolvedConnection {
  connection: Connection
  from: Endpoint
  to: Endpoint
}

const DIRECTIONS: Readonly<Record<TrafficSide, Direction>> = { egress: 'Egress', ingress: 'Ingress' }

/** Evaluates the egress policies in the source's namespace, or the ingress policies in the destination's. */
export function evaluateSide(side: TrafficSide, asking: ResolvedConnection, index: PolicyIndex): SideResult {
  const [subject, other] = side === 'egress' ? [asking.from, asking.to] : [asking.to, asking.from]
  if (subject.type === 'address')
    return { side, subject, other, cost: 0, policies: [], others: () => [], ...ALLOWED, why: 'address' }
  const policies: PolicyResult[] = []
  let cost = index.others.length
  for (const indexed of index.around(subject, DIRECTIONS[side])) {
    const isSelected = !isOutsideChart(indexed, subject, index) && selectedBy(indexed, subject, side)
    cost += sizeOf(indexed.object.root) / (isSelected === false ? 20 : 2)
    if (isSelected !== false)
      policies.push(evaluatePolicy(indexed, isSelected, rulesFor(side, indexed), asking, subject, index))
  }
  const others = () => {
    const selecting = new Set(policies.map(({ indexed }) => indexed))
    return index.isolating(subject.namespace, DIRECTIONS[side]).filter(indexed => !selecting.has(indexed))
  }
  return { side, subject, other, cost, policies, others, ...decideSide(side, asking, subject, other, policies, index) }
}

const SAMPLED_POLICIES = 20

/**
 * Every policy may select a pod that no file shows. If a few of them, together with those that select it for certain,
 * leave the answer open, the others cannot decide it. If they deny it, only those that admit the other end can.
 */
export function evaluateSideBriefly(side: TrafficSide, asking: ResolvedConnection, index: PolicyIndex): SideResult {
  const [subject, other] = side === 'egress' ? [asking.from, asking.to] : [asking.to, asking.from]
  if (subject.type === 'address' || !subject.unknown) return evaluateSide(side, asking, index)
  const certain = index.around({ ...subject, unknown: false }, DIRECTIONS[side])
  const evaluateWith = (some: readonly IndexedPolicy[]) =>
    evaluateSide(side, asking, {
      ...index,
      around: () => [...new Set([...certain, ...some])].sort((a, b) => a.number - b.number),
    })
  const sampled = evaluateWith(index.around(subject, DIRECTIONS[side]).slice(0, SAMPLED_POLICIES))
  if (sampled.verdict === 'denied') return evaluateWith(index.admitting(subject.namespace, DIRECTIONS[side], other))
  const isAllowed = sampled.policies.some(({ selects, allows }) => selects === true && allows === true)
  return isAllowed || sampled.verdict === 'depends' ? sampled : evaluateSide(side, asking, index)
}

const selectedBy = ({ policy, namespace, isTemplate }: IndexedPolicy, subject: PodEndpoint, side: TrafficSide): Truth =>
  all([
    evaluateSelector(policy.podSelector, subject, isTemplate),
    hasPlaceholder(namespace) || !isolates(policy, DIRECTIONS[side]) ? [FILLED_IN] : true,
  ])

const isOutsideChart = (indexed: IndexedPolicy, { workload }: PodEndpoint, index: PolicyIndex): boolean =>
  workload !== undefined && !isInAnyChart(workload.object.uri) && index.selectsOwnPods(indexed)

/**
 * The policies of a pod's namespace that isolate in this direction: those that select the pod, and the others. For the
 * files as written, which is faster for all pods.
 */
export function policiesFor(
  side: TrafficSide,
  { namespace, labels }: Pick<PodEndpoint, 'namespace' | 'labels'>,
  index: PolicyIndex,
): { selecting: IndexedPolicy[]; others: IndexedPolicy[] } {
  const selecting: IndexedPolicy[] = []
  const others: IndexedPolicy[] = []
  for (const indexed of index.isolating(namespace, DIRECTIONS[side]))
    (selects(indexed.policy.podSelector, labels) ? selecting : others).push(indexed)
  return { selecting, others }
}

export const rulesFor = (side: TrafficSide, { policy }: IndexedPolicy): readonly NetworkPolicyRule[] =>
  rulesForDirection(policy, DIRECTIONS[side])

type SideDecision = Pick<SideResult, 'verdict' | 'why' | 'conditions' | 'likely' | 'by'>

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
  policies: readonly PolicyResult[],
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
export function isAbout({ namespace, namespaces, pods }: OtherPolicy, pod: PodEndpoint): Truth {
  if (namespace !== undefined && namespace !== pod.namespace && !hasPlaceholder(namespace)) return false
  const inNamespace = !namespaces || evaluateSelector(namespaces, namespaceOfPod(pod))
  return all([inNamespace, !pods || evaluateSelector(pods, pod)])
}

/**
 * A pod is isolated by each policy that selects it, and one that allows the connection is enough. The decision is only
 * certain if no condition can change it.
 */
function decideByRules(policies: readonly PolicyResult[]): Omit<SideDecision, 'why'> {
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
const isLikely = (answer: Truth): boolean => hasConditions(answer) && answer.every(one => one.isLikely)

/** The same pod by name: replicas of a workload are different pods. */
const isLoopback = (from: Endpoint, to: Endpoint): boolean =>
  from.type === 'pod' &&
  to.type === 'pod' &&
  from.podName !== undefined &&
  from.podName === to.podName &&
  from.namespace === to.namespace

const isOwnNode = ({ hostIPs }: PodEndpoint, other: Endpoint): boolean =>
  other.type === 'address' && other.ip !== undefined && hostIPs.some(isSameAddress(other.ip))

function evaluatePolicy(
  indexed: IndexedPolicy,
  isSelected: Truth,
  rules: readonly NetworkPolicyRule[],
  { connection, from, to }: ResolvedConnection,
  subject: PodEndpoint,
  { blockOf }: PolicyIndex,
): PolicyResult {
  const other = rules[0]?.direction === 'Egress' ? to : from
  const { isTemplate } = indexed
  const context = { namespace: subject.namespace, blockOf, isTemplate }
  const evaluations = rules.map((rule): NetworkPolicyRuleResult => {
    const peers = rule.peers.map(peer => evaluatePeer(peer, other, context))
    const ports = rule.ports.map(port => evaluatePort(port, connection, to, isTemplate))
    const [peerMatches, portMatches] = [
      isAnyOf(peers, isTemplate && rule.open),
      isAnyOf(ports, isTemplate && rule.open),
    ]
    return { rule, peers, ports, peerMatches, portMatches, matches: all([peerMatches, portMatches]) }
  })
  const isOneAdded: Truth = isTemplate && indexed.policy.open && [FILLED_IN]
  const allows = any([...evaluations.map(({ matches }) => matches), isOneAdded])
  return { indexed, selects: isSelected, rules: evaluations, allows }
}

/** An empty list matches everything. A template may add to each list. */
function isAnyOf(list: readonly { matches: Truth }[], isOpenList: boolean): Truth {
  const isAdded: readonly Condition[] | false = isOpenList && [FILLED_IN]
  return list.length === 0 ? isAdded || true : any([...list.map(({ matches }) => matches), isAdded])
}

/** Whether a rule's peers match an end, whatever its ports are. */
export const meansEnd = ({ peers }: NetworkPolicyRule, end: Endpoint, context: PeerContext): boolean =>
  peers.length === 0 || peers.some(peer => meansPeer(peer, end, context))
