import type { Change } from '../../../../yaml/change.ts'
import type { Place } from '../../../../yaml/path.ts'
import type { SpanEdit } from '../../../../yaml/span-edit.ts'
import type { Span } from '../../../../yaml/tree.ts'
import type { Annotation } from '../../model/sdewan/annotation.ts'
import type { BucketEntry, BucketValue } from '../../model/sdewan/entries.ts'

/** Edits in the annotation's JSON as a change of the document. */
export const editAnnotationJson = ({ path }: Annotation, edits: readonly SpanEdit[]): Change[] => [
  { op: 'edit', path, edits },
]

export const replaceJsonSpan = ({ start, end }: Span, newText: string): SpanEdit => ({ span: { start, end }, newText })

export const atEntryKey = (annotation: Annotation, { inside, node }: BucketEntry): Place =>
  annotation.at(inside, node.key)

/**
 * Removes entries or items together with their commas, with one edit per run of neighbors. `indexes` must be ascending.
 */
function removeJsonItems(parts: readonly Span[], indexes: readonly number[]): SpanEdit[] {
  const edits: SpanEdit[] = []
  for (let i = 0; i < indexes.length; i++) {
    const first = indexes[i] as number
    while (indexes[i + 1] === (indexes[i] as number) + 1) i++
    const last = indexes[i] as number
    const nextPart = parts[last + 1]
    const previousPart = parts[first - 1]
    const start = nextPart || !previousPart ? parts[first]?.start : previousPart.end
    const end = nextPart?.start ?? parts[last]?.end
    if (start !== undefined && end !== undefined) edits.push(replaceJsonSpan({ start, end }, ''))
  }
  return edits
}

export const removeBucketEntries = ({ json }: Annotation, entries: readonly BucketEntry[]): SpanEdit[] =>
  json?.type === 'mapping'
    ? removeJsonItems(
        json.entries,
        entries.map(({ index }) => index),
      )
    : []

export const removeBucketEntry = (annotation: Annotation, entry: BucketEntry): SpanEdit[] =>
  removeBucketEntries(annotation, [entry])

export const removeBucketValue = ({ list }: BucketEntry, { index }: BucketValue): SpanEdit[] =>
  list ? removeJsonItems(list.items, [index]) : []

/** A part of the JSON as written. */
export const jsonTextAt = ({ text }: Annotation, { start, end }: Span): string => text.slice(start, end)

/** Adds an entry after the last one, formatted like the others. */
export function addBucketEntry({ json, text }: Annotation, key: string, values: string): SpanEdit[] {
  if (json?.type !== 'mapping') return []
  const { entries } = json
  const last = entries.at(-1)
  if (!last) return [replaceJsonSpan({ start: json.start + 1, end: json.end - 1 }, `${JSON.stringify(key)}: ${values}`)]
  const before = entries.at(-2)
  const gap = before ? text.slice(before.end, last.start) : ', '
  const separator = /^\s*,\s*$/.test(gap) ? gap : ', '
  return [replaceJsonSpan({ start: last.end, end: last.end }, `${separator}${JSON.stringify(key)}: ${values}`)]
}
