import type { ConnectionChange, Diff, DiffEntry } from '../../api/diff.ts'

/** Combines the diffs of several clusters. Identical entries are listed once, and dangerous ones come first. */
export function joinDiffs(diffs: readonly Partial<Diff>[]): Diff {
  const joined = <List extends keyof Diff>(list: List) =>
    removeDuplicates<Diff[List][number]>(diffs.flatMap<Diff[List][number]>(diff => diff[list] ?? []))
  return {
    permissions: dangerFirst(joined('permissions')),
    connections: dangerFirst(joined('connections')),
    audit: joined('audit'),
    drivers: joined('drivers'),
    notCompared: joined('notCompared'),
    assumptions: joined('assumptions'),
    notes: joined('notes'),
  }
}

/** Clusters have deployments in common. */
const removeDuplicates = <T>(entries: readonly T[]): T[] => [
  ...new Map(entries.map(entry => [JSON.stringify(entry), entry])).values(),
]

const dangerFirst = <T extends DiffEntry>(entries: readonly T[]): T[] =>
  entries.toSorted((a, b) => Number(b.danger !== undefined) - Number(a.danger !== undefined))

/** A new workload is listed once, and not again for each value that changes one of its ports. */
function serializeEffect(entry: DiffEntry | ConnectionChange): string {
  if ('workload' in entry && entry.workload)
    return JSON.stringify([entry.from.name, entry.workload.change, entry.danger])
  const { deployment, location, relatedLocations, dependsOn, ...effect } = entry
  return JSON.stringify(effect)
}

/** What a further comparison adds to a diff. Its entries depend on `conditions`. */
export function keepNewEntries(diff: Diff, known: Diff, conditions: readonly string[]): Partial<Diff> {
  const knownReasons = new Set(known.notCompared.map(({ reason }) => reason))
  const notCompared = diff.notCompared.filter(({ reason }) => !knownReasons.has(reason))
  const knownEffects = new Set([...known.permissions, ...known.connections, ...known.drivers].map(serializeEffect))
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
