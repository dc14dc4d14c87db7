/** The changes that add permissions to a role. */

import type { GrantedRule } from '../../../api/request.ts'
import { isTemplateOutput } from '../../../objects/object.ts'
import type { Change } from '../../../yaml/change.ts'
import { type IndexedRole, type PolicyRule, type RuleList, toPolicyRule } from '../model/model.ts'
import { rulesOnGroup, rulesOnResource } from './grantee.ts'

/**
 * Returns alternative ways to add the rules to a role, shortest first: by extending similar existing rules, or by
 * adding new rules.
 */
export function listRoleExtensions(role: IndexedRole, rulesToAdd: readonly GrantedRule[]): Change[][] {
  const isGenerated = hasGeneratorLayout(role)
  const rules = isGenerated ? sortLikeGenerator(rulesToAdd) : rulesToAdd
  const appendChanges = rules.map(rule => appendRule(role, rule))
  const untouchedRules = new Set(role.model.rules)
  const extendChanges = rules.map(newRule => {
    const similarMatch = findSimilarRule(newRule, untouchedRules)
    if (!similarMatch) return [appendRule(role, newRule)]
    untouchedRules.delete(similarMatch.rule)
    const missingItems = (newRule[similarMatch.list] ?? []).filter(
      item => !similarMatch.rule[similarMatch.list].includes(item),
    )
    const path = [...similarMatch.rule.path, similarMatch.list]
    const positionOf = (value: string) => similarMatch.rule[similarMatch.list].filter(item => item < value).length
    return missingItems.map(
      (value): Change => ({ op: 'append', path, value, ...(isGenerated && { index: positionOf(value) }) }),
    )
  })
  return untouchedRules.size < role.model.rules.length ? [extendChanges.flat(), appendChanges] : [appendChanges]
}

function appendRule(role: IndexedRole, rule: GrantedRule): Change {
  const index = findSortedPosition(role, rule) ?? findPositionAfterNeighbor(role, rule)
  return { op: 'append', path: [...role.model.path, 'rules'], value: rule, ...(index !== undefined && { index }) }
}

/**
 * In a template, returns the index after the first rule for the same resource or API group, so that the new rule shares
 * that rule's conditions. Elsewhere it goes last, because a patch can name a rule by its index.
 */
function findPositionAfterNeighbor(role: IndexedRole, rule: GrantedRule): number | undefined {
  const [neighbor] = [...rulesOnResource(role, rule, true), ...rulesOnGroup(role.model, rule)]
  return neighbor && isTemplateOutput(role.object) ? neighbor.index + 1 : undefined
}

/** The position at which controller-gen would write the rule; undefined unless the role has its layout. */
function findSortedPosition(role: IndexedRole, rule: GrantedRule): number | undefined {
  const key = sortKey(toPolicyRule(rule))
  return hasGeneratorLayout(role) ? role.model.rules.filter(existing => sortKey(existing) <= key).length : undefined
}

/**
 * Checks whether the rules and their lists are sorted, as controller-gen writes them. Templates are excluded, because a
 * rule's position there also determines its conditions.
 */
const hasGeneratorLayout = ({ object, model: { rules } }: IndexedRole): boolean =>
  !isTemplateOutput(object) &&
  rules.length > 1 &&
  isSorted(rules.map(sortKey)) &&
  rules.every(rule => LISTS.every(list => isSorted(rule[list])))

const isSorted = (items: readonly string[]): boolean => items.every((item, i) => (items[i - 1] ?? '') <= item)

const sortLikeGenerator = (rules: readonly GrantedRule[]): GrantedRule[] =>
  rules
    .map(
      (rule): GrantedRule => Object.fromEntries(Object.entries(rule).map(([list, items]) => [list, items.toSorted()])),
    )
    .sort((a, b) => (sortKey(toPolicyRule(a)) < sortKey(toPolicyRule(b)) ? -1 : 1))

/** `ruleKey` in pkg/rbac/parser.go of controller-tools. */
const sortKey = ({ apiGroups, resources, resourceNames, nonResourceURLs }: PolicyRule): string =>
  [apiGroups, resources, resourceNames, nonResourceURLs].map(items => items.join('&')).join(' + ')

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
