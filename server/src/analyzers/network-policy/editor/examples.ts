import type { Connection } from '../../../api/request.ts'
import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import { memoize } from '../../../base/memoize.ts'
import { moveToFront } from '../../../base/move-to-front.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { KUBELET } from '../../../request/line/well-known-ends.ts'
import type { Editing } from '../../contract/editing.ts'
import type { EvaluationContext } from '../analysis/pod-policies.ts'
import { createPolicyContext } from '../analysis/policy-context.ts'
import { type Verdict, verdictAtPort } from '../evaluate/decision.ts'
import type { Endpoint } from '../evaluate/endpoint.ts'
import { NODES } from '../evaluate/named-ends.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import { readNetworkPolicyObject } from '../evaluate/policy-of.ts'
import { opensPort } from '../evaluate/ports.ts'
import { sideOfDirection } from '../evaluate/selection.ts'
import { isolatesDirection } from '../model/defaults.ts'
import { actionOfRule, type Direction, type NetworkPolicyRule, rulesForDirection } from '../model/model.ts'
import { allPolicyRules, DIRECTIONS } from '../model/parts.ts'
import {
  canBeDestination,
  isPeerEnd,
  listRequestEnds,
  parseRequestEnd,
  type RequestEnd,
  readIndexedPolicies,
  selectsEnd,
} from './request-ends.ts'
import { listDestinationPorts, listRulePorts, type RequestPort } from './request-values.ts'

/** A policy with the end that all its examples have, and the ends that can be its peers. */
interface Subject {
  indexed: IndexedPolicy
  selected: RequestEnd
  ends: readonly RequestEnd[]
}

interface Candidate {
  from: RequestEnd
  to: RequestEnd
  port: RequestPort
  /** If it was built from a rule of the policy, the verdict that the rule is written for. */
  intendedVerdict?: Verdict
}

interface Example extends Candidate {
  /** The verdict of the selected pod's side. */
  ownVerdict: Verdict
  verdict: Verdict
}

/**
 * Suggests one allowed and one denied connection of a selected pod for each direction of a policy. The first is, if
 * possible, a connection that a rule of the policy decides for certain.
 */
export const listExampleConnections: Editing['examples'] = (object, context) => {
  const clusterContext = createPolicyContext(object, readNetworkPolicyObject(object, context), context)
  const examples = readIndexedPolicies([object], context).flatMap(indexed => findExamples(indexed, clusterContext))
  return examples.sort((a, b) => rankExample(a) - rankExample(b)).flatMap(toConnection)
}

const DNS_PORT = 53

const NODE_END: RequestEnd = { type: 'named', text: KUBELET, endpoint: NODES }

/** Takes the first selected pod for which the policy decides a connection. Other policies can open a pod to everyone. */
function findExamples(indexed: IndexedPolicy, context: EvaluationContext): Example[] {
  const ends = listRequestEnds([indexed], context.cluster)
  const examplesOf = memoize((selected: RequestEnd) =>
    listDirections(indexed).flatMap(direction => pickExamples({ indexed, selected, ends }, direction, context)),
  )
  const selectedEnds = listSelectedEnds(indexed, ends).slice(0, DISPLAY_LIMITS.rows)
  const findEnd = (isWanted: (example: Example) => boolean) => selectedEnds.find(end => examplesOf(end).some(isWanted))
  const ruleEnd = allPolicyRules(indexed.policy).length > 0 ? findEnd(isDecidedByRule) : undefined
  const selected = ruleEnd ?? findEnd(isDecidedByPolicy) ?? selectedEnds[0]
  return selected ? examplesOf(selected) : []
}

const isDecidedByRule = ({ verdict, intendedVerdict }: Example): boolean => verdict === intendedVerdict

const isDecidedByPolicy = (example: Example): boolean => isDecidedByRule(example) || example.ownVerdict === 'denied'

function listSelectedEnds(indexed: IndexedPolicy, ends: readonly RequestEnd[]): RequestEnd[] {
  if (indexed.policy.extension?.isForNodes) return [NODE_END]
  const selectedEnds = ends.filter(({ endpoint }) => selectsEnd(indexed, endpoint))
  if (selectedEnds.some(isOrdinaryPod)) return selectedEnds.filter(isOrdinaryPod)
  return selectedEnds.length > 0 ? selectedEnds : ends.filter(({ type }) => type === 'selected')
}

const isOrdinaryPod = ({ type, endpoint }: RequestEnd): boolean =>
  type !== 'fixed' && endpoint.type === 'pod' && !endpoint.hostNetwork && !endpoint.incomplete

/** A policy that affects no direction still gets examples, which show that. */
function listDirections({ policy }: IndexedPolicy): readonly Direction[] {
  const isAffected = (direction: Direction) =>
    policy.extension ? rulesForDirection(policy, direction).length > 0 : isolatesDirection(policy, direction)
  return DIRECTIONS.some(isAffected) ? DIRECTIONS.filter(isAffected) : ['Ingress']
}

/** Picks the best allowed and the best denied example of one direction, or else an uncertain one. */
function pickExamples(subject: Subject, direction: Direction, { cluster, evaluator }: EvaluationContext): Example[] {
  const best: Partial<Record<Verdict, Example>> = {}
  for (const candidate of listCandidates(subject, direction, cluster)) {
    const decision = evaluator.connection(candidate.from.endpoint, candidate.to.endpoint)
    const ownVerdict = verdictAtPort(decision[sideOfDirection(direction)], candidate.port)
    const example = { ...candidate, ownVerdict, verdict: verdictAtPort(decision, candidate.port) }
    const earlier = best[ownVerdict]
    if (!earlier || rankExample(example) < rankExample(earlier)) best[ownVerdict] = example
    // There can be thousands of policies to evaluate for each connection.
    if (best.allowed && best.denied && !candidate.intendedVerdict) break
  }
  const certainExamples = [best.allowed ?? [], best.denied ?? []].flat()
  return certainExamples.length > 0 ? certainExamples : [best.depends ?? []].flat()
}

