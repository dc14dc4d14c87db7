/**
 * The single evaluator of connections. For two endpoints it decides all ports at once, and records the rules and
 * conditions for each port. `explain` reads one port of the result, `reach` queries one pod of each class, and lint
 * rules query a policy's pods. Results can be compared with the functions in port-set.ts.
 * A verdict is certain only if no unknown fact can change it. Results are cached by endpoint identity, so callers
 * should reuse endpoint objects.
 */

import { memoize, memoizeByObject } from '../../../base/memoize.ts'
import { combineSides, type PortDecision } from './decision.ts'
import type { Endpoint, PodEndpoint } from './endpoint.ts'
import { locationsOfEndpoint, peerAsSeenFrom, splitByLocation } from './locations.ts'
import type { IndexedPolicy, PolicyIndex } from './policies.ts'
import {
  createPolicyMatcher,
  createPolicySet,
  getOrAdd,
  keyOfTruth,
  type Matcher,
  type NumberedEndpoint,
  type PolicyDecision,
  type PolicySet,
} from './policy-set.ts'
import { findUnevaluatedPolicy, type SelectedPolicy, selectPolicies, type TrafficSide } from './selection.ts'
import {
  combineLocations,
  decideSide,
  dependencyOnEngine,
  findDecisionBasis,
  findSideGaps,
  type SideDecision,
  type SidePolicies,
} from './side-decision.ts'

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

/** Cached data for an endpoint that does not depend on the other end. */
interface PreparedEndpoint extends NumberedEndpoint {
  sides: Partial<Record<TrafficSide, PreparedSide>>
}

interface PreparedSide extends SidePolicies {
  set: PolicySet
  engine: SideDecision['engine']
}

export function createEvaluator(index: PolicyIndex): Evaluator {
  let count = 0
  const prepare = memoizeByObject(
    (end: Endpoint): PreparedEndpoint => ({ end, number: count++, portsKey: portsKeyOf(end), sides: {} }),
  )
  const prepareSide = createSides(index)
  const sideFor = (side: TrafficSide, selectedEnd: PreparedEndpoint): PreparedSide => {
    const preparedSide = selectedEnd.sides[side] ?? prepareSide(side, selectedEnd.end)
    selectedEnd.sides[side] = preparedSide
    return preparedSide
  }
  const decisionsFor = memoizeByObject((_: PolicyDecision) => new Map<string, SideDecision>())

  function side(side: TrafficSide, from: Endpoint, to: Endpoint): SideDecision {
    const destination = prepare(to)
    const selectedEnd = side === 'egress' ? prepare(from) : destination
    const peer = side === 'egress' ? destination : prepare(from)
    const prepared = sideFor(side, selectedEnd)
    if (!index.isCilium || selectedEnd.end.type === 'address' || prepared.policies.length === 0)
      return decide(prepared, selectedEnd.end, peer.end, prepared.set(peer, destination))
    return decideLocated(side, prepared, selectedEnd.end, peerAsSeenFrom(selectedEnd.end, peer.end, side), destination)
  }

  function decide(prepared: PreparedSide, selectedEnd: Endpoint, peer: Endpoint, byPolicies: PolicyDecision) {
    const why = findDecisionBasis(selectedEnd, peer, prepared)
    const engine = why === 'loopback' ? undefined : prepared.engine
    const gaps = engine ? dependencyOnEngine(engine) : findSideGaps(why, selectedEnd, peer)
    const key = gaps.length === 0 ? why : `${why}${keyOfTruth(gaps)}`
    const known = decisionsFor(byPolicies)
    return known.get(key) ?? getOrAdd(known, key, decideSide({ why, byPolicies, engine, gaps }))
  }

  /**
   * Evaluates a side with Cilium, where the peer's location matters. If several locations are possible, their decisions
   * are combined.
   */
  function decideLocated(
    side: TrafficSide,
    prepared: PreparedSide,
    selectedEnd: Endpoint,
    peer: Endpoint,
    destination: NumberedEndpoint,
  ) {
    const at = (end: Endpoint) => decide(prepared, selectedEnd, end, prepared.set(prepare(end), destination))
    const decision = at(peer)
    if (decision.engine || locationsOfEndpoint(peer).length === 1) return decision
    const [known, key] = [decisionsFor(decision.byPolicies), `${side} ${decision.why} ${prepare(peer).number}`]
    return (
      known.get(key) ??
      getOrAdd(
        known,
        key,
        combineLocations(
          decision,
          splitByLocation(peer).map(end => ({ end, ...at(end) })),
        ),
      )
    )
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

/**
 * Returns a function that collects an endpoint's policies for one side. Pods with the same policies share a cached
 * `PolicySet`, and sets share each policy's `Matcher`.
 */
function createSides(index: PolicyIndex): (side: TrafficSide, end: Endpoint) => PreparedSide {
  let count = 0
  const numberOf = memoize((_: IndexedPolicy) => count++)
  const policyKey = ({ indexed, selects, lookups }: SelectedPolicy) =>
    `${numberOf(indexed)}${keyOfTruth(selects)}${lookups ? JSON.stringify(lookups.ofPod) : ''}`
  const matchers = new Map<string, Matcher>()
  const sets = new Map<string, Pick<PreparedSide, 'policies' | 'set'>>()
  return (side, end) => {
    const namespace = end.type === 'pod' ? end.namespace : ''
    const policies = end.type === 'pod' ? selectPolicies(end, index, side) : []
    const matcherOf = (policy: SelectedPolicy) => {
      const key = `${side} ${namespace} ${policyKey(policy)}`
      return matchers.get(key) ?? getOrAdd(matchers, key, createPolicyMatcher(policy, side, namespace))
    }
    const create = () => ({
      policies,
      set: createPolicySet(policies, policies.map(matcherOf)),
    })
    const key = policies.length === 0 ? '' : `${side} ${namespace} ${policies.map(policyKey)}`
    // Pods with hostNetwork share an address, so a plugin may apply the policy for one of them to another.
    const applied =
      end.type === 'pod' && end.hostNetwork ? index.inNamespace(namespace) : policies.map(selected => selected.indexed)
    const isUpToPlugin = applied.some(({ api }) => api === 'kubernetes')
    const shared = sets.get(key) ?? getOrAdd(sets, key, create())
    return { side, engine: findUnevaluatedPolicy(end, index, side), isUpToPlugin, isCilium: index.isCilium, ...shared }
  }
}

function portsKeyOf(end: Endpoint): string {
  if (end.type === 'address') return 'address'
  const { ports, portsKnown, incomplete, unknown, targetPort, title } = end
  const named = ports.flatMap(({ name, port, protocol }) => (name === '' ? [] : [name, port, protocol]))
  return JSON.stringify([named, portsKnown, incomplete, (unknown || targetPort !== undefined) && [title, targetPort]])
}
