import { listAnd } from '../../../../base/wording.ts'
import { formatApiGroupPhrase } from '../../../../kubernetes/api-groups.ts'
import { findCurrentGroup } from '../../../../kubernetes/resource-home.ts'
import { resourcesInGroup } from '../../../../kubernetes/resources.ts'
import type { Minor } from '../../../../kubernetes/version.ts'
import type { FixPlan } from '../../../../yaml/change.ts'
import type { GroupResources } from '../../model/model.ts'
import { regroupResources } from './regroup.ts'
import { canResourceEntryMatch, type RuleGroups } from './rule-groups.ts'

/**
 * Where the resources of an entry are served now, as a sentence with a leading space; "" if they are no longer served.
 */
export function formatResourceMove(entry: GroupResources, minor: Minor): string {
  const successors =
    entry.resources.length > 0
      ? entry.resources.map(item => findCurrentGroup(entry.group, item, minor))
      : resourcesInGroup(entry.group).map(({ group, resource }) => findCurrentGroup(group, resource, minor))
  const groups = [...new Set(successors.flatMap(successor => (successor ? [successor.group] : [])))]
  const groupsToMention = groups.filter(group => group !== '' || groups.length === 1)
  // For a whole group that was split up, such as "extensions", listing all successor groups is not useful.
  return groupsToMention.length === 0 || (entry.resources.length === 0 && groupsToMention.length > 1)
    ? ''
    : ` Its resources moved to ${listAnd(groupsToMention.map(group => group || formatApiGroupPhrase('')).sort())}.`
}

/**
 * Returns a fix that moves resources to the API group that now serves them, or removes them. Undefined `indexes` means
 * the whole entry. Nothing is removed if no served entry or resource would remain, because an empty list matches
 * everything.
 */
export function removedResourceFixes(
  ruleEntries: RuleGroups,
  entry: GroupResources,
  indexes: number[] | undefined,
  minor: Minor,
): FixPlan[] {
  const moves = (indexes ?? [...entry.resources.keys()]).map(index => ({
    index,
    to: findCurrentGroup(entry.group, entry.resources[index] ?? '', minor),
  }))
  const successorGroups = moves.flatMap(({ to }) => (to ? [to.group] : []))
  const isWholeEntry = moves.length === entry.resources.length
  if (successorGroups.length > 0) {
    const changes = regroupResources(ruleEntries, entry, moves)
    const title = `Move to ${listAnd([...new Set(successorGroups)].map(formatApiGroupPhrase))}`
    return changes ? [{ title, preferred: true, changes }] : []
  }
  const hasServedRemainder = isWholeEntry ? ruleEntries.living > 0 : canResourceEntryMatch(entry, minor)
  if (!hasServedRemainder) return []
  const paths = isWholeEntry ? [entry.path] : moves.map(({ index }) => [...entry.path, 'resources', index])
  const title = isWholeEntry ? 'Remove the entry (no effect)' : 'Remove resources that are not served'
  return [{ title, preferred: true, changes: paths.map(path => ({ op: 'remove', path })) }]
}
