import type { Minor } from '../../../../kubernetes/version.ts'
import { auditRuleMatches } from '../../evaluate/conditions.ts'
import type { AuditPolicy, AuditRule } from '../../model/model.ts'
import { auditRuleCovers } from './covers.ts'
import { buildRareRequest } from './uncovered-request.ts'

/**
 * Maps the index of each shadowed rule to the index of the first earlier rule that matches all of its requests. Empty
 * if a template may add rules. This runs on every keystroke, so it only compares pairs of rules; `search/` has the
 * exact search.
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
 * Returns the index of the first earlier rule that shadows `rule`. As a prefilter, a candidate must match one unusual
 * request of `rule`, which leaves very few candidates even among 2,000 rules.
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
