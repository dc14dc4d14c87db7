/**
 * The only evaluator of connections. For two endpoints it decides about all ports at once, with the rules and conditions
 * behind each port. "explain" looks at one port of the result, "reach" asks for one pod of each class, and rules ask about
 * the pods of a policy. Two results can be compared with the functions in port-set.ts.
 *
 * An answer is certain only if nothing that the files leave open can change it. Endpoints are compared by identity, so
 * callers that ask often should keep them.
 */

import { memoize, memoizeByObject } from '../../../base/memoize.ts'
import { type Condition, FILLED_IN } from '../../truth.ts'
import { combineCases, combineSides, type PortDecision, uncertainPorts } from './decision.ts'
import { type Endpoint, isSameAddress, type PodEndpoint } from './endpoint.ts'
import { casesOf, locationsOf, seenFrom, whereItRuns } from './locations.ts'
import type { IndexedPolicy, PolicyIndex } from './policies.ts'
import {
  createMatcher,
  createPolicySet,
  getOrAdd,
  keyOf,
  type Matcher,
  type NumberedEndpoint,
  type PolicyDecision,
  type PolicySet,
} from './policy-set.ts'
import { EVERY_PORT, type PortSet, unionOf } from './port-set.ts'
import { findUnread, type SelectedPolicy, selectPolicies, type TrafficSide } from './selection.ts'

export interface Evaluator {
  index: PolicyIndex
  connection(from: Endpoint, to: Endpoint): ConnectionDecision
  /** One half of `connection`. Equal results are usually the same object. */
  side(side: TrafficSide, from: Endpoint, to: Endpoint): SideDecision
  /** The policies of all tiers that select a pod for a side, or may select it. Equal lists are the same object. */
  policies(side: TrafficSide, pod: PodEndpoint): readonly SelectedPolicy[]
}

export interface ConnectionDecision extends PortDecision {
  egress: SideDecision
  ingress: SideDecision
}

export interface SideDecision extends PortDecision {
  why: 'address' | 'unselected' | 'policies' | 'loopback' | 'node-local' | 'host-network' | 'host-network-peer'
  byPolicies: PolicyDecision
  /** A policy that is not evaluated, and that can change the result for every port. */
  engine: { title: string } | undefined
  /** What else the result depends on than the conditions of the policies. */
  gaps: readonly Condition[]
}

/** What is known about an endpoint before the other one is. */
interface PreparedEndpoint extends NumberedEndpoint {
  sides: Partial<Record<TrafficSide, PreparedSide>>
}

interface PreparedSide {
  policies: readonly SelectedPolicy[]
  set: PolicySet
  /** A NetworkPolicy may apply to it, and the network plugin is unknown. */
  isUpToPlugin: boolean
  engine: SideDecision['engine']
}

