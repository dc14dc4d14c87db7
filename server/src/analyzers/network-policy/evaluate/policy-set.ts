import { memoize, once } from '../../../base/memoize.ts'
import { isOnlyEncrypted } from '../../../objects/object.ts'
import { allHold, FILLED_IN, holdsAsWritten, type Truth } from '../../contract/truth.ts'
import { type Action, actionOfRule, rulesForDirection } from '../model/model.ts'
import type { Reason } from './decision.ts'
import type { Endpoint } from './endpoint.ts'
import { matchPeers } from './peer.ts'
import { everyPort, type PortRange, type PortSet } from './port-set.ts'
import { portsOfRule } from './ports.ts'
import { createPeerContext, directionOfSide, type SelectedPolicy, type TrafficSide, withCauseOf } from './selection.ts'
import { decideTieredPolicies, type TieredDecision, type TierInput } from './tiers.ts'

/** The decision of one side's policies for all ports. */
export interface PolicyDecision extends TieredDecision {
  /** The policies that select the pod for this side, or may select it. */
  policies: readonly SelectedPolicy[]
  /** The allowed ports if the files are taken literally, and pods have only the labels that they show. */
  asWritten(): PortSet<Reason>
}

/**
 * An endpoint with a unique index for array-based caches. Arrays are fast enough for millions of pairs; maps are not.
 */
export interface NumberedEndpoint {
  end: Endpoint
  number: number
  /** A cache key that is equal for destinations on which every rule port resolves to the same numbers. */
  portsKey: string
}

/** Evaluates the policies that select a pod on one side. Returns the same cached object if the same rules match. */
export type PolicySet = (peer: NumberedEndpoint, destination: NumberedEndpoint) => PolicyDecision

/** The rules of a policy that match an endpoint. `key` is equal for equal lists, and "" if there are none. */
interface Matches {
  key: string
  reasons: readonly Reason[]
}

const NO_MATCHES: Matches = { key: '', reasons: [] }

/** Returns the rules of one policy that match a peer, for a fixed side and namespace. */
export type Matcher = (peer: NumberedEndpoint) => Matches

/**
 * Returns a cached function that lists the policy's rules whose peers match an endpoint, ignoring ports. Endpoints that
 * match the same rules get the same result object.
 */
export function createPolicyMatcher(selectedPolicy: SelectedPolicy, side: TrafficSide, namespace: string): Matcher {
  const { policy } = selectedPolicy.indexed
  const context = createPeerContext(selectedPolicy, namespace)
  const rules = rulesForDirection(policy, directionOfSide(side))
  const actions = listTemplatedActions(selectedPolicy)
  const templatedReasons = actions.map(
    (action): Reason => ({ ...selectedPolicy, rule: undefined, action, matches: [FILLED_IN] }),
  )
  const internedMatches = new Map<string, Matches>()
  return cacheByEndpoint(({ end }) => {
    let reasons: Reason[] | undefined
    for (const rule of rules) {
      const matches = withCauseOf(selectedPolicy.indexed, matchPeers(rule, end, context))
      if (matches === false) continue
      reasons ??= []
      reasons.push({ ...selectedPolicy, rule, action: actionOfRule(rule), matches })
    }
    if (!reasons && templatedReasons.length === 0) return NO_MATCHES
    // A rule that a template adds could come first, which only matters if the rules are ordered.
    reasons = policy.extension ? [...templatedReasons, ...(reasons ?? [])] : [...(reasons ?? []), ...templatedReasons]
    const key = reasons.map(({ rule, matches }) => `${rule && rules.indexOf(rule)}${keyOfTruth(matches)}`).join()
    return getOrAdd(internedMatches, key, { key: `${internedMatches.size}`, reasons })
  })
}

/** Lists the actions of the rules that a template may add to the policy. */
function listTemplatedActions({ indexed: { policy, isTemplate, object } }: SelectedPolicy): Action[] {
  if (!isTemplate || !policy.open || isOnlyEncrypted(object)) return []
  return policy.extension ? ['Accept', 'Deny'] : ['Accept']
}

