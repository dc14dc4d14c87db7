/**
 * Resolves matching rules by precedence: the Admin tier, then NetworkPolicies and Cilium policies, then the Baseline
 * tier.
 */

import { memoize } from '../../../base/memoize.ts'
import { API_VERSIONS } from '../../../cluster/network-policy-kinds.ts'
import { allHold, type Condition, holdsOnlyIf } from '../../contract/truth.ts'
import { adminKindOf } from '../model/admin/schema.ts'
import { type Action, TIERS, type Tier } from '../model/model.ts'
import { combineCases, type PortDecision, type Reason, uncertainPorts } from './decision.ts'
import { type IndexedPolicy, priorityOfPolicy } from './policies.ts'
import {
  EVERY_PORT,
  everyPort,
  intersectPorts,
  type PortRange,
  type PortSet,
  subtractPorts,
  unionOfPorts,
} from './port-set.ts'
import type { SelectedPolicy } from './selection.ts'

/** The ports of a rule that matches the other endpoint. It has one reason. */
type Match = PortRange<Reason>

/** The policies on one side of a connection, and their matches. Both are in the order in which they decide. */
export interface TierInput {
  policies: readonly SelectedPolicy[]
  matched: readonly Match[]
}

export interface TieredDecision extends PortDecision {
  /** The ports that the Admin tier may pass on to later tiers. */
  delegated: PortSet<unknown>
}

/** A tier allows some ports, denies some, and passes the others on to the next one. */
type TierDecision = PortDecision & { mayPass: PortSet<Reason> }

const every = (test: (reason: Reason) => boolean) => (match: Match) => match.reasons.every(test)
const isMatching = every(({ matches }) => matches === true)
const isCertain = every(({ selects, matches }) => selects === true && matches === true)
const hasAction = (wanted: Action) => every(({ action }) => action === wanted)
const policyOf = ({ reasons }: Match) => reasons[0]?.indexed as IndexedPolicy

const without = <T>(ports: PortSet<T>, matches: readonly Match[]): PortSet<T> =>
  matches.length === 0 ? ports : subtractPorts(ports, unionOfPorts(matches))

const isolatedBy = (policy: SelectedPolicy, decided: readonly Match[]): PortSet<Reason> =>
  without(everyPort<Reason>({ ...policy, rule: undefined, action: 'Isolate', matches: true }), decided)

/**
 * Decides the NetworkPolicy tier, whose rules are unordered: deny wins over allow. An unmatched port is denied if the
 * pod is isolated, and otherwise passed on.
 */
function decideInAnyOrder({ policies, matched }: TierInput): TierDecision {
  const certainMatches = matched.filter(isCertain)
  const denyMatches = matched.filter(hasAction('Deny'))
  const mayAllow = without(unionOfPorts(matched.filter(hasAction('Accept'))), denyMatches.filter(isCertain))
  const isolatingPolicy = policies.find(({ selects, isolates }) => isolates && selects === true)
  if (isolatingPolicy)
    return {
      mayAllow,
      mayDeny: unionOfPorts([...denyMatches, ...isolatedBy(isolatingPolicy, certainMatches)]),
      mayPass: [],
    }
  // No isolating policy certainly selects the pod, so consider each as the only one that does.
  const matchesByPolicy = Map.groupBy(matched.filter(isMatching), policyOf)
  const isolatedPorts = policies.flatMap(selectedPolicy =>
    selectedPolicy.isolates
      ? isolatedBy(selectedPolicy, [...certainMatches, ...(matchesByPolicy.get(selectedPolicy.indexed) ?? [])])
      : [],
  )
  return {
    mayAllow,
    mayDeny: unionOfPorts([...denyMatches, ...isolatedPorts]),
    mayPass: without(EVERY_PORT, certainMatches),
  }
}

/**
 * Decides the Admin or Baseline tier, where the first matching rule wins. Policies with the same priority can apply in
 * any order.
 */
function decideInOrder({ matched }: TierInput): TierDecision {
  const decidingMatches: Match[] = []
  let undecidedPorts = EVERY_PORT
  for (const samePriorityMatches of Map.groupBy(matched, match => priorityOfPolicy(policyOf(match))).values()) {
    const earliestMatches = [...Map.groupBy(samePriorityMatches, policyOf).values()].flatMap(policyMatches =>
      firstMatches(policyMatches, undecidedPorts),
    )
    decidingMatches.push(...earliestMatches.flatMap(match => withTies(match, earliestMatches)))
    undecidedPorts = without(undecidedPorts, earliestMatches.filter(isCertain))
  }
  const portsWithAction = (action: Action) => decidingMatches.filter(hasAction(action))
  return {
    mayAllow: unionOfPorts(portsWithAction('Accept')),
    mayDeny: unionOfPorts(portsWithAction('Deny')),
    mayPass: unionOfPorts([...portsWithAction('Pass'), ...undecidedPorts]),
  }
}

/** The matches of one policy, each without the ports that an earlier one takes. */
function firstMatches(matches: readonly Match[], ports: PortSet<never>): Match[] {
  let open = ports
  return matches.flatMap(match => {
    const matchedPorts = intersectPorts(open, [match])
    if (isMatching(match)) open = without(open, [match])
    return matchedPorts
  })
}

