/** Organizes a diff into report blocks (one per changed source location and effect), notes and totals. */
import { countPermissions, formatSubjectName } from '../../analyzers/granted-rule.ts'
import { formatShortList, unquoted } from '../../analyzers/quoting.ts'
import type { Diff, DiffEntry, DiffLocation, NotCompared, PermissionChange } from '../../api/diff.ts'
import { groupBy } from '../../base/group-by.ts'
import { formatQuantity } from '../../base/wording.ts'
import { type Block, type DraftBlock, diffLocationKey, distinct, draftDiffBlocks, joinDiffBlocks } from './blocks.ts'
import { draftConnectionBlocks } from './connections.ts'
import { addGapNotesToBlocks } from './gaps.ts'
import { type DraftLine, describeDiffEntries, rankDiffLine, sortDiffLines } from './lines.ts'

export type { Block }

/**
 * Builds a report's blocks in display order: dangerous changes first, then changes that open access. Changes that were
 * not compared come last.
 */
export const buildDiffBlocks = (diff: Diff): Block[] => buildDiffSections([diff]).flat()

/** Builds the blocks for parts of a diff that are shown one after the other. The parts share the numbers of their gaps. */
export function buildDiffSections(parts: readonly Diff[]): Block[][] {
  const drafts = parts.map(draftSortedBlocks)
  const blocks = addGapNotesToBlocks(drafts.flat())
  return drafts.map(({ length }) => blocks.splice(0, length))
}

function draftSortedBlocks(diff: Diff): DraftBlock[] {
  const changes = [...entryBlocks(diff), ...draftConnectionBlocks(diff.connections)]
  const sorted = changes.sort((a, b) => Math.min(...a.lines.map(rankDiffLine)) - Math.min(...b.lines.map(rankDiffLine)))
  // Blocks with the same titles are shown together, and a gap has to be stated where a reader first meets it.
  const shown = [...groupBy(sorted, ({ titles }) => titles.join('\n')).values()].flat()
  return [...shown, ...notComparedBlocks(diff.notCompared)]
}

function entryBlocks(diff: Diff): DraftBlock[] {
  const blocks = draftDiffBlocks(describeDiffEntries(diff), alike => sortDiffLines(alike.flatMap(({ lines }) => lines)))
  const keyOf = ({ location, lines }: DraftBlock) =>
    JSON.stringify([location?.uri, causeOf(location), lines.map(line => ({ ...line, dependsOn: line.dependsOn?.[0] }))])
  return Array.from(groupBy(blocks, keyOf).values(), alike => joinDiffBlocks(alike, alike[0]?.lines ?? []))
}

/**
 * Returns the key for merging blocks: a binding's name, so that its new subjects share a block, and otherwise the
 * source range, because overlays can rename the object.
 */
const causeOf = (location: DiffLocation | undefined) =>
  location && (location.kind.endsWith('RoleBinding') ? location.name : location.range)

/** One block for each changed line, and for each reason without a line. */
function notComparedBlocks(items: readonly NotCompared[]): DraftBlock[] {
  const byPlace = groupBy(items, ({ location, reason }) => (location ? diffLocationKey(location) : reason))
  return Array.from(byPlace.values(), alike => ({
    titles: ['Changed, but not compared'],
    location: alike[0]?.location,
    targets: distinct(alike.map(({ target }) => target)),
    lines: distinct(alike.map(({ reason }) => reason)).map(text => ({ sign: '?', text })),
  }))
}

/** Lists the notes below the blocks. `baseline` is the value of `--baseline`. */
export function listDiffNotes({ notes, assumptions, notCompared }: Diff, baseline?: string): string[] {
  const canDownload = notCompared.some(({ needsDownload }) => needsDownload)
  return [
    // This note comes first, because "them" refers to the block directly above it.
    ...(canDownload ? [`Run "${formatDownloadCommand(baseline)}" to compare them.`] : []),
    ...distinct(notes),
    ...assumptions.map(assumption => `Assumes ${assumption}.`),
  ]
}

export const formatDownloadCommand = (baseline = 'git:HEAD'): string => `whichrule download --baseline ${baseline}`

/** "2 changes". Equal changes of several targets count once. */
export const countNotCompared = (items: readonly NotCompared[]): string =>
  formatQuantity(distinct(items.map(({ reason }) => reason)).length, 'change')

