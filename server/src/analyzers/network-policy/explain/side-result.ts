import type { Connection } from '../../../api/request.ts'
import { groupBy } from '../../../base/group-by.ts'
import { all, any, hasConditions, holdsAsWritten } from '../../truth.ts'
import type { Endpoint } from '../evaluate/endpoint.ts'
import type { SideDecision } from '../evaluate/evaluator.ts'
import { matchPeers, type PeerContext } from '../evaluate/peer.ts'
import type { PolicyIndex } from '../evaluate/policies.ts'
import { type Port, reasonsAt } from '../evaluate/port-set.ts'
import { portsOfRule } from '../evaluate/ports.ts'
import { directionOf, type TrafficSide } from '../evaluate/selection.ts'
import { truthOf, verdictAt } from '../evaluate/tiers.ts'
import { type NetworkPolicyRule, rulesForDirection } from '../model.ts'
import { describePeer } from './peer-result.ts'
import { describePort } from './port-result.ts'
import type { NetworkPolicyRuleResult, PolicyResult, SideResult } from './results.ts'

/** A connection whose ends are known. */
export interface ResolvedConnection {
  connection: Required<Connection>
  from: Endpoint
  to: Endpoint
}

/** The requested port of the evaluator's decision, with the result of each part of the policies. */
export function describeSide(
  side: TrafficSide,
  decision: SideDecision,
  asking: ResolvedConnection,
  index: PolicyIndex,
): SideResult {
  const [subject, other] = side === 'egress' ? [asking.from, asking.to] : [asking.to, asking.from]
  const namespace = subject.type === 'pod' ? subject.namespace : undefined
  const allowing = groupBy(reasonsAt(decision.byPolicies.mayAllow, asking.connection), ({ indexed }) => indexed)
  const policies = decision.byPolicies.policies.map(({ indexed, selects }): PolicyResult => {
    const context = { namespace: namespace ?? '', isTemplate: indexed.isTemplate }
    const rules = rulesForDirection(indexed.policy, directionOf(side))
    const allows = any(allowing.get(indexed)?.map(({ matches }) => matches) ?? [])
    return { indexed, selects, allows, rules: rules.map(rule => describeRule(rule, other, asking, context)) }
  })
  const others = () => {
    const selecting = new Set(policies.map(({ indexed }) => indexed))
    const isolating = namespace === undefined ? [] : index.isolating(namespace, directionOf(side))
    return isolating.filter(indexed => !selecting.has(indexed))
  }
  const verdict = verdictAt(decision, asking.connection)
  const { protocol } = asking.connection
  return {
    side,
    subject,
    other,
    protocol,
    policies,
    others,
    verdict,
    ...findCause(decision, asking.connection, policies),
  }
}

type Cause = Pick<SideResult, 'why' | 'conditions' | 'likely' | 'by'>

function findCause(decision: SideDecision, port: Port, policies: readonly PolicyResult[]): Cause {
  const { why, byPolicies, engine, gaps } = decision
  const verdict = verdictAt(byPolicies, port)
  const byRules = verdict === 'depends' ? findConditions(decision, port, policies) : { conditions: [], likely: verdict }
  if (engine) return { ...byRules, why: 'other-engine', conditions: gaps }
  if (why !== 'policies' && !(why === 'node-local' && verdict === 'allowed'))
    return { why, conditions: gaps, likely: 'allowed' }
  return { ...byRules, why: 'policies', ...(verdict === 'denied' && { conditions: gaps }) }
}

/** Policies are additive, so the conditions of a rule that may allow the port are enough, unless the files as written deny it. */
function findConditions(
  { byPolicies }: SideDecision,
  port: Port,
  policies: readonly PolicyResult[],
): Omit<Cause, 'why'> {
  const allowing = policies.map(({ selects, allows }) => all([selects, allows]))
  const denying = policies.map(({ selects, allows }) => allows === false && selects)
  const [isAllowed, isDenied] = [any(allowing), any(denying)]
  const isIsolated = reasonsAt(byPolicies.mayDeny, port).some(reason => truthOf(reason) === true)
  const prefersDenial = isAllowed === false || (holdsAsWritten(isDenied) && !holdsAsWritten(isAllowed))
  if (!isIsolated && hasConditions(isDenied) && prefersDenial)
    return { likely: 'denied', conditions: isDenied, by: policies[denying.indexOf(isDenied)] }
  const conditions = hasConditions(isAllowed) ? isAllowed : []
  return { likely: 'allowed', conditions, by: policies[allowing.indexOf(isAllowed)] }
}

function describeRule(
  rule: NetworkPolicyRule,
  other: Endpoint,
  { connection, to }: ResolvedConnection,
  context: PeerContext,
): NetworkPolicyRuleResult {
  const peerMatches = matchPeers(rule, other, context)
  const portMatches = any(reasonsAt(portsOfRule(rule, to, context.isTemplate), connection))
  return {
    rule,
    peers: rule.peers.map(peer => describePeer(peer, other, context)),
    ports: rule.ports.map(port => describePort(port, connection, to, context.isTemplate)),
    peerMatches,
    portMatches,
    matches: all([peerMatches, portMatches]),
  }
}
