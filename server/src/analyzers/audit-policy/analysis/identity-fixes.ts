import type { Change, FixPlan } from '../../../yaml/change.ts'
import type { IdentityList, Suggestion } from '../../access-lists/identities.ts'
import { isListed, removeListItem, replaceListItem } from '../../shared/lists.ts'
import type { AuditRule } from '../model/model.ts'
import { auditRuleToJson } from '../model/rule-value.ts'

/** An entry in users or userGroups of a rule. */
interface IdentityEntry {
  rule: AuditRule
  list: IdentityList
  index: number
}

/**
 * Returns a fix that corrects a user or group: in place, by switching between `users` and `userGroups`, or in a new
 * rule. Empty if none of these preserves the rule's meaning.
 */
export function correctIdentityFix(entry: IdentityEntry, suggestion: Suggestion, preferred: boolean): FixPlan[] {
  const changes = suggestion.list === entry.list ? inPlace(entry, suggestion) : inOtherList(entry, suggestion)
  if (changes) return [{ title: identityFixTitle(suggestion), preferred, changes }]
  const newRuleChanges = suggestion.list === entry.list ? undefined : inOwnRule(entry, suggestion)
  return newRuleChanges
    ? [{ title: `Add a rule for the ${sortOf(suggestion)} ${suggestion.name}`, preferred, changes: newRuleChanges }]
    : []
}

const sortOf = (suggestion: Suggestion): string => (suggestion.list === 'users' ? 'user' : 'group')

const identityFixTitle = (suggestion: Suggestion): string => `Match the ${sortOf(suggestion)} ${suggestion.name}`

const listOf = ({ rule, list }: IdentityEntry) => ({ path: [...rule.path, list], items: rule[list] })

function inPlace(entry: IdentityEntry, { name }: Suggestion): Change[] {
  const list = listOf(entry)
  return replaceListItem(list, entry.index, isListed(list, name) ? [] : [name])
}

/**
 * Switches the list between `users` and `userGroups`. A request has to match both lists, so this works only if the
 * entry is the rule's only user or group.
 */
function inOtherList(entry: IdentityEntry, suggestion: Suggestion): Change[] | undefined {
  const { path, items } = listOf(entry)
  if (items.length > 1 || entry.rule[suggestion.list].length > 0 || entry.rule.incomplete) return undefined
  return [
    { op: 'rename', path, to: suggestion.list },
    { op: 'set', path: [...path, entry.index], value: suggestion.name },
  ]
}

function inOwnRule(entry: IdentityEntry, suggestion: Suggestion): Change[] | undefined {
  const { rule } = entry
  if (rule[suggestion.list].length > 0) return undefined
  const value = auditRuleToJson({ ...rule, [entry.list]: [], [suggestion.list]: [suggestion.name] })
  if (value === undefined) return undefined
  const added: Change = { op: 'append', path: rule.path.slice(0, -1), value, index: rule.index + 1 }
  return [...removeListItem(listOf(entry), entry.index), added]
}