export function createEvaluator(index: PolicyIndex): Evaluator {
  let count = 0
  const prepare = memoizeByObject(
    (end: Endpoint): PreparedEndpoint => ({ end, number: count++, portsKey: portsKeyOf(end), sides: {} }),
  )
  const prepareSide = createSides(index)
  const sideFor = (side: TrafficSide, own: PreparedEndpoint): PreparedSide => {
    const found = own.sides[side] ?? prepareSide(side, own.end)
    own.sides[side] = found
    return found
  }
  const decisionsFor = memoizeByObject((_: PolicyDecision) => new Map<string, SideDecision>())

  function side(side: TrafficSide, from: Endpoint, to: Endpoint): SideDecision {
    const destination = prepare(to)
    const own = side === 'egress' ? prepare(from) : destination
    const other = side === 'egress' ? destination : prepare(from)
    const prepared = sideFor(side, own)
    const isLocated = index.isCilium && own.end.type === 'pod' && prepared.policies.length > 0
    const seen = isLocated ? prepare(seenFrom(own.end as PodEndpoint, other.end, side)) : other
    const byPolicies = prepared.set(seen, destination)
    const why = findWhy(own.end, seen.end, prepared, isLocated ? side : undefined)
    const engine = why === 'loopback' ? undefined : prepared.engine
    const gaps = engine ? [{ on: engine.title, holds: () => '' }] : findGaps(why, own.end, other.end)
    const isOpen = isLocated && !engine && locationsOf(seen.end).length > 1
    const key = isOpen ? `${why} ${seen.number}` : gaps.length === 0 ? why : `${why}${keyOf(gaps)}`
    const known = decisionsFor(byPolicies)
    const found = known.get(key)
    if (found) return found
    const decision = decideSide({ why, byPolicies, engine, gaps })
    if (!isOpen) return getOrAdd(known, key, decision)
    const cases = casesOf(seen.end).map(end => ({ end, ...sideWith(side, own.end, end) }))
    return getOrAdd(known, key, inEachLocation(decision, cases))
  }
  const sideWith = (of: TrafficSide, own: Endpoint, other: Endpoint) =>
    of === 'egress' ? side(of, own, other) : side(of, other, own)
  return {
    index,
    side,
    policies: (side, pod) => sideFor(side, prepare(pod)).policies,
    connection(from, to) {
      const [egress, ingress] = [side('egress', from, to), side('ingress', from, to)]
      return { egress, ingress, ...combineSides(egress, ingress) }
    },
  }
}

/** Pods with the same policies share their results, and so do the sets with the same policy. */
function createSides(index: PolicyIndex): (side: TrafficSide, end: Endpoint) => PreparedSide {
  let count = 0
  const numberOf = memoize((_: IndexedPolicy) => count++)
  const policyKey = ({ indexed, selects, lookups }: SelectedPolicy) =>
    `${numberOf(indexed)}${keyOf(selects)}${lookups ? JSON.stringify(lookups.own) : ''}`
  const matchers = new Map<string, Matcher>()
  const sets = new Map<string, Pick<PreparedSide, 'policies' | 'set'>>()
  return (side, end) => {
    const namespace = end.type === 'pod' ? end.namespace : ''
    const policies = end.type === 'pod' ? selectPolicies(end, index, side) : []
    const matcherOf = (policy: SelectedPolicy) => {
      const key = `${side} ${namespace} ${policyKey(policy)}`
      return matchers.get(key) ?? getOrAdd(matchers, key, createMatcher(policy, side, namespace))
    }
    const create = () => ({
      policies,
      set: createPolicySet(policies, policies.map(matcherOf)),
    })
    const key = policies.length === 0 ? '' : `${side} ${namespace} ${policies.map(policyKey)}`
    // Pods with hostNetwork share an address, so a plugin may apply the policy for one of them to another.
    const applied =
      end.type === 'pod' && end.hostNetwork ? index.inNamespace(namespace) : policies.map(one => one.indexed)
    const isUpToPlugin = applied.some(({ api }) => api === 'kubernetes')
    return { engine: findUnread(end, index, side), isUpToPlugin, ...(sets.get(key) ?? getOrAdd(sets, key, create())) }
  }
}

function portsKeyOf(end: Endpoint): string {
  if (end.type === 'address') return end.targetPort === undefined ? 'address' : end.title
  const { ports, portsKnown, incomplete, unknown, targetPort, title } = end
  const named = ports.flatMap(({ name, port, protocol }) => (name === '' ? [] : [name, port, protocol]))
  return JSON.stringify([named, portsKnown, incomplete, (unknown || targetPort !== undefined) && [title, targetPort]])
}

