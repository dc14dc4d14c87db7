import type { Minor } from '../../../kubernetes/version.ts'
import { ruleMatches } from '../match/conditions.ts'
import type { AuditPolicy, AuditRule } from '../model.ts'
import { auditRuleCovers } from './covers.ts'
import { uncoveredRequest } from './uncovered-request.ts'

/** The limit of steps for one policy. Comparing two rules costs one step for each of their strings. */
const MAX_STEPS = 300_000

/** The steps for a rule that does not match. */
const LOOK = 0.1

/**
 * For each rule that no request reaches because one earlier rule matches all of them: the first such rule. Keys and
 * values are rule indices. Empty for a policy to which a template may add rules.
 */
export function firstCovering(policy: AuditPolicy, version: Minor): Map<number, number> {
  const covering = new Map<number, number>()
  if (policy.incomplete) return covering
  const find = coveringFinder(policy, version)
  for (const rule of policy.rules) {
    const first = find(rule)
    if (first !== undefined) covering.set(rule.index, first)
  }
  return covering
}

/**
 * Answers for one rule of the policy at a time. All calls share one limit of steps.
 *
 * A rule that covers another matches each of its requests, so only the rules that match an unusual one of them are
 * compared: very few, even of 2,000 rules.
 */
export function coveringFinder(policy: AuditPolicy, version: Minor): (rule: AuditRule) => number | undefined {
  if (policy.incomplete) return () => undefined
  let steps = 0
  return rule => {
    const request = uncoveredRequest(rule, version)
    if (request === undefined) return undefined
    const first = policy.rules.findIndex(other => {
      if (other.index >= rule.index || steps > MAX_STEPS) return true
      steps += LOOK
      if (!ruleMatches(other, request, version)) return false
      steps += size(other) + size(rule)
      return auditRuleCovers(other, rule, version)
    })
    return first >= 0 && first < rule.index && steps <= MAX_STEPS ? first : undefined
  }
}

/** The number of strings in a rule. */
function size(rule: AuditRule): number {
  let texts = 1 + rule.users.length + rule.userGroups.length + rule.verbs.length
  texts += rule.namespaces.length + rule.nonResourceURLs.length
  for (const { resources, resourceNames } of rule.resources) texts += 1 + resources.length + resourceNames.length
  return texts
}
