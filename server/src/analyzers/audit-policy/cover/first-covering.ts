import type { Minor } from '../../../kubernetes/version.ts'
import { auditRuleMatches } from '../evaluate/conditions.ts'
import type { AuditPolicy, AuditRule } from '../model.ts'
import { auditRuleCovers } from './covers.ts'
import { buildRareRequest } from './uncovered-request.ts'

/**
 * For each rule that no request reaches because one earlier rule matches all of them: the first such rule. Keys and
 * values are rule indices. Empty for a policy to which a template may add rules. This runs after each key press,
 * so it only compares pairs of rules; `compare/` has the exact method.
 */
export function mapFirstCoveringRules(policy: AuditPolicy, version: Minor): Map<number, number> {
  const covering = new Map<number, number>()
  for (const rule of policy.rules) {
    const first = findFirstCoveringRule(policy, rule, version)
    if (first !== undefined) covering.set(rule.index, first)
  }
  return covering
}

/**
 * The same for one rule. A rule that covers another matches each of its requests, so only the rules that match an
 * unusual one of them are compared: very few, even of 2,000 rules.
 */
export function findFirstCoveringRule(policy: AuditPolicy, rule: AuditRule, version: Minor): number | undefined {
  const request = policy.incomplete ? undefined : buildRareRequest(rule, version)
  if (request === undefined) return undefined
  const first = policy.rules.findIndex(
    otherRule =>
      otherRule.index >= rule.index ||
      (auditRuleMatches(otherRule, request, version) && auditRuleCovers(otherRule, rule, version)),
  )
  return first >= 0 && first < rule.index ? first : undefined
}