/** The best kinds of examples come first. Nearly every policy allows DNS, so other rules tell more about it. */
const PREFERENCES: readonly ((example: Example) => boolean)[] = [
  ({ verdict, intendedVerdict, port }) =>
    verdict === intendedVerdict && verdict === 'allowed' && port.port !== DNS_PORT,
  isDecidedByRule,
  isDecidedByPolicy,
  ({ verdict, ownVerdict }) => verdict !== 'depends' && verdict === ownVerdict,
  ({ verdict }) => verdict !== 'depends',
  () => true,
]

const rankExample = (example: Example): number => PREFERENCES.findIndex(isPreferred => isPreferred(example))

/** Yields connections of the selected pod: first with the rules' peers, then with ends that possibly no rule matches. */
function* listCandidates(subject: Subject, direction: Direction, cluster: ManifestIndex): Generator<Candidate> {
  const { indexed, selected } = subject
  const rules = rulesForDirection(indexed.policy, direction)
  const connect = (peer: RequestEnd, rule: NetworkPolicyRule | undefined): Candidate => {
    const [from, to] = direction === 'Ingress' ? [peer, selected] : [selected, peer]
    return { from, to, port: choosePort(rule, to.endpoint, cluster) }
  }
  const otherEnds = listOtherEnds(subject)
  for (const rule of rules) {
    const peerEnds = rule.peers.length === 0 ? otherEnds : findPeerEnds(rule, subject)
    const intendedVerdict = actionOfRule(rule) === 'Deny' ? 'denied' : 'allowed'
    for (const peerEnd of peerEnds) yield { ...connect(peerEnd, rule), intendedVerdict }
  }
  for (const otherEnd of otherEnds) yield connect(otherEnd, rules[0])
}

/** Finds one end for each peer of a rule, pods first. The selected pods are only their own peer if nothing else matches. */
function findPeerEnds(rule: NetworkPolicyRule, { indexed, selected, ends }: Subject): RequestEnd[] {
  const { peers, direction, ports } = rule
  const { endpoint } = selected
  const hasReplicas = endpoint.type === 'pod' && endpoint.podName === undefined
  const canBePeer = (end: RequestEnd) =>
    end !== selected && (direction === 'Egress' ? canBeDestination(end) : !isHostName(end.endpoint))
  const candidates = [...ends.filter(canBePeer), ...(hasReplicas ? [selected] : [])]
  // The cluster's DNS is the best example for a rule with its port, and a poor one for any other rule.
  const hasDnsPort = ports.some(({ port }) => port === DNS_PORT)
  const sortedCandidates = moveToFront(candidates, end => isDns(end) === hasDnsPort)
  return peers
    .toSorted((a, b) => Number(!!a.ipBlock) - Number(!!b.ipBlock))
    .flatMap(peer => sortedCandidates.find(end => isPeerEnd(peer, indexed, end.endpoint)) ?? [])
}

const isDns = ({ type, endpoint }: RequestEnd): boolean => type === 'fixed' && endpoint.type === 'pod'

const isHostName = (end: Endpoint): boolean => end.type === 'address' && typeof end.hostName === 'string'

/** Lists a limited sample of workloads, those next to the selected pod first, the internet, and any pod of some namespaces. */
function listOtherEnds({ selected, ends }: Subject): RequestEnd[] {
  const namespaceOf = ({ endpoint }: RequestEnd) => endpoint.type === 'pod' && endpoint.namespace
  const nearestEnds = moveToFront(ends, end => namespaceOf(end) === namespaceOf(selected) && end.type === 'workload')
  const sample = (wanted: RequestEnd['type'], count: number) =>
    nearestEnds.filter(end => end.type === wanted && end !== selected).slice(0, count)
  return [
    ...sample('workload', DISPLAY_LIMITS.rows),
    ...sample('fixed', 1),
    ...sample('namespace', DISPLAY_LIMITS.rows),
  ]
}

const HTTP: RequestPort = { protocol: 'TCP', port: 80 }

/**
 * Prefers a port of the destination that the rule opens. Otherwise an ingress rule gets the port that the pod's Service forwards
 * to, because a tick for a port that the pod does not serve would hide the mismatch.
 */
function choosePort(rule: NetworkPolicyRule | undefined, to: Endpoint, cluster: ManifestIndex): RequestPort {
  const ownPorts = listDestinationPorts(to, cluster)
  if (!rule) return ownPorts[0] ?? HTTP
  const openPort = ownPorts.find(({ protocol, port }) => opensPort(rule, protocol, port, to))
  const servedPort = rule.direction === 'Ingress' ? ownPorts.find(({ servicePort }) => servicePort) : undefined
  return openPort ?? servedPort ?? listRulePorts(rule, to)[0] ?? ownPorts[0] ?? HTTP
}

function toConnection(example: Example): Connection[] {
  const from = parseRequestEnd(example.from.text)
  const to = parseRequestEnd(example.to.text)
  const { protocol, port } = example.port
  return from && to ? [{ from, to, protocol, port }] : []
}