/** `ciliumSide` is set if Cilium decides, which only exempts the traffic that comes from the pod's node. */
function findWhy(
  own: Endpoint,
  other: Endpoint,
  { policies, isUpToPlugin }: PreparedSide,
  ciliumSide: TrafficSide | undefined,
): SideDecision['why'] {
  if (own.type === 'address') return 'address'
  if (own.hostNetwork && isUpToPlugin) return 'host-network'
  if (policies.length === 0) return 'unselected'
  const isOwnNode = ciliumSide
    ? ciliumSide === 'ingress' && locationsOf(other).every(location => location === 'host')
    : other.type === 'address' && other.ip !== undefined && own.hostIPs.some(isSameAddress(other.ip))
  if (isOwnNode) return 'node-local'
  if (other.type === 'pod' && other.hostNetwork && isUpToPlugin) return 'host-network-peer'
  return isSamePod(own, other) && !own.unknown ? 'loopback' : 'policies'
}

/** Rules for several locations can together allow a port that none of them certainly allows. */
function inEachLocation(decision: SideDecision, cases: readonly (SideDecision & { end: Endpoint })[]): SideDecision {
  const combined = combineCases(cases)
  const isolated = cases.filter(({ why }) => why !== 'node-local').map(({ end }) => end)
  const [other] = isolated.length < cases.length && uncertainPorts(combined).length > 0 ? isolated : []
  const gaps = other ? [...decision.gaps, ...whereItRuns(other, isolated.flatMap(locationsOf))] : decision.gaps
  return { ...decision, ...combined, gaps }
}

/** The same pod by name: replicas of a workload are different pods. */
const isSamePod = (a: Endpoint, b: Endpoint): boolean =>
  a.type === 'pod' &&
  b.type === 'pod' &&
  a.podName !== undefined &&
  a.podName === b.podName &&
  a.namespace === b.namespace

const NO_GAPS: readonly Condition[] = []

const mayUseHostNetwork = (end: Endpoint): boolean => end.type === 'pod' && end.workload?.mayUseHostNetwork === true

/** A name that no file shows can be one pod or a workload with replicas, and a template can turn on hostNetwork. */
function findGaps(why: SideDecision['why'], own: Endpoint, other: Endpoint): readonly Condition[] {
  if (why === 'host-network' || why === 'host-network-peer') {
    const { title } = why === 'host-network' ? own : other
    return [{ on: `the network plugin, because ${title} uses hostNetwork`, holds: () => '' }]
  }
  if (why !== 'policies') return NO_GAPS
  if (isSamePod(own, other))
    return [{ on: `whether ${own.title} is one pod`, holds: () => `the ends are two replicas of ${own.title}` }]
  if (!mayUseHostNetwork(own) && !mayUseHostNetwork(other)) return NO_GAPS
  return [own, other]
    .filter(mayUseHostNetwork)
    .map(({ title }) => ({ ...FILLED_IN, holds: () => `${title} does not use hostNetwork` }))
}

function decideSide(side: Omit<SideDecision, keyof PortDecision>): SideDecision {
  const { why, byPolicies, engine, gaps } = side
  const { mayAllow, mayDeny, delegated } = byPolicies
  const widen = (set: PortDecision['mayAllow'], ports: PortSet<unknown> = EVERY_PORT) =>
    unionOf([...set, ...ports.map(range => ({ ...range, reasons: [] }))])
  if (engine) return { ...side, mayAllow: widen(mayAllow), mayDeny: widen(mayDeny) }
  if (why === 'host-network' || why === 'host-network-peer')
    return { ...side, mayAllow: widen(mayAllow, delegated), mayDeny: widen(mayDeny, delegated) }
  if (why === 'loopback') return { ...side, mayAllow: EVERY_PORT, mayDeny: [] }
  if (why === 'node-local') {
    // The pod is not isolated from its node, but a rule can still deny the traffic.
    const has = (action: string) => mayDeny.filter(({ reasons }) => reasons.some(one => one.action === action))
    return { ...side, mayAllow: widen(mayAllow, has('Isolate')), mayDeny: has('Deny') }
  }
  // The remaining gaps can only undo a denial.
  return { ...side, mayAllow: gaps.length > 0 ? widen(mayAllow) : mayAllow, mayDeny }
}
