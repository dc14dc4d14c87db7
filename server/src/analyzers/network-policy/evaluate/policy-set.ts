import { memoize, once } from '../../../base/memoize.ts'
import { all, FILLED_IN, holdsAsWritten, type Truth } from '../../truth.ts'
import { rulesForDirection } from '../model.ts'
import type { Endpoint } from './endpoint.ts'
import { matchPeers } from './peer.ts'
import { everyPort, type PortRange, type PortSet } from './port-set.ts'
import { portsOfRule } from './ports.ts'
import { directionOf, type SelectedPolicy, type TrafficSide } from './selection.ts'
import { decideByTiers, type PortDecision, type Reason, type Tier, type TierInput } from './tiers.ts'

/** What the policies on one side say about all ports. */
export interface PolicyDecision extends PortDecision {
  /** Those that isolate the pod, or may isolate it. */
  policies: readonly SelectedPolicy[]
  /** The allowed ports if the files are taken literally, and pods have only the labels that they show. */
  asWritten(): PortSet<Reason>
}

/** An endpoint with a small number that no other one has. Arrays are fast enough for millions of pairs; maps are not. */
export interface NumberedEndpoint {
  end: Endpoint
  number: number
  /** Equal for endpoints on which each port of a rule means the same. */
  portsKey: string
}

/** The policies that select some pods on one side. It returns the same object if the same rules match. */
export type PolicySet = (other: NumberedEndpoint, destination: NumberedEndpoint) => PolicyDecision

/** The rules of a policy that match an endpoint. `key` is equal for equal lists, and "" if there are none. */
interface Matches {
  key: string
  reasons: readonly Reason[]
}

const NO_MATCHES: Matches = { key: '', reasons: [] }

/** A policy for one side and one namespace. */
export type Matcher = (other: NumberedEndpoint) => Matches

export function createMatcher(selected: SelectedPolicy, side: TrafficSide, namespace: string): Matcher {
  const { policy, isTemplate } = selected.indexed
  const context = { namespace, isTemplate }
  const rules = rulesForDirection(policy, directionOf(side))
  const added: Reason[] = isTemplate && policy.open ? [{ ...selected, rule: undefined, matches: [FILLED_IN] }] : []
  const distinct = new Map<string, Matches>()
  return cacheByEndpoint(({ end }) => {
    let reasons: Reason[] | undefined
    for (const rule of rules) {
      const matches = matchPeers(rule, end, context)
      if (matches === false) continue
      reasons ??= []
      reasons.push({ ...selected, rule, matches })
    }
    if (!reasons && added.length === 0) return NO_MATCHES
    reasons = [...(reasons ?? []), ...added]
    const key = reasons.map(({ rule, matches }) => `${rule?.index}${keyOf(matches)}`).join()
    return getOrAdd(distinct, key, { key: `${distinct.size}`, reasons })
  })
}

export interface TierPolicies {
  tier: Tier
  policies: readonly SelectedPolicy[]
  /** One for each policy. */
  matchers: readonly Matcher[]
}

export function createPolicySet(tiers: readonly TierPolicies[]): PolicySet {
  const policies = tiers.flatMap(one => one.policies)
  const allMatchers = tiers.flatMap(({ matchers }) => matchers)
  const distinct = new Map<string, (destination: NumberedEndpoint) => PolicyDecision>()
  const decisionsFor = cacheByEndpoint(other => {
    let key = ''
    allMatchers.forEach((matcher, i) => {
      const found = matcher(other)
      if (found !== NO_MATCHES) key += `${i}:${found.key} `
    })
    return distinct.get(key) ?? getOrAdd(distinct, key, createDecisions(tiers, policies, other))
  })
  return (other, destination) => decisionsFor(other)(destination)
}

/** The decisions for all endpoints that match the same rules as `other`. They differ only in the ports of the destination. */
function createDecisions(tiers: readonly TierPolicies[], policies: readonly SelectedPolicy[], other: NumberedEndpoint) {
  const reasons = tiers.map(({ matchers }) => matchers.flatMap(matcher => matcher(other).reasons))
  const hasNames = reasons.flat().some(({ rule }) => rule?.ports.some(({ port }) => typeof port === 'string'))
  const known = new Map<string, PolicyDecision>()
  return ({ end, portsKey }: NumberedEndpoint): PolicyDecision => {
    const key = hasNames || (end.type === 'pod' && end.targetPort !== undefined) ? portsKey : ''
    const found = known.get(key)
    if (found) return found
    const inputs = tiers.map((one, i) => ({
      ...one,
      matched: reasons[i]?.flatMap(reason => portsFor(reason, end)) ?? [],
    }))
    const { mayAllow, mayDeny } = decideByTiers(inputs)
    const asWritten = once(() => (inputs.every(isCertain) ? mayAllow : decideByTiers(inputs.map(literally)).mayAllow))
    return getOrAdd(known, key, { policies, mayAllow, mayDeny, asWritten })
  }
}

function portsFor(reason: Reason, destination: Endpoint): readonly PortRange<Reason>[] {
  if (!reason.rule) return everyPort(reason)
  return portsOfRule(reason.rule, destination, reason.indexed.isTemplate).map(range => {
    const when = all(range.reasons)
    return { ...range, reasons: [when === true ? reason : { ...reason, matches: all([reason.matches, when]) }] }
  })
}

const isCertain = ({ policies, matched }: TierInput): boolean =>
  policies.every(({ selects }) => selects === true) &&
  matched.every(({ reasons }) => reasons.every(({ matches }) => matches === true))

/** Without what is false as written, and without the conditions of the rest. */
function literally({ tier, policies, matched }: TierInput): TierInput {
  const certain = memoize((reason: Reason): Reason => ({ ...reason, selects: true, matches: true }))
  return {
    tier,
    policies: policies.flatMap(({ indexed, selects }) => (holdsAsWritten(selects) ? [{ indexed, selects: true }] : [])),
    matched: matched
      .filter(({ reasons }) => reasons.every(({ selects, matches }) => holdsAsWritten(all([selects, matches]))))
      .map(range => ({ ...range, reasons: range.reasons.map(certain) })),
  }
}

/** Equal for truths that no answer can tell apart. */
export const keyOf = (truth: Truth): string =>
  typeof truth === 'boolean'
    ? ''
    : JSON.stringify(truth.map(({ on, holds, isAsWritten }) => [on, holds(), isAsWritten]))

export function getOrAdd<Key, Value>(map: Map<Key, Value>, key: Key, value: Value): Value {
  if (!map.has(key)) map.set(key, value)
  return map.get(key) ?? value
}

function cacheByEndpoint<T extends object>(work: (other: NumberedEndpoint) => T): (other: NumberedEndpoint) => T {
  const known: T[] = []
  return other => {
    const found = known[other.number] ?? work(other)
    known[other.number] = found
    return found
  }
}
