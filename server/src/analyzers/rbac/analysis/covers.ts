import { urlPatternMatches } from '../../../kubernetes/url-patterns.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { patternsForResource } from '../evaluate/match.ts'
import type { AnyRole, PolicyRule } from '../model/model.ts'

/** Checks whether rule `a` grants everything that rule `b` does. Both have to be for resources, or both for URLs. */
export function roleRuleCovers(a: PolicyRule, b: PolicyRule): boolean {
  if (a.incomplete || b.incomplete) return false
  if (!coversWords(a.verbs, b.verbs)) return false
  if (b.nonResourceURLs.length > 0) return b.nonResourceURLs.every(url => coversUrl(a.nonResourceURLs, url))
  return (
    a.resources.length > 0 &&
    b.resources.length > 0 &&
    coversWords(a.apiGroups, b.apiGroups) &&
    coversResources(a.resources, b.resources) &&
    (a.resourceNames.length === 0 ||
      (b.resourceNames.length > 0 && coversWords(a.resourceNames, b.resourceNames, false)))
  )
}

/**
 * Creates a function that finds the first of `rules` that covers a rule and passes a test. Only the rules that can match its first
 * resource are compared, because a generated role can have thousands.
 */
export function createCoveringRuleFinder(rules: readonly PolicyRule[]) {
  const entries = rules.flatMap(rule => Array.from(new Set(rule.resources), pattern => ({ pattern, rule })))
  const byPattern = Map.groupBy(entries, ({ pattern }) => pattern)
  return (rule: PolicyRule, isAccepted: (coveringRule: PolicyRule) => boolean): PolicyRule | undefined => {
    const covers = (candidate: PolicyRule) => roleRuleCovers(candidate, rule) && isAccepted(candidate)
    if (rule.nonResourceURLs.length > 0) return rules.find(covers)
    return patternsForResource(rule.resources[0] ?? '')
      .flatMap(pattern => byPattern.get(pattern)?.find(entry => covers(entry.rule))?.rule ?? [])
      .sort((a, b) => a.index - b.index)[0]
  }
}

/** Whether another rule of the role allows a verb on all resources of this rule, for every name. */
export const grantsEveryName = (role: AnyRole, rule: PolicyRule, verb: string): boolean =>
  role.rules.some(
    otherRule =>
      otherRule !== rule &&
      otherRule.resourceNames.length === 0 &&
      roleRuleCovers(otherRule, { ...rule, verbs: [verb], resourceNames: [] }),
  )

function coversWords(a: readonly string[], b: readonly string[], hasWildcard = true): boolean {
  if (hasWildcard && a.includes('*')) return true
  return b.length > 0 && b.every(word => a.includes(word) && !hasPlaceholder(word))
}

const coversResources = (a: readonly string[], b: readonly string[]): boolean =>
  a.includes('*') ||
  b.every(item => !hasPlaceholder(item) && patternsForResource(item).some(pattern => a.includes(pattern)))

const coversUrl = (urls: readonly string[], url: string): boolean =>
  !hasPlaceholder(url) && urls.some(pattern => !hasPlaceholder(pattern) && urlPatternMatches(pattern, url))
