import { memoize } from '../../../../base/memoize.ts'
import { findResourceFault } from '../../../../kubernetes/resource-fault.ts'
import type { Minor } from '../../../../kubernetes/version.ts'
import { servedGroupsOfList } from '../../../access-lists/dead-groups.ts'
import { LIVE_PATTERN } from '../../evaluate/conditions.ts'
import type { AuditRule, GroupResources } from '../../model/model.ts'

/** An index of one rule's `resources` entries by API group. */
export interface RuleGroups {
  rule: AuditRule
  /** Whether an entry without resourceNames covers the resource. */
  covers(group: string, resource: string): boolean
  /** The first entry with this group, these names and a list of resources. */
  listOf(group: string, resourceNames: readonly string[]): GroupResources | undefined
  /** How many entries some request can match. */
  living: number
}

/** Caches the groups of each rule. */
export const createRuleGroupsCache = (minor: Minor): ((rule: AuditRule) => RuleGroups) =>
  memoize(rule => indexRuleEntries(rule, minor))

/**
 * Indexes a rule's `resources` entries for fixes that move a resource to another API group. `covers` checks whether the
 * rule already matches the resource, and `listOf` finds an entry to append it to.
 */
function indexRuleEntries(rule: AuditRule, minor: Minor): RuleGroups {
  const coveredResources = new Set<string>()
  const entriesByKey = new Map<string, GroupResources>()
  for (const entry of rule.resources) {
    const { group, resources, resourceNames } = entry
    if (resourceNames.length === 0)
      for (const name of resources.length > 0 ? resources : ['*']) coveredResources.add(key(group, name))
    const entryKey = key(group, ...resourceNames)
    if (resources.length > 0 && !entriesByKey.has(entryKey)) entriesByKey.set(entryKey, entry)
  }
  return {
    rule,
    covers: (group, resource) => coveredResources.has(key(group, '*')) || coveredResources.has(key(group, resource)),
    listOf: (group, resourceNames) => entriesByKey.get(key(group, ...resourceNames)),
    living: rule.resources.filter(entry => canResourceEntryMatch(entry, minor)).length,
  }
}

const key = (...parts: string[]): string => parts.join('\n')

/** Whether some request can match the entry, as far as groups and resources are known. */
export function canResourceEntryMatch({ group, resources }: GroupResources, minor: Minor): boolean {
  if (servedGroupsOfList({ groups: [group], resources }, minor).length === 0) return false
  return (
    resources.length === 0 || resources.some(item => LIVE_PATTERN.test(item) && !findResourceFault(group, item, minor))
  )
}
