/** Compares and merges the lists of permissions, or of their holders, that several clusters give. */

import { memoizeByObject, once } from '../../base/memoize.ts'
import { FILES_NAMESPACE_REASON } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { Row } from '../../workspace/answers/rows.ts'
import { definesParticipant } from '../../workspace/target-selection/query.ts'
import { isEntryPoint, type Target } from '../../workspace/targets/target.ts'
import type { Place } from '../../yaml/path.ts'

export interface Entry {
  object: KubernetesObject
  at: Place
  /** The subject, in a list of holders. */
  kind?: string
  name?: string
  namespace?: string | null
}

export interface List<R extends Entry, Default> {
  rows: readonly R[]
  notes?: string[]
  byDefault: Default[]
  dependsOn: string[]
}

export interface FingerprintedList<R extends Entry, Default> extends List<R, Default> {
  /** The namespace that the files are applied to. */
  namespace: string
  targets: readonly Target[]
  /** The content of each row. */
  meanings(): ReadonlySet<string>
  /** A fingerprint of the rows' content, ignoring source locations. */
  grants(): string
  /** A fingerprint of the rows' source locations, which is independent of the namespace. */
  places(): string
}

type AnyList = FingerprintedList<Entry, unknown>

/** Adds lazy fingerprints, so that overlays with the same result are shown once. They ignore the caveat that the files specify no namespace. */
export function withFingerprints<R extends Entry, Default>(
  list: List<R, Default>,
  namespace: string,
  targets: readonly Target[],
): FingerprintedList<R, Default> {
  const { rows, dependsOn } = list
  const caveats = dependsOn.filter(reason => reason !== FILES_NAMESPACE_REASON)
  return {
    ...list,
    namespace,
    targets,
    meanings: once(() => new Set(rows.map(serializeEntry))),
    grants: once(() => [...rows.map(serializeEntry), ...caveats].sort().join()),
    places: once(() => JSON.stringify([rows.map(({ object, at }) => [object.uri, object.index, at]), caveats.length])),
  }
}

/** Serializes a row without its source location, and without those of its steps. */
const serializeEntry = memoizeByObject((entry: Entry): string =>
  JSON.stringify(entry, (key, value) => (key === 'object' || key === 'at' ? undefined : value)),
)

/** The same files applied to another namespace produce different row texts, but are not a real alternative. */
export const isSameList = (a: AnyList, b: AnyList): boolean =>
  a.grants() === b.grants() || (a.namespace !== b.namespace && a.places() === b.places())

/** Whether a list of holders is for one chart or kustomization of a larger cluster. It then only speaks of its own accounts. */
export const isPartOf = ({ targets: [target, ...others] }: AnyList, whole: AnyList): boolean =>
  target !== undefined &&
  others.length === 0 &&
  !isEntryPoint(target) &&
  whole.targets.length > 1 &&
  whole.targets.includes(target) &&
  whole.rows.every(({ kind }) => kind !== undefined)

function lacksEntry(list: AnyList, entry: Entry, whole: AnyList): boolean {
  if (list.meanings().has(serializeEntry(entry))) return false
  const account = { type: 'account', name: entry.name, namespace: entry.namespace || undefined } as const
  const isOwn = () =>
    entry.kind === 'ServiceAccount' && list.targets.some(target => definesParticipant(target, account))
  return !isPartOf(list, whole) || isOwn()
}

export const hasSameEntries = (known: AnyList, list: AnyList): boolean =>
  isSameList(known, list) || (isPartOf(list, known) && !known.rows.some(entry => lacksEntry(list, entry, known)))

/** Adds `onlyIn`, the names of the clusters that have the entry, to each entry that one of the likely clusters lacks. */
export const withTargets = <R extends Entry>(
  entries: readonly R[],
  rows: readonly Row<AnyList>[],
  likely: readonly Row<AnyList>[],
  shown: Row<AnyList>,
): (R & { onlyIn?: string[] })[] =>
  entries.map(entry => {
    if (!likely.some(({ value }) => lacksEntry(value, entry, shown.value))) return entry
    const having = rows.filter(({ value }) => value.meanings().has(serializeEntry(entry)))
    return { ...entry, onlyIn: having.map(({ name }) => name) }
  })

export function mergeEntries<R extends Entry>(rows: readonly R[], others: readonly R[]): R[] {
  const known = new Set(others.length > 0 ? rows.map(serializeEntry) : [])
  return [
    ...rows,
    ...new Map(others.flatMap(row => (known.has(serializeEntry(row)) ? [] : [[serializeEntry(row), row]]))).values(),
  ]
}
