import type { Change, Json } from '../../../yaml/change.ts'
import type { TextList } from '../../shared/lists.ts'
import type { AnyRole, PolicyRule, RuleList } from '../model/model.ts'
import type { RuleOfRole } from './resource-rules.ts'

export const toEditableRuleList = (rule: PolicyRule, list: RuleList): TextList => ({
  path: [...rule.path, list],
  items: rule[list],
})

/** Removes items from a list, or the rule if none would be left; undefined if the role would have no rule left. */
export function removeRoleRuleItems(
  { role, rule }: RuleOfRole,
  list: RuleList,
  indexes: readonly number[],
): Change[] | undefined {
  if (indexes.length < rule[list].length)
    return indexes.map(index => ({ op: 'remove', path: [...rule.path, list, index] }))
  return role.rules.length > 1 ? [{ op: 'remove', path: rule.path }] : undefined
}

/** Adds a separate rule after this one. */
export function addRoleRule(role: AnyRole, rule: PolicyRule, value: Record<string, Json>): Change {
  const after = rule.index + 1
  return { op: 'append', path: rule.path.slice(0, -1), value, ...(after < role.rules.length && { index: after }) }
}
