import type { Connection } from '../../../api/request.ts'
import { allHold, anyHolds, holdsAsWritten } from '../../contract/truth.ts'
import type { EvaluationContext } from '../analysis/pod-policies.ts'
import { type Reason, truthOfReason, verdictAtPort } from '../evaluate/decision.ts'
import type { Endpoint } from '../evaluate/endpoint.ts'
import { peerAsSeenFrom } from '../evaluate/locations.ts'
import { matchPeers, type PeerContext } from '../evaluate/peer.ts'
import { type IndexedPolicy, priorityOfPolicy } from '../evaluate/policies.ts'
import { reasonsAtPort } from '../evaluate/port-set.ts'
import { portsOfRule } from '../evaluate/ports.ts'
import {
  appliesToDirection,
  createPeerContext,
  directionOfSide,
  matchPolicySelector,
  type SelectedPolicy,
  type TrafficSide,
  withCauseOf,
} from '../evaluate/selection.ts'
import type { SideDecision } from '../evaluate/side-decision.ts'
import { type NetworkPolicyRule, rulesForDirection, TIERS } from '../model/model.ts'
import { explainPeerMatch } from './peer-result.ts'
import { explainPortMatch } from './port-result.ts'
import type { NetworkPolicyRuleResult, PolicyResult, SideResult } from './results.ts'
import { findRuleOfReason, findSideCause } from './side-cause.ts'

/** A connection whose ends are known. */
export interface ResolvedConnection {
  connection: Required<Connection>
  from: Endpoint
  to: Endpoint
  /** The port of the destination's container, also behind the mesh's tunnel. Undefined if a Service's targetPort is unknown. */
  podPort?: number | undefined
}

/** Expands the evaluator's decision for the requested port into a result for each policy, rule, peer and port. */
export function explainSideDecision(
  side: TrafficSide,
  decision: SideDecision,
  resolvedRequest: ResolvedConnection,
  context: EvaluationContext,
): SideResult {
  const { index } = context
  const [selectedEnd, oppositeEnd] =
    side === 'egress' ? [resolvedRequest.from, resolvedRequest.to] : [resolvedRequest.to, resolvedRequest.from]
  const peer =
    index.isCilium && selectedEnd.type === 'pod' ? peerAsSeenFrom(selectedEnd, oppositeEnd, side) : oppositeEnd
  const { mayAllow, mayDeny } = decision.byPolicies
  const reasons = [...new Set(reasonsAtPort([...mayAllow, ...mayDeny], resolvedRequest.connection))]
  const policies = decision.byPolicies.policies.map(selectedPolicy => {
    const peerContext = createPeerContext(selectedPolicy, selectedEnd.type === 'pod' ? selectedEnd.namespace : '')
    const rules = rulesForDirection(selectedPolicy.indexed.policy, directionOfSide(side))
    const ruleResults = rules.map(rule => describeRule(rule, peer, resolvedRequest, peerContext))
    return describePolicy(selectedPolicy, ruleResults, reasons)
  })
  const namespacePolicies = selectedEnd.type === 'pod' ? index.applicableIn(selectedEnd.namespace) : []
  const isRejected = ({ policy }: IndexedPolicy) => policy.extension?.rejection !== undefined
  const listNonSelectingPolicies = () => {
    const selectingPolicies = new Set(policies.map(({ indexed }) => indexed))
    const affectsDirection = (indexed: IndexedPolicy) =>
      !isRejected(indexed) && holdsAsWritten(appliesToDirection(indexed, directionOfSide(side)))
    return namespacePolicies.filter(indexed => !selectingPolicies.has(indexed) && affectsDirection(indexed))
  }
  const wouldAllow = (indexed: IndexedPolicy) => {
    const peerContext = createPeerContext({ indexed, selects: true, isolates: true }, indexed.namespace)
    return rulesForDirection(indexed.policy, directionOfSide(side)).some(
      rule => !rule.action && describeRule(rule, peer, resolvedRequest, peerContext).matches === true,
    )
  }
  return {
    side,
    selectedEnd,
    otherEnd: peer,
    port: resolvedRequest.connection,
    context,
    policies,
    others: listNonSelectingPolicies,
    wouldAllow,
    verdict: verdictAtPort(decision, resolvedRequest.connection),
    rejected: namespacePolicies.filter(
      indexed =>
        isRejected(indexed) && selectedEnd.type === 'pod' && matchPolicySelector(indexed, selectedEnd) !== false,
    ),
    passes: reasons.flatMap(reason =>
      reason.action === 'Pass' && truthOfReason(reason) === true ? (findRuleOfReason(reason, policies) ?? []) : [],
    ),
    ...findSideCause(decision, resolvedRequest.connection, policies),
  }
}

/**
 * Builds a policy's result, and marks the policy and its rules as reached or not. `reasons` are for the requested port,
 * and omit the rules that a certain earlier match shadows.
 */
function describePolicy(
  selectedPolicy: SelectedPolicy,
  rules: readonly Omit<NetworkPolicyRuleResult, 'isReached'>[],
  reasons: readonly Reason[],
): PolicyResult {
  const { indexed } = selectedPolicy
  const policyReasons = reasons.filter(reason => reason.indexed === indexed)
  const isReached =
    policyReasons.length > 0 || !reasons.some(reason => truthOfReason(reason) === true && isBefore(reason, indexed))
  // Only admin policies stop at the first matching rule. -1 means that no rule shadows the later rules.
  const decidingRuleIndex = indexed.api === 'admin' ? rules.findIndex(({ matches }) => matches === true) : -1
  return {
    ...selectedPolicy,
    isReached,
    allows: anyHolds(policyReasons.flatMap(({ action, matches }) => (action === 'Accept' ? [matches] : []))),
    rules: rules.map((rule, i) => ({
      ...rule,
      matches: withCauseOf(indexed, rule.matches),
      isReached: isReached && (decidingRuleIndex < 0 || i <= decidingRuleIndex),
    })),
  }
}

function isBefore({ indexed: reasonPolicy, action }: Reason, otherPolicy: IndexedPolicy): boolean {
  if (reasonPolicy.tier === otherPolicy.tier) return priorityOfPolicy(reasonPolicy) < priorityOfPolicy(otherPolicy)
  return action !== 'Pass' && TIERS.indexOf(reasonPolicy.tier) < TIERS.indexOf(otherPolicy.tier)
}

function describeRule(
  rule: NetworkPolicyRule,
  peerEndpoint: Endpoint,
  { connection, to }: ResolvedConnection,
  context: PeerContext,
): Omit<NetworkPolicyRuleResult, 'isReached'> {
  const peerMatches = matchPeers(rule, peerEndpoint, context)
  const portMatches = anyHolds(reasonsAtPort(portsOfRule(rule, to, context.isTemplate), connection))
  return {
    rule,
    peers: rule.peers.map(peer => explainPeerMatch(peer, peerEndpoint, context)),
    ports: rule.ports.map(port => explainPortMatch(port, connection, to, context.isTemplate)),
    peerMatches,
    portMatches,
    matches: allHold([peerMatches, portMatches]),
  }
}
