import type { ConnectionChange, Diff, DiffEntry } from '../../api/diff.ts'
import { distinctBy } from '../../base/distinct-by.ts'

/** Combines the diffs of several clusters. Identical entries are listed once, and dangerous ones come first. */
export function mergeDiffs(diffs: readonly Partial<Diff>[]): Diff {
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

/** Removes the duplicates that arise when clusters share targets. */
const removeDuplicates = <T>(entries: readonly T[]): T[] => [
  ...new Map(entries.map(entry => [JSON.stringify(entry), entry])).values(),
]

const dangerFirst = <T extends DiffEntry>(entries: readonly T[]): T[] =>
  entries.toSorted((a, b) => Number(b.danger !== undefined) - Number(a.danger !== undefined))

/**
 * Returns a deduplication key for an entry's effect. An added or removed workload is keyed by name, so that it is not
 * listed again for each chart value that changes its ports.
 */
function serializeEffect(entry: DiffEntry | ConnectionChange): string {
  if ('workload' in entry && entry.workload) return JSON.stringify([entry.from.name, entry.workload.change])
  const { target, location, relatedLocations, dependsOn, optInValues, ...effect } = entry
  return JSON.stringify(effect)
}

const listEntries = (diff: Diff): DiffEntry[] => [...diff.permissions, ...diff.connections, ...diff.drivers]

/**
 * Returns the entries of `diff` that are not in `knownDiff`, marked as depending on `conditions`. A known entry that is
 * exempt from `--fail-on danger` never hides an entry that is not. `withoutRepeatedOptIns` removes the resulting
 * duplicates at the end.
 */
export function keepNewEntries(diff: Diff, knownDiff: Diff, conditions: readonly string[]): Partial<Diff> {
  const notCompared = diff.notCompared.filter(
    ({ reason, passesDanger }) =>
      !knownDiff.notCompared.some(
        knownEntry => knownEntry.reason === reason && (passesDanger || !knownEntry.passesDanger),
      ),
  )
  const knownEffects = new Set(
    listEntries(knownDiff)
      .filter(({ optInValues }) => !optInValues)
      .map(serializeEffect),
  )
  const filterNewEntries = <Entry extends DiffEntry>(entries: readonly Entry[]) =>
    entries
      .filter(entry => !knownEffects.has(serializeEffect(entry)))
      .map(entry =>
        conditions.length > 0 ? { ...entry, dependsOn: [...conditions, ...(entry.dependsOn ?? [])] } : entry,
      )
  return {
    permissions: filterNewEntries(diff.permissions),
    connections: filterNewEntries(diff.connections),
    drivers: filterNewEntries(diff.drivers),
    notCompared,
  }
}

/**
 * A chart is compared several times: with its own Helm values, and with values that enable its optional features, such
 * as vault.enabled=true. This removes the entries that the extra comparisons merely repeat.
 */
export const withoutRepeatedOptIns = (diff: Diff): Diff => ({
  ...diff,
  permissions: removeRepeatedEffects(diff.permissions),
  connections: removeRepeatedEffects(diff.connections),
  drivers: removeRepeatedEffects(diff.drivers),
  notCompared: preferFailingEntries(diff.notCompared),
})

/** Drops an entry that needs optional values if its effect also occurs without them, or in an earlier entry. */
function removeRepeatedEffects<Entry extends DiffEntry>(entries: readonly Entry[]): Entry[] {
  const isOptIn = ({ optInValues }: Entry) => optInValues !== undefined
  const optInsLast = entries.toSorted((a, b) => Number(isOptIn(a)) - Number(isOptIn(b)))
  const firstOfEachEffect = new Set(distinctBy(optInsLast, entry => entry.target + serializeEffect(entry)))
  return entries.filter(entry => !isOptIn(entry) || firstOfEachEffect.has(entry))
}

/** If a change is listed both as failing and as passing `--fail-on danger`, keeps only the failing entry. */
function preferFailingEntries(entries: Diff['notCompared']): Diff['notCompared'] {
  const failingReasons = new Set(entries.filter(({ passesDanger }) => !passesDanger).map(({ reason }) => reason))
  return entries.filter(({ reason, passesDanger }) => !(passesDanger && failingReasons.has(reason)))
}
