import { listAnd } from '../../../../base/wording.ts'
import { formatApiGroupPhrase } from '../../../../kubernetes/api-groups.ts'
import { findCurrentGroup } from '../../../../kubernetes/resource-home.ts'
import { resourcesInGroup } from '../../../../kubernetes/resources.ts'
import type { Minor } from '../../../../kubernetes/version.ts'
import type { FixPlan } from '../../../../yaml/change.ts'
import type { GroupResources } from '../../model.ts'
import { regroupResources } from './regroup.ts'
import { canResourceEntryMatch, type RuleGroups } from './rule-groups.ts'

/**
 * Where the resources of an entry are served now, as a sentence with a leading space; "" if they are no longer served.
 */
export function formatResourceMove(entry: GroupResources, minor: Minor): string {
  const homes =
    entry.resources.length > 0
      ? entry.resources.map(item => findCurrentGroup(entry.group, item, minor))
      : resourcesInGroup(entry.group).map(({ group, resource }) => findCurrentGroup(group, resource, minor))
  const groups = [...new Set(homes.flatMap(home => (home ? [home.group] : [])))]
  const named = groups.filter(group => group !== '' || groups.length === 1)
  // For a whole group that was split up, such as "extensions", listing all successor groups is not useful.
  return named.length === 0 || (entry.resources.length === 0 && named.length > 1)
    ? ''
    : ` Its resources moved to ${listAnd(named.map(group => group || formatApiGroupPhrase('')).sort())}.`
}

/**
 * Returns a fix that moves resources to the API group that now serves them, or removes them. Undefined `indexes` means
 * the whole entry. Nothing is removed if no served entry or resource would remain, because an empty list matches
 * everything.
 */
export function removedResourceFixes(
  groups: RuleGroups,
  entry: GroupResources,
  indexes: number[] | undefined,
  minor: Minor,
): FixPlan[] {
  const moves = (indexes ?? [...entry.resources.keys()]).map(index => ({
    index,
    to: findCurrentGroup(entry.group, entry.resources[index] ?? '', minor),
  }))
  const homes = moves.flatMap(({ to }) => (to ? [to.group] : []))
  const whole = moves.length === entry.resources.length
  if (homes.length > 0) {
    const changes = regroupResources(groups, entry, moves)
    const title = `Move to ${listAnd([...new Set(homes)].map(formatApiGroupPhrase))}`
    return changes ? [{ title, preferred: true, changes }] : []
  }
  const left = whole ? groups.living > 0 : canResourceEntryMatch(entry, minor)
  if (!left) return []
  const paths = whole ? [entry.path] : moves.map(({ index }) => [...entry.path, 'resources', index])
  const title = whole ? 'Remove the entry (no effect)' : 'Remove resources that are not served'
  return [{ title, preferred: true, changes: paths.map(path => ({ op: 'remove', path })) }]
}
