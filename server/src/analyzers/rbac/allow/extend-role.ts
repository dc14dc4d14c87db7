/** The changes that add permissions to a role. */

import type { GrantedRule } from '../../../api/request.ts'
import type { Change } from '../../../yaml/change.ts'
import type { IndexedRole, PolicyRule, RuleList } from '../model.ts'
import { rulesOnGroup, rulesOnResource } from './grantee.ts'

/** The ways to add the rules, the shortest first: as items of similar rules, and as rules of their own. */
export function listRoleExtensions(role: IndexedRole, rules: readonly GrantedRule[]): Change[][] {
  const appended = rules.map(rule => appendRule(role, rule))
  const unused = new Set(role.model.rules)
  const widened = rules.map(wanted => {
    const similar = findSimilarRule(wanted, unused)
    if (!similar) return [appendRule(role, wanted)]
    unused.delete(similar.rule)
    const missing = (wanted[similar.list] ?? []).filter(item => !similar.rule[similar.list].includes(item))
    return missing.map((value): Change => ({ op: 'append', path: [...similar.rule.path, similar.list], value }))
  })
  return unused.size < role.model.rules.length ? [widened.flat(), appended] : [appended]
}

/** A rule follows the first one for its resource or API group. In a template, it then shares the conditions of that rule. */
function appendRule(role: IndexedRole, rule: GrantedRule): Change {
  const [neighbor] = [...rulesOnResource(role, rule, true), ...rulesOnGroup(role.model, rule)]
  const path = [...role.model.path, 'rules']
  return { op: 'append', path, value: rule, ...(neighbor && { index: neighbor.index + 1 }) }
}

const LISTS: readonly RuleList[] = ['verbs', 'resourceNames', 'resources', 'nonResourceURLs', 'apiGroups']

/** A rule that differs in only one list, so that further items in that list grant exactly what is wanted. */
function findSimilarRule(wanted: GrantedRule, rules: Iterable<PolicyRule>) {
  for (const rule of rules) {
    const [list, ...further] = LISTS.filter(name => !hasSameItems(rule[name], wanted[name] ?? []))
    if (!list || further.length > 0 || list === 'apiGroups') continue
    if (rule[list].length > 0 && (wanted[list] ?? []).length > 0) return { rule, list }
  }
  return undefined
}

const hasSameItems = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && a.every(item => b.includes(item))
