import type { GrantedRule } from '../../../api/request.ts'
import type { RuleList } from '../model/model.ts'

const LISTS: readonly RuleList[] = ['verbs', 'resourceNames', 'resources', 'nonResourceURLs']

/**
 * Merges rules that differ in only one list, without changing the permissions. Rules for different API groups are not
 * merged.
 */
export const joinGrantedRules = (rules: readonly GrantedRule[]): GrantedRule[] => LISTS.reduce(joinList, [...rules])

function joinList(rules: GrantedRule[], list: RuleList): GrantedRule[] {
  // A rule without names is for all names.
  const groups = Map.groupBy(rules, rule => JSON.stringify({ ...rule, [list]: rule[list] === undefined }))
  return Array.from(groups.values(), same => {
    const [first = {}] = same
    return first[list] ? { ...first, [list]: [...new Set(same.flatMap(rule => rule[list] ?? []))] } : first
  })
}
