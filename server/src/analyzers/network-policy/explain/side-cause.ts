/** Finds the rule, policy or special case that causes the verdict for one side and one port. */
import { allHold, anyHolds, type Condition, hasConditions, holdsAsWritten } from '../../contract/truth.ts'
import { type Reason, truthOfReason, verdictAtPort } from '../evaluate/decision.ts'
import { includesPort, type Port, reasonsAtPort } from '../evaluate/port-set.ts'
import { dependencyOnEngine, type SideDecision } from '../evaluate/side-decision.ts'
import type { PlacedRule, PolicyResult, SideResult } from './results.ts'

export function findRuleOfReason({ indexed, rule }: Reason, policies: readonly PolicyResult[]): PlacedRule | undefined {
  const policy = policies.find(policyResult => policyResult.indexed === indexed)
  const evaluation = policy?.rules.find(ruleResult => ruleResult.rule === rule)
  return policy && evaluation && { policy, evaluation }
}

const isRuling = ({ action, indexed }: Reason): boolean => action === 'Deny' || indexed.api === 'admin'

type Cause = Pick<SideResult, 'why' | 'conditions' | 'likely' | 'by' | 'ruling'>

/**
 * Determines what decides a port for egress or ingress, by precedence: a policy that is not evaluated, a special case
 * such as loopback, a deny or admin rule, then ordinary allow rules and isolation.
 */
export function findSideCause(decision: SideDecision, port: Port, policies: readonly PolicyResult[]): Cause {
  const { why, byPolicies, engine: unevaluatedPolicy, unknownConditions: unknownFacts } = decision
  if (unevaluatedPolicy) return { why: 'other-engine', conditions: unknownFacts, likely: 'allowed' }
  const filter = decision.filters?.find(({ ports }) => ports.some(range => includesPort(range, port)))
  if (filter) return { why: 'other-engine', conditions: dependencyOnEngine(filter), likely: 'allowed' }
  const policyVerdict = verdictAtPort(byPolicies, port)
  // The exemptions for the pod's node and hostNetwork are not the cause if a rule already decides the port.
  const isDecidedByRule =
    why === 'node-local'
      ? verdictAtPort(decision, port) === policyVerdict
      : why.startsWith('host-network') && verdictAtPort(decision, port) !== 'depends'
  if (why !== 'policies' && !isDecidedByRule) return { why, conditions: unknownFacts, likely: 'allowed' }
  const ruleCause = findRuling(decision, port, policies) ?? findAdditive(decision, port, policies)
  return { ...ruleCause, ...(policyVerdict === 'denied' && { conditions: unknownFacts }) }
}

/** Finds the deny rule or admin rule that decides, or may decide, about the port. */
function findRuling(decision: SideDecision, port: Port, policies: readonly PolicyResult[]): Cause | undefined {
  const verdict = verdictAtPort(decision, port)
  const dependsOnRules = verdict === 'depends' && verdictAtPort(decision.byPolicies, port) === 'depends'
  if (dependsOnRules) return findConditionalRuling(decision, port, policies)
  return findCertainRuling(decision, port, policies, verdict === 'allowed' ? 'allowed' : 'denied')
}

/** Finds a deny rule or admin rule that matches conditionally, preferably a rule that matches as written. */
function findConditionalRuling(
  { byPolicies }: SideDecision,
  port: Port,
  policies: readonly PolicyResult[],
): Cause | undefined {
  const allowReasons = reasonsAtPort(byPolicies.mayAllow, port).filter(isRuling)
  const denyReasons = reasonsAtPort(byPolicies.mayDeny, port).filter(isRuling)
  const conditionalReasons = [...denyReasons, ...allowReasons].filter(reason => hasConditions(truthOfReason(reason)))
  const decidingReason =
    conditionalReasons.find(reason => holdsAsWritten(truthOfReason(reason))) ?? conditionalReasons[0]
  if (!decidingReason) return undefined
  return {
    why: 'policies',
    conditions: truthOfReason(decidingReason) as readonly Condition[],
    likely: denyReasons.includes(decidingReason) ? 'denied' : 'allowed',
    ruling: findRuleOfReason(decidingReason, policies),
  }
}

/** Finds a deny rule or admin rule that matches unconditionally and leads to the verdict `likely`. */
function findCertainRuling(
  decision: SideDecision,
  port: Port,
  policies: readonly PolicyResult[],
  likely: 'allowed' | 'denied',
): Cause | undefined {
  // Unlike `byPolicies`, `decision` has the reasons per location of the peer, in which a rule for that location matches
  // unconditionally.
  const reasons = reasonsAtPort(likely === 'allowed' ? decision.mayAllow : decision.mayDeny, port)
  const decidingReason = reasons.find(
    reason => isRuling(reason) && reason.action !== 'Pass' && truthOfReason(reason) === true,
  )
  if (!decidingReason) return undefined
  // A Cilium deny rule is not the cause if isolation denies the port anyway.
  const isOtherwiseIsolated =
    decidingReason.indexed.api === 'cilium' && reasons.some(({ action }) => action === 'Isolate')
  if (isOtherwiseIsolated) return undefined
  return { why: 'policies', conditions: [], likely, ruling: findRuleOfReason(decidingReason, policies) }
}

function findAdditive(decision: SideDecision, port: Port, allPolicies: readonly PolicyResult[]): Cause {
  const policies = allPolicies.filter(({ indexed, isReached }) => isReached && indexed.tier === 'NetworkPolicy')
  const verdict = verdictAtPort(decision.byPolicies, port)
  if (verdict === 'depends') return { why: 'policies', ...findConditions(decision, port, policies) }
  // A policy that only may select the pod is no evidence that the pod is isolated.
  const hasSay = policies.some(
    ({ selects, isolates, allows }) => holdsAsWritten(selects) && (isolates || allows === true),
  )
  return { why: hasSay ? 'policies' : 'unmatched', conditions: [], likely: verdict }
}

/**
 * Chooses the likely verdict and its conditions for an uncertain port. Policies are additive, so the conditions of one
 * allowing rule suffice, unless the files as written deny the port.
 */
function findConditions(
  { byPolicies }: SideDecision,
  port: Port,
  policies: readonly PolicyResult[],
): Omit<Cause, 'why'> {
  const allowsByPolicy = policies.map(({ selects, allows }) => allHold([selects, allows]))
  const deniesByPolicy = policies.map(({ selects, allows, isolates }) => isolates && allows === false && selects)
  const allowCondition = anyHolds(allowsByPolicy)
  const denyCondition = anyHolds(deniesByPolicy)
  const isIsolated = reasonsAtPort(byPolicies.mayDeny, port).some(reason => truthOfReason(reason) === true)
  const prefersDenial = allowCondition === false || (holdsAsWritten(denyCondition) && !holdsAsWritten(allowCondition))
  if (!isIsolated && hasConditions(denyCondition) && prefersDenial)
    return { likely: 'denied', conditions: denyCondition, by: policies[deniesByPolicy.indexOf(denyCondition)] }
  const conditions = hasConditions(allowCondition) ? allowCondition : []
  return { likely: 'allowed', conditions, by: policies[allowsByPolicy.indexOf(allowCondition)] }
}