export const formatPolicyOrder = (indexed: IndexedPolicy): string =>
  `the order of the policies with priority ${priorityOfPolicy(indexed)} in the ${indexed.tier} tier`

/**
 * Makes a match conditional on the policy order for the ports where another policy of the same priority has a different
 * action.
 */
function withTies(match: Match, level: readonly Match[]): PortSet<Reason> {
  const matchPolicy = policyOf(match)
  const alternatives = level.filter(
    otherMatch => policyOf(otherMatch) !== matchPolicy && otherMatch.reasons[0]?.action !== match.reasons[0]?.action,
  )
  return withCondition([match], unionOfPorts(alternatives), () =>
    holdsOnlyIf(formatPolicyOrder(matchPolicy), `the network plugin applies ${matchPolicy.title} first`, true),
  )
}

/** Makes the matches of admin policies conditional for `affectedPorts`. The set of ports is unchanged. */
function withCondition(
  ports: PortSet<Reason>,
  affectedPorts: PortSet<unknown>,
  conditionOf: (policy: IndexedPolicy) => readonly Condition[],
): PortSet<Reason> {
  const addCondition = memoize((reason: Reason) =>
    reason.indexed.api === 'admin'
      ? { ...reason, matches: allHold([reason.matches, conditionOf(reason.indexed)]) }
      : reason,
  )
  const unaffectedPorts = subtractPorts(ports, affectedPorts)
  return unionOfPorts([
    ...unaffectedPorts,
    ...subtractPorts(ports, unaffectedPorts).map(range => ({ ...range, reasons: range.reasons.map(addCondition) })),
  ])
}

const DECIDE: Readonly<Record<Tier, (input: TierInput) => TierDecision>> = {
  Admin: decideInOrder,
  NetworkPolicy: decideInAnyOrder,
  Baseline: decideInOrder,
}

const filterTierInput = ({ policies, matched }: TierInput, test: (policy: IndexedPolicy) => boolean): TierInput => ({
  policies: policies.filter(({ indexed }) => test(indexed)),
  matched: matched.filter(match => test(policyOf(match))),
})

/**
 * Evaluates the tiers in order, each on the ports that earlier tiers passed on. Ports that no tier decides are allowed.
 */
function decideByTiers(input: TierInput): TieredDecision {
  // Most pods have only NetworkPolicies.
  if (input.policies.every(({ indexed }) => indexed.tier === 'NetworkPolicy')) {
    const { mayAllow, mayDeny, mayPass } = decideInAnyOrder(input)
    return {
      mayAllow: mayPass.length > 0 ? unionOfPorts([...mayAllow, ...mayPass]) : mayAllow,
      mayDeny,
      delegated: EVERY_PORT,
    }
  }
  const tierDecisions: PortDecision[] = []
  let passedPorts: PortSet<Reason> = EVERY_PORT
  let delegated = passedPorts
  for (const tier of TIERS) {
    const tierInput = filterTierInput(input, policy => policy.tier === tier)
    if (tierInput.policies.length === 0) continue
    const { mayAllow, mayDeny, mayPass } = DECIDE[tier](tierInput)
    tierDecisions.push({
      mayAllow: intersectPorts(passedPorts, mayAllow),
      mayDeny: intersectPorts(passedPorts, mayDeny),
    })
    passedPorts = intersectPorts(passedPorts, mayPass)
    if (tier === 'Admin') delegated = passedPorts
  }
  return { ...combineCases([...tierDecisions, { mayAllow: passedPorts, mayDeny: [] }]), delegated }
}

/**
 * Returns a canonical apiVersion for an admin policy's kind, because kube-apiserver converts between the versions of
 * one kind.
 */
const versionOf = ({ api, object }: IndexedPolicy) =>
  api === 'admin' ? API_VERSIONS[adminKindOf(object)][0] : undefined

/**
 * Decides all ports for one side. The API does not define how ClusterNetworkPolicy interacts with the two older kinds,
 * so each version is evaluated separately, and the results are merged.
 */
export function decideTieredPolicies(input: TierInput): TieredDecision {
  const versions = new Set(input.policies.flatMap(({ indexed }) => versionOf(indexed) ?? []))
  if (versions.size < 2) return decideByTiers(input)
  const versionDecisions = Array.from(versions, version =>
    decideByTiers(filterTierInput(input, indexed => (versionOf(indexed) ?? version) === version)),
  )
  const mergedDecision = combineCases(versionDecisions)
  const addVersionCondition = (ports: PortSet<Reason>) =>
    withCondition(ports, uncertainPorts(mergedDecision), ({ object }) =>
      holdsOnlyIf('the API version that the network plugin implements', `the plugin implements ${object.kind}`, true),
    )
  const delegated = unionOfPorts(versionDecisions.flatMap(decision => decision.delegated))
  return {
    mayAllow: addVersionCondition(mergedDecision.mayAllow),
    mayDeny: addVersionCondition(mergedDecision.mayDeny),
    delegated,
  }
}
