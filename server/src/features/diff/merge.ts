import type { ConnectionChange, Diff, DiffEntry } from '../../api/diff.ts'
import { distinctBy } from '../../base/distinct-by.ts'

/** Combines the diffs of several clusters. Identical entries are listed once, and dangerous ones come first. */
export function joinDiffs(diffs: readonly Partial<Diff>[]): Diff {
  const joined = <List extends keyof Diff>(list: List) =>
    removeDuplicates<Diff[List][number]>(diffs.flatMap<Diff[List][number]>(diff => diff[list] ?? []))
  return {
    permissions: dangerFirst(joined('permissions')),
    connections: dangerFirst(joined('connections')),
    audit: dangerFirst(joined('audit')),
    drivers: joined('drivers'),
    notCompared: joined('notCompared'),
    assumptions: joined('assumptions'),
    notes: joined('notes'),
  }
}

/** Clusters have targets in common. */
const removeDuplicates = <T>(entries: readonly T[]): T[] => [
  ...new Map(entries.map(entry => [JSON.stringify(entry), entry])).values(),
]

const dangerFirst = <T extends DiffEntry>(entries: readonly T[]): T[] =>
  entries.toSorted((a, b) => Number(b.danger !== undefined) - Number(a.danger !== undefined))

/** A new workload is listed once, and not again for each value that changes one of its ports. */
function serializeEffect(entry: DiffEntry | ConnectionChange): string {
  if ('workload' in entry && entry.workload) return JSON.stringify([entry.from.name, entry.workload.change])
  const { target, location, relatedLocations, dependsOn, optInValues, ...effect } = entry
  return JSON.stringify(effect)
}

const listEntries = (diff: Diff): DiffEntry[] => [...diff.permissions, ...diff.connections, ...diff.drivers]

/**
 * The entries that a further comparison adds to a diff. They depend on `conditions`. A known entry that passes the check never
 * hides an entry that fails it; `withoutRepeatedOptIns` removes these duplicates at the end.
 */
export function keepNewEntries(diff: Diff, known: Diff, conditions: readonly string[]): Partial<Diff> {
  const notCompared = diff.notCompared.filter(
    ({ reason, passesDanger }) =>
      !known.notCompared.some(listed => listed.reason === reason && (passesDanger || !listed.passesDanger)),
  )
  const knownEffects = new Set(
    listEntries(known)
      .filter(({ optInValues }) => !optInValues)
      .map(serializeEffect),
  )
  const added = <Entry extends DiffEntry>(entries: readonly Entry[]) =>
    entries
      .filter(entry => !knownEffects.has(serializeEffect(entry)))
      .map(entry =>
        conditions.length > 0 ? { ...entry, dependsOn: [...conditions, ...(entry.dependsOn ?? [])] } : entry,
      )
  return {
    permissions: added(diff.permissions),
    connections: added(diff.connections),
    drivers: added(diff.drivers),
    notCompared,
  }
}

/** Removes the entries of invented values whose effect an earlier entry, or an entry of real values, has too. */
export function withoutRepeatedOptIns(diff: Diff): Diff {
  const withoutRepeats = <Entry extends DiffEntry>(entries: readonly Entry[]) => {
    const realFirst = entries.toSorted(
      (a, b) => Number(a.optInValues !== undefined) - Number(b.optInValues !== undefined),
    )
    const kept = new Set(distinctBy(realFirst, entry => entry.target + serializeEffect(entry)))
    return entries.filter(entry => !entry.optInValues || kept.has(entry))
  }
  const failingReasons = new Set(
    diff.notCompared.filter(({ passesDanger }) => !passesDanger).map(({ reason }) => reason),
  )
  return {
    ...diff,
    permissions: withoutRepeats(diff.permissions),
    connections: withoutRepeats(diff.connections),
    drivers: withoutRepeats(diff.drivers),
    notCompared: diff.notCompared.filter(({ reason, passesDanger }) => !passesDanger || !failingReasons.has(reason)),
  }
}
