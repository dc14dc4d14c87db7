import { CONDITIONS, type ConditionName } from '../evaluate/conditions.ts'
import type { AuditRule } from '../model/model.ts'

type RemovableCondition = ConditionName | 'resourceNames'

const EVERY: Record<RemovableCondition, string> = {
  users: 'every user',
  userGroups: 'every group',
  verbs: 'every verb',
  namespaces: 'every namespace and requests without one',
  resources: 'every resource',
  nonResourceURLs: 'every URL',
  resourceNames: 'every name',
}

/**
 * Describes what a rule would match if `list` were removed. `isSuggested` is true if the removal does exactly what a
 * "*" in the list was meant to do.
 */
export function describeRuleWithoutCondition(
  rule: AuditRule,
  list: RemovableCondition,
): { matches: string; isSuggested: boolean } {
  if (!hasOtherConditions(rule, list)) return { matches: 'every request', isSuggested: false }
  // Without "namespaces" the rule also matches non-resource requests, unless it has "resources".
  if (list === 'namespaces' && rule.resources.length === 0)
    return { matches: `${EVERY[list]}, including non-resource requests`, isSuggested: false }
  return { matches: EVERY[list], isSuggested: true }
}

const hasOtherConditions = (rule: AuditRule, list: RemovableCondition): boolean =>
  CONDITIONS.some(({ name }) => name !== list && rule[name].length > 0)
