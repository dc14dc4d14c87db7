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
import { type AppliedFilter, isFilteredPeer, listFilters } from './filters.ts'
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
  addFilters,
  combineLocations,
  decideSide,
  dependencyOnEngine,
  findDecisionBasis,
  findUnknownConditions,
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

interface ConnectionDecision extends PortDecision {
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
  filters: readonly AppliedFilter[]
}

/**
 * Creates the evaluator that decides which ports are allowed between two endpoints. A connection has two sides: the
 * source's egress and the destination's ingress. `selectedEnd` is the endpoint whose policies apply on a side.
 * Decisions are cached, because many pairs of pods share them.
 */
export function createEvaluator(index: PolicyIndex): Evaluator {
  let nextEndpointNumber = 0
  const prepare = memoizeByObject(
    (end: Endpoint): PreparedEndpoint => ({ end, number: nextEndpointNumber++, portsKey: portsKeyOf(end), sides: {} }),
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
    const sidePolicies = sideFor(side, selectedEnd)
    const decision =
      !index.isCilium || selectedEnd.end.type === 'address' || sidePolicies.policies.length === 0
        ? decide(sidePolicies, selectedEnd.end, peer.end, sidePolicies.set(peer, destination))
        : decideLocated(
            side,
            sidePolicies,
            selectedEnd.end,
            peerAsSeenFrom(selectedEnd.end, peer.end, side),
            destination,
          )
    return sidePolicies.filters.length === 0 ? decision : applyFilters(decision, sidePolicies.filters, peer.end)
  }

  function decide(sidePolicies: PreparedSide, selectedEnd: Endpoint, peer: Endpoint, byPolicies: PolicyDecision) {
    const why = findDecisionBasis(selectedEnd, peer, sidePolicies)
    const engine = why === 'loopback' ? undefined : sidePolicies.engine
    const unknownConditions = engine ? dependencyOnEngine(engine) : findUnknownConditions(why, selectedEnd, peer)
    const key = unknownConditions.length === 0 ? why : `${why}${keyOfTruth(unknownConditions)}`
    const decisionCache = decisionsFor(byPolicies)
    return (
      decisionCache.get(key) ?? getOrAdd(decisionCache, key, decideSide({ why, byPolicies, engine, unknownConditions }))
    )
  }

  /**
   * Evaluates a side with Cilium, where the peer's location matters, such as the pod's own node or a remote node. If
   * several locations are possible, their decisions are combined.
   */
  function decideLocated(
    side: TrafficSide,
    sidePolicies: PreparedSide,
    selectedEnd: Endpoint,
    peer: Endpoint,
    destination: NumberedEndpoint,
  ) {
    const decideForPeer = (end: Endpoint) =>
      decide(sidePolicies, selectedEnd, end, sidePolicies.set(prepare(end), destination))
    const decision = decideForPeer(peer)
    if (decision.engine || locationsOfEndpoint(peer).length === 1) return decision
    const decisionCache = decisionsFor(decision.byPolicies)
    const key = `${side} ${decision.why} ${prepare(peer).number}`
    return (
      decisionCache.get(key) ??
      getOrAdd(
        decisionCache,
        key,
        combineLocations(
          decision,
          splitByLocation(peer).map(end => ({ end, ...decideForPeer(end) })),
        ),
      )
    )
  }

  return {
    index,
    side,
    policies: (side, pod) => sideFor(side, prepare(pod)).policies,
    connection(from, to) {
      const egress = side('egress', from, to)
      const ingress = side('ingress', from, to)
      return { egress, ingress, ...combineSides(egress, ingress) }
    },
  }
}

/**
 * Returns a function that collects an endpoint's policies for one side. Pods with the same policies share a cached
 * `PolicySet`, and sets share each policy's `Matcher`.
 */
function createSides(index: PolicyIndex): (side: TrafficSide, end: Endpoint) => PreparedSide {
  let nextPolicyNumber = 0
  const numberOf = memoize((_: IndexedPolicy) => nextPolicyNumber++)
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
    const createSet = () => ({
      policies,
      set: createPolicySet(policies, policies.map(matcherOf)),
    })
    const key = policies.length === 0 ? '' : `${side} ${namespace} ${policies.map(policyKey)}`
    const isPluginDependent = policies.some(({ indexed }) => indexed.api === 'kubernetes')
    const cachedSet = sets.get(key) ?? getOrAdd(sets, key, createSet())
    return {
      side,
      engine: findUnevaluatedPolicy(end, index, side),
      filters: listFilters(end, index, side),
      isPluginDependent,
      isCilium: index.isCilium,
      ...cachedSet,
    }
  }
}

const filteredDecisions = memoizeByObject((_: SideDecision) => new Map<string, SideDecision>())

function applyFilters(decision: SideDecision, allFilters: readonly AppliedFilter[], peer: Endpoint): SideDecision {
  const filters = allFilters.filter(filter => decision.why !== 'loopback' && isFilteredPeer(filter, peer))
  const [cache, key] = [filteredDecisions(decision), JSON.stringify(filters)]
  return cache.get(key) ?? getOrAdd(cache, key, addFilters(decision, filters))
}

function portsKeyOf(end: Endpoint): string {
  if (end.type === 'address') return JSON.stringify(['address', end.http])
  const { ports, portsKnown, incomplete, unknown, targetPort, title } = end
  const named = ports.flatMap(({ name, port, protocol }) => (name === '' ? [] : [name, port, protocol]))
  return JSON.stringify([
    named,
    portsKnown,
    incomplete,
    end.http,
    (unknown || targetPort !== undefined) && [title, targetPort],
  ])
}