/** Combines the matchers, one per policy, into a `PolicySet` that caches decisions by the set of matching rules. */
export function createPolicySet(policies: readonly SelectedPolicy[], matchers: readonly Matcher[]): PolicySet {
  const decidersByMatches = new Map<string, (destination: NumberedEndpoint) => PolicyDecision>()
  const decisionsFor = cacheByEndpoint(peer => {
    let key = ''
    matchers.forEach((matcher, i) => {
      const matches = matcher(peer)
      if (matches !== NO_MATCHES) key += `${i}:${matches.key} `
    })
    return decidersByMatches.get(key) ?? getOrAdd(decidersByMatches, key, createDecisions(policies, matchers, peer))
  })
  return (peer, destination) => decisionsFor(peer)(destination)
}

/**
 * Returns the decision function for all peers that match the same rules as `peer`. The decision then only depends on
 * the destination's named ports and targetPort.
 */
function createDecisions(policies: readonly SelectedPolicy[], matchers: readonly Matcher[], peer: NumberedEndpoint) {
  const reasons = matchers.flatMap(matcher => matcher(peer).reasons)
  const hasNamedPorts = reasons.some(({ rule }) => rule?.ports.some(({ port }) => typeof port === 'string'))
  const decisionCache = new Map<string, PolicyDecision>()
  return ({ end, portsKey }: NumberedEndpoint): PolicyDecision => {
    const key = hasNamedPorts || end.http || (end.type === 'pod' && end.targetPort !== undefined) ? portsKey : ''
    const cachedDecision = decisionCache.get(key)
    if (cachedDecision) return cachedDecision
    const input = { policies, matched: reasons.flatMap(reason => portsFor(reason, end)) }
    const { mayAllow, mayDeny, delegated } = decideTieredPolicies(input)
    const asWritten = once(() => (isCertain(input) ? mayAllow : decideTieredPolicies(resolveAsWritten(input)).mayAllow))
    return getOrAdd(decisionCache, key, { policies, mayAllow, mayDeny, delegated, asWritten })
  }
}

function portsFor(reason: Reason, destination: Endpoint): readonly PortRange<Reason>[] {
  if (!reason.rule) return everyPort(reason)
  return portsOfRule(reason.rule, destination, reason.indexed.isTemplate).map(range => {
    const when = withCauseOf(reason.indexed, allHold(range.reasons))
    return { ...range, reasons: [when === true ? reason : { ...reason, matches: allHold([reason.matches, when]) }] }
  })
}

const isCertain = ({ policies, matched }: TierInput): boolean =>
  policies.every(({ selects }) => selects === true) &&
  matched.every(({ reasons }) => reasons.every(({ matches }) => matches === true))

/**
 * Resolves all conditions by taking the files literally: drops the policies and matches that are false as written, and
 * makes the rest certain.
 */
function resolveAsWritten({ policies, matched }: TierInput): TierInput {
  const certain = memoize((reason: Reason): Reason => ({ ...reason, selects: true, matches: true }))
  return {
    policies: policies.flatMap(selected => (holdsAsWritten(selected.selects) ? [{ ...selected, selects: true }] : [])),
    matched: matched
      .filter(({ reasons }) => reasons.every(({ selects, matches }) => holdsAsWritten(allHold([selects, matches]))))
      .map(range => ({ ...range, reasons: range.reasons.map(certain) })),
  }
}

/** Serializes the conditions of a `Truth` as a cache key. Both booleans give "". */
export const keyOfTruth = (truth: Truth): string =>
  typeof truth === 'boolean'
    ? ''
    : JSON.stringify(truth.map(({ on, holds, isAsWritten }) => [on, holds(), isAsWritten]))

export function getOrAdd<Key, Value>(map: Map<Key, Value>, key: Key, value: Value): Value {
  if (!map.has(key)) map.set(key, value)
  return map.get(key) ?? value
}

function cacheByEndpoint<T extends object>(work: (endpoint: NumberedEndpoint) => T): (endpoint: NumberedEndpoint) => T {
  const known: T[] = []
  return endpoint => {
    const result = known[endpoint.number] ?? work(endpoint)
    known[endpoint.number] = result
    return result
  }
}
