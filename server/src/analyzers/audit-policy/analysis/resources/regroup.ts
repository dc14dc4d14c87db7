import { listAnd } from '../../../../base/wording.ts'
import { formatApiGroupPhrase } from '../../../../kubernetes/api-groups.ts'
import type { Change, FixPlan } from '../../../../yaml/change.ts'
import type { CorrectedResource } from '../../../access-lists/access-lists.ts'
import type { GroupResources } from '../../model/model.ts'
import type { RuleGroups } from './rule-groups.ts'

/** The fix that moves items of an entry to the groups that have them. */
export function auditGroupMoveFixes(
  groups: RuleGroups,
  entry: GroupResources,
  moves: readonly CorrectedResource[],
): FixPlan[] {
  const changes = regroupResources(groups, entry, moves)
  if (!changes) return []
  const names = [...new Set(moves.map(({ to }) => formatApiGroupPhrase(to.group)))]
  const isCovered = changes.every(({ op }) => op === 'remove')
  const title = isCovered ? 'Remove it (another entry covers it)' : `Move to ${listAnd(names)}`
  return [{ title, preferred: true, changes }]
}

/**
 * Returns the changes that move an entry's resources to other API groups. If all move to one group, the entry is edited
 * in place; otherwise they move to other entries of the rule. Returns undefined if no entry would remain, because a
 * rule without resources matches everything.
 */
export function regroupResources(
  ruleEntries: RuleGroups,
  entry: GroupResources,
  moves: readonly PossibleMove[],
): Change[] | undefined {
  const neededMoves = moves.flatMap(({ index, to }) =>
    to && !ruleEntries.covers(to.group, to.resource) ? [{ index, to }] : [],
  )
  const movesWholeEntry = moves.length === entry.resources.length
  const newGroups = [...new Set(neededMoves.map(({ to }) => to.group))]
  const [firstNewGroup] = newGroups
  if (movesWholeEntry && firstNewGroup === undefined && ruleEntries.rule.resources.length === 1) return undefined
  if (movesWholeEntry && firstNewGroup !== undefined && newGroups.length === 1 && neededMoves.length === moves.length)
    return changeEntryGroup(entry, firstNewGroup, neededMoves)
  const removal: Change[] = movesWholeEntry
    ? [{ op: 'remove', path: entry.path }]
    : moves.map(({ index }) => ({ op: 'remove', path: [...entry.path, 'resources', index] }))
  return [...removal, ...newGroups.flatMap(group => appendToGroupEntry(ruleEntries, entry, group, neededMoves))]
}

/** A resource to move. It is removed if `to` is undefined. */
interface PossibleMove {
  index: number
  to: CorrectedResource['to'] | undefined
}

function changeEntryGroup(entry: GroupResources, group: string, moves: readonly CorrectedResource[]): Change[] {
  const renamingMoves = moves.filter(({ index, to }) => entry.resources[index] !== to.resource)
  return [
    entry.groupGiven
      ? { op: 'set', path: [...entry.path, 'group'], value: group }
      : { op: 'insert', path: entry.path, key: 'group', value: group, before: 'resources' },
    ...renamingMoves.map(
      ({ index, to }): Change => ({ op: 'set', path: [...entry.path, 'resources', index], value: to.resource }),
    ),
  ]
}

/** Appends the moved resources to the rule's entry for `group`, or appends a new entry. */
function appendToGroupEntry(
  ruleEntries: RuleGroups,
  entry: GroupResources,
  group: string,
  moves: readonly CorrectedResource[],
): Change[] {
  const resources = [...new Set(moves.filter(({ to }) => to.group === group).map(({ to }) => to.resource))]
  const { resourceNames } = entry
  const existingEntry = ruleEntries.listOf(group, resourceNames)
  if (existingEntry)
    return resources.map(value => ({ op: 'append', path: [...existingEntry.path, 'resources'], value }))
  const value = { group, resources, ...(resourceNames.length > 0 && { resourceNames }) }
  return [{ op: 'append', path: [...ruleEntries.rule.path, 'resources'], value }]
}
