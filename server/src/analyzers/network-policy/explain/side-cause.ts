/** Finds the rule, policy or special case that causes the verdict for one side and one port. */
import { allHold, anyHolds, type Condition, hasConditions, holdsAsWritten } from '../../truth.ts'
import { type Reason, truthOfReason, verdictAtPort } from '../evaluate/decision.ts'
import { type Port, reasonsAtPort } from '../evaluate/port-set.ts'
import type { SideDecision } from '../evaluate/side-decision.ts'
import type { PlacedRule, PolicyResult, SideResult } from './results.ts'

export function findRuleOfReason({ indexed, rule }: Reason, policies: readonly PolicyResult[]): PlacedRule | undefined {
  const policy = policies.find(policyResult => policyResult.indexed === indexed)
  const evaluation = policy?.rules.find(ruleResult => ruleResult.rule === rule)
  return policy && evaluation && { policy, evaluation }
}

const isRuling = ({ action, indexed }: Reason): boolean => action === 'Deny' || indexed.api === 'admin'

type Cause = Pick<SideResult, 'why' | 'conditions' | 'likely' | 'by' | 'ruling'>

export function findSideCause(decision: SideDecision, port: Port, policies: readonly PolicyResult[]): Cause {
  const { why, byPolicies, engine, gaps } = decision
  if (engine) return { why: 'other-engine', conditions: gaps, likely: 'allowed' }
  const verdict = verdictAtPort(byPolicies, port)
  // The exemptions for the pod's node and hostNetwork are not the cause if a rule already decides the port.
  const isDecided =
    why === 'node-local'
      ? verdictAtPort(decision, port) === verdict
      : why.startsWith('host-network') && verdictAtPort(decision, port) !== 'depends'
  if (why !== 'policies' && !isDecided) return { why, conditions: gaps, likely: 'allowed' }
  const byRules = findRuling(decision, port, policies) ?? findAdditive(decision, port, policies)
  return { ...byRules, ...(verdict === 'denied' && { conditions: gaps }) }
}

/**
 * Finds the deciding deny rule or admin rule. For the verdict "depends", it returns such a rule that matches
 * conditionally, preferably one that matches as written.
 */
function findRuling(decision: SideDecision, port: Port, policies: readonly PolicyResult[]): Cause | undefined {
  const { mayAllow, mayDeny } = decision.byPolicies
  const [allowing = [], denying = []] = [mayAllow, mayDeny].map(ports => reasonsAtPort(ports, port).filter(isRuling))
  const verdict = verdictAtPort(decision, port)
  if (verdict === 'depends' && verdictAtPort(decision.byPolicies, port) === 'depends') {
    const open = [...denying, ...allowing].filter(candidateReason => hasConditions(truthOfReason(candidateReason)))
    const reason = open.find(candidateReason => holdsAsWritten(truthOfReason(candidateReason))) ?? open[0]
    if (!reason) return undefined
    const likely = denying.includes(reason) ? 'denied' : 'allowed'
    return {
      why: 'policies',
      conditions: truthOfReason(reason) as readonly Condition[],
      likely,
      ruling: findRuleOfReason(reason, policies),
    }
  }
  const likely = verdict === 'allowed' ? verdict : 'denied'
  // Unlike `byPolicies`, `decision` has the reasons per location of the peer, in which a rule for that location matches
  // unconditionally.
  const reasons = reasonsAtPort(verdict === 'allowed' ? decision.mayAllow : decision.mayDeny, port)
  const reason = reasons.find(
    candidateReason =>
      isRuling(candidateReason) && candidateReason.action !== 'Pass' && truthOfReason(candidateReason) === true,
  )
  const isOtherwiseIsolated = reason?.indexed.api === 'cilium' && reasons.some(({ action }) => action === 'Isolate')
  return reason && !isOtherwiseIsolated
    ? { why: 'policies', conditions: [], likely, ruling: findRuleOfReason(reason, policies) }
    : undefined
}

function findAdditive(decision: SideDecision, port: Port, allPolicies: readonly PolicyResult[]): Cause {
  const policies = allPolicies.filter(({ indexed, isReached }) => isReached && indexed.tier === 'NetworkPolicy')
  const verdict = verdictAtPort(decision.byPolicies, port)
  if (verdict === 'depends') return { why: 'policies', ...findConditions(decision, port, policies) }
  const hasSay = policies.some(({ isolates, allows }) => isolates || allows === true)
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
  const allowing = policies.map(({ selects, allows }) => allHold([selects, allows]))
  const denying = policies.map(({ selects, allows, isolates }) => isolates && allows === false && selects)
  const [isAllowed, isDenied] = [anyHolds(allowing), anyHolds(denying)]
  const isIsolated = reasonsAtPort(byPolicies.mayDeny, port).some(reason => truthOfReason(reason) === true)
  const prefersDenial = isAllowed === false || (holdsAsWritten(isDenied) && !holdsAsWritten(isAllowed))
  if (!isIsolated && hasConditions(isDenied) && prefersDenial)
    return { likely: 'denied', conditions: isDenied, by: policies[denying.indexOf(isDenied)] }
  const conditions = hasConditions(isAllowed) ? isAllowed : []
  return { likely: 'allowed', conditions, by: policies[allowing.indexOf(isAllowed)] }
}
