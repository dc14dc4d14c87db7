/**
 * The only evaluator of connections. For two endpoints it decides about all ports at once, with the rules and conditions
 * behind each port. "explain" looks at one port of the result, "reach" asks for one pod of each class, and rules ask about
 * the pods of a policy. Two results can be compared with the functions in port-set.ts.
 *
 * An answer is certain only if nothing that the files leave open can change it. Endpoints are compared by identity, so
 * callers that ask often should keep them.
 */
import { memoize, memoizeByObject } from '../../../base/memoize.ts'
import type { OtherPolicy } from '../../../cluster/other-policy.ts'
import { type Condition, FILLED_IN } from '../../truth.ts'
import { type Endpoint, isSameAddress, type PodEndpoint } from './endpoint.ts'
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
import { EVERY_PORT, unionOf } from './port-set.ts'
import { findOtherEngine, type SelectedPolicy, type TrafficSide } from './selection.ts'
import { combineSides, type PortDecision, TIERS } from './tiers.ts'

export interface Evaluator {
  index: PolicyIndex
  connection(from: Endpoint, to: Endpoint): ConnectionDecision
  /** One half of `connection`. Equal results are usually the same object. */
  side(side: TrafficSide, from: Endpoint, to: Endpoint): SideDecision
  /** The policies of all tiers that isolate a pod, or may isolate it. Equal lists are the same object. */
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
  engine: OtherPolicy | undefined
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
  engine: OtherPolicy | undefined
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
    const { policies, set, engine: found } = sideFor(side, own)
    const byPolicies = set(other, destination)
    const why = findWhy(own.end, other.end, policies.length > 0)
    const engine = why === 'loopback' ? undefined : found
    const gaps = engine ? [{ on: engine.title, holds: () => '' }] : findGaps(why, own.end, other.end)
    const key = gaps.length === 0 ? why : `${why}${keyOf(gaps)}`
    const known = decisionsFor(byPolicies)
    return known.get(key) ?? getOrAdd(known, key, decideSide({ why, byPolicies, engine, gaps }))
  }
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
  const policyKey = ({ indexed, selects }: SelectedPolicy) => `${numberOf(indexed)}${keyOf(selects)}`
  const matchers = new Map<string, Matcher>()
  const sets = new Map<string, Omit<PreparedSide, 'engine'>>()
  return (side, end) => {
    const namespace = end.type === 'pod' ? end.namespace : ''
    const selected = TIERS.map(tier => ({ tier, policies: end.type === 'pod' ? tier.select(end, index, side) : [] }))
    const policies = selected.flatMap(one => one.policies)
    const matcherOf = (policy: SelectedPolicy) => {
      const key = `${side} ${namespace} ${policyKey(policy)}`
      return matchers.get(key) ?? getOrAdd(matchers, key, createMatcher(policy, side, namespace))
    }
    const create = () => ({
      policies,
      set: createPolicySet(selected.map(one => ({ ...one, matchers: one.policies.map(matcherOf) }))),
    })
    const key = policies.length === 0 ? '' : `${side} ${namespace} ${policies.map(policyKey)}`
    const engine = end.type === 'pod' ? findOtherEngine(end, index.others, side) : undefined
    return { engine, ...(sets.get(key) ?? getOrAdd(sets, key, create())) }
  }
}

function portsKeyOf(end: Endpoint): string {
  if (end.type === 'address') return 'address'
  const { ports, portsKnown, incomplete, unknown, targetPort, title } = end
  const named = ports.flatMap(({ name, port, protocol }) => (name === '' ? [] : [name, port, protocol]))
  return JSON.stringify([named, portsKnown, incomplete, (unknown || targetPort !== undefined) && [title, targetPort]])
}

function findWhy(own: Endpoint, other: Endpoint, isSelected: boolean): SideDecision['why'] {
  if (own.type === 'address') return 'address'
  if (own.hostNetwork) return 'host-network'
  if (!isSelected) return 'unselected'
  if (other.type === 'address') return other.ip && own.hostIPs.some(isSameAddress(other.ip)) ? 'node-local' : 'policies'
  if (other.hostNetwork) return 'host-network-peer'
  return isSamePod(own, other) && !own.unknown ? 'loopback' : 'policies'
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
  const { mayAllow, mayDeny } = byPolicies
  const widen = (set: PortDecision['mayAllow']) => unionOf([...set, ...EVERY_PORT])
  if (engine || why === 'host-network' || why === 'host-network-peer')
    return { ...side, mayAllow: widen(mayAllow), mayDeny: widen(mayDeny) }
  if (why === 'loopback' || why === 'node-local') return { ...side, mayAllow: EVERY_PORT, mayDeny: [] }
  // The remaining gaps can only undo a denial.
  return { ...side, mayAllow: gaps.length > 0 ? widen(mayAllow) : mayAllow, mayDeny }
}