export const listDiffEntries = ({ permissions, connections, audit, drivers }: Diff): DiffEntry[] => [
  ...permissions,
  ...connections,
  ...audit,
  ...drivers,
]

/** Only the entries that pass a test. */
export const filterDiff = (diff: Diff, passes: (entry: DiffEntry) => boolean): Diff => ({
  ...diff,
  permissions: diff.permissions.filter(passes),
  connections: diff.connections.filter(passes),
  audit: diff.audit.filter(passes),
  drivers: diff.drivers.filter(passes),
  notCompared: [],
})

/**
 * Formats a diff's summary line: "+2 permissions for shop/web, 1 dangerous". A permission is one verb on one resource,
 * and a connection is one report line. Equal changes in several targets count once. `optInCount` is the number of
 * opt-in features whose entries were removed from the diff.
 */
export function formatDiffTotals(fullDiff: Diff, optInCount = 0): string {
  const seenKeys = new Set<string>()
  const deduplicatedDiff = filterDiff(fullDiff, ({ target, location, relatedLocations, ...rest }) => {
    const key = JSON.stringify([rest, location.uri])
    return !seenKeys.has(key) && seenKeys.add(key).size > 0
  })
  const { permissions, audit, drivers } = deduplicatedDiff
  const connectionLines = draftConnectionBlocks(fullDiff.connections).flatMap(({ lines }) => lines)
  const sumPermissions = (changes: readonly PermissionChange[]) =>
    changes.reduce((total, { rule }) => total + (countPermissions(rule) || 1), 0)
  const [gainedCount, lostCount] = (['gained', 'lost'] as const).map(change =>
    sumPermissions(permissions.filter(permission => permission.change === change)),
  )
  const subjects = distinct(permissions.map(({ subject }) => formatSubjectName(subject)))
  const subjectsText =
    subjects.length > 2 ? formatQuantity(subjects.length, 'subject') : formatShortList(subjects, unquoted)
  const count = <T>(items: readonly T[], passes: (item: T) => unknown) => items.filter(passes).length
  const countLines = (total: DraftLine['counts']) => count(connectionLines, ({ counts }) => counts === total)
  const [isolatedCount, deselectedCount] = [countLines('isolated'), countLines('deselected')]
  const maybeDangerousCount = sumPermissions(permissions.filter(({ isDangerUnknown }) => isDangerUnknown))
  const dangerousCount =
    sumPermissions(permissions.filter(({ danger, isDangerUnknown }) => danger && !isDangerUnknown)) +
    count([...connectionLines, ...audit, ...drivers], change => change.danger)
  const parts = [
    permissions.length > 0 && `${signed('permission', gainedCount, lostCount)} for ${subjectsText}`,
    signed('connection', countLines('opened'), countLines('closed')),
    signed('workload', countLines('added'), countLines('removed')),
    isolatedCount > 0 && `${isolatedCount} newly isolated`,
    deselectedCount > 0 && `${deselectedCount} no longer isolated`,
    audit.length > 0 && `${formatQuantity(audit.length, 'change')} of the audit log`,
    drivers.length > 0 && `${formatQuantity(drivers.length, 'change')} of mounts`,
    dangerousCount > 0 && `${dangerousCount} dangerous`,
    maybeDangerousCount > 0 && `${maybeDangerousCount} may be dangerous`,
    [...permissions, ...connectionLines, ...audit, ...drivers].some(({ dependsOn }) => dependsOn) && 'partly uncertain',
    optInCount > 0 && formatQuantity(optInCount, 'opt-in feature'),
    fullDiff.notCompared.length > 0 && `${countNotCompared(fullDiff.notCompared)} not compared`,
  ]
  return parts.filter(Boolean).join(', ') || 'No change in permissions, connections, audit rules or mounts'
}

/** "+2 -1 permissions"; "" if both are 0. */
function signed(noun: string, more = 0, fewer = 0): string {
  const numbers = [...(more > 0 ? [`+${more}`] : []), ...(fewer > 0 ? [`-${fewer}`] : [])]
  return numbers.length === 0 ? '' : `${numbers.join(' ')} ${noun}${more + fewer === 1 ? '' : 's'}`
}
