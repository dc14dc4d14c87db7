import { CONDITIONS, type ConditionName } from '../evaluate/conditions.ts'
import type { AuditRule } from '../model.ts'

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

/** What a rule matches without one of its lists, and whether that is exactly what a "*" in the list means. */
export function describeRuleWithoutCondition(
  rule: AuditRule,
  list: RemovableCondition,
): { matches: string; isSuggested: boolean } {
  if (!isBesideOthers(rule, list)) return { matches: 'every request', isSuggested: false }
  // Without "namespaces" the rule also matches non-resource requests, unless it has "resources".
  if (list === 'namespaces' && rule.resources.length === 0)
    return { matches: `${EVERY[list]}, including non-resource requests`, isSuggested: false }
  return { matches: EVERY[list], isSuggested: true }
}

const isBesideOthers = (rule: AuditRule, list: RemovableCondition): boolean =>
  CONDITIONS.some(({ name }) => name !== list && rule[name].length > 0)
