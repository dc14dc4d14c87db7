/** Compares rules as sets of single permissions, because markers and generated rules do not correspond one to one. */

import type { GrantedRule } from '../../../../api/request.ts'
import { distinctBy } from '../../../../base/distinct-by.ts'
import { INPUT_LIMITS } from '../../../../base/limits.ts'
import { formatPermissions } from '../../../shared/granted-rule.ts'
import { formatShortList, unquoted } from '../../../shared/quoting.ts'
import { toPolicyRule } from '../../model/model.ts'
import { roleRuleCovers } from '../covers.ts'
import { joinGrantedRules } from '../join-rules.ts'

/**
 * Splits a rule into rules with one verb, and one resource or URL. resourceNames are not split. Returns [] if the rule
 * is too large.
 */
export function splitGrantedRule({
  verbs = [],
  apiGroups = [],
  resources = [],
  resourceNames = [],
  nonResourceURLs = [],
}: GrantedRule): GrantedRule[] {
  if (verbs.length * (apiGroups.length * resources.length + nonResourceURLs.length) > INPUT_LIMITS.comparedPermissions)
    return []
  const names = resourceNames.length > 0 ? { resourceNames } : {}
  const requestTargets = [
    ...apiGroups.flatMap(group => resources.map(resource => ({ apiGroups: [group], resources: [resource], ...names }))),
    ...nonResourceURLs.map(url => ({ nonResourceURLs: [url] })),
  ]
  return requestTargets.flatMap(requestTarget => verbs.map(verb => ({ ...requestTarget, verbs: [verb] })))
}

export const splitGrantedRules = (rules: readonly GrantedRule[]): GrantedRule[] =>
  distinctBy(rules.flatMap(splitGrantedRule), permission => JSON.stringify(permission))

/** Returns a predicate that checks whether any of the rules grants a single permission. */
export function createGrantTest(rules: readonly GrantedRule[]): (permission: GrantedRule) => boolean {
  const policyRules = rules.map(toPolicyRule)
  return permission => {
    const wanted = toPolicyRule(permission)
    return policyRules.some(rule => roleRuleCovers(rule, wanted))
  }
}

export const withoutResourceNames = ({ resourceNames, ...rule }: GrantedRule): GrantedRule => rule

/** "get and list on pods" for the single permissions of one rule, and "permissions on pods, events" for several rules. */
export function summarizePermissions(permissions: readonly GrantedRule[]): string {
  const [rule, ...further] = joinGrantedRules(permissions)
  if (rule && further.length === 0) return formatPermissions(rule)
  const requestTargets = permissions.flatMap(({ resources = [], nonResourceURLs = [] }) => [
    ...resources,
    ...nonResourceURLs,
  ])
  return `permissions on ${formatShortList([...new Set(requestTargets)], unquoted)}`
}
