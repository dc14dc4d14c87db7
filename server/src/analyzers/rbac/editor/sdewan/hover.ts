import { inlineCode, joinParagraphs } from '../../../../base/markdown.ts'
import { deref } from '../../../../yaml/fields.ts'
import { parseDocument } from '../../../../yaml/parse/parse-document.ts'
import { spotAt } from '../../../../yaml/spot.ts'
import type { Span } from '../../../../yaml/tree.ts'
import { formatShortList, joinShortList } from '../../../shared/quoting.ts'
import { type BucketEntry, readBucketEntries } from '../../model/sdewan/entries.ts'
import { evaluateBucketKey } from '../../model/sdewan/keys.ts'
import type { BucketNames } from '../../model/sdewan/names.ts'
import { isMatchAllPattern } from '../../model/sdewan/pattern.ts'

/** What the key or value under the pointer allows. */
export function bucketAnnotationHover(
  text: string,
  offset: number,
  names: BucketNames,
): { markdown: string; span: Span } | undefined {
  const { root, problems } = parseDocument(text, { format: 'json' })
  const spot = spotAt(root, offset)
  const entry = spot && entryAt(readBucketEntries(deref(root)), spot.path[0], spot.span)
  if (!spot || !entry) return undefined
  const [, index] = spot.path
  const value = typeof index === 'number' ? entry.values[index]?.pattern : undefined
  if (index !== undefined && value === undefined) return undefined
  const invalidJsonNote =
    problems.length > 0 ? 'The webhook ignores the whole annotation, because it is not valid JSON.' : undefined
  const description = value === undefined ? formatEntry(entry, names) : formatValue(value, entry, names)
  return { markdown: joinParagraphs(invalidJsonNote, description), span: spot.span }
}

/** If a key is repeated, the entry that contains the span. */
const entryAt = (entries: readonly BucketEntry[], key: string | number | undefined, span: Span) =>
  entries.find(({ node }) => node.start <= span.start && span.end <= node.end) ??
  entries.find(entry => entry.key === key)

const WRITES = 'create, update, patch and delete'

function formatEntry(entry: BucketEntry, names: BucketNames): string {
  const { key, values, lost } = entry
  if (lost) return `${inlineCode(key)} is repeated below, and only the last one counts.`
  const patterns = values.flatMap(({ pattern }) => (pattern ? [pattern] : []))
  const { matched } = evaluateBucketKey(key, names)
  if (matched.length === 0) return `${inlineCode(key)} matches no guarded resource, so the entry allows nothing.`
  if (patterns.length === 0)
    return `${formatResources(key, matched)}\n\nThe list is empty, so the entry allows nothing.`
  return `${formatResources(key, matched)}\n\nAllows ${WRITES} of objects ${formatLabels(patterns, names)}, if RBAC also allows it.`
}

function formatValue(value: string, entry: BucketEntry, names: BucketNames): string {
  const { matched } = evaluateBucketKey(entry.key, names)
  if (matched.length === 0) return `Allows nothing, because ${inlineCode(entry.key)} matches no guarded resource.`
  return `Allows ${WRITES} of ${formatShortList(matched, inlineCode)} ${formatLabels([value], names)}, if RBAC also allows it.`
}

function formatResources(key: string, matched: readonly string[]): string {
  if (matched.length === 1 && matched[0] === key) return `Objects of ${inlineCode(key)}.`
  const resourceList = matched.map(inlineCode).join(', ')
  return `${inlineCode(key)} matches ${matched.length} guarded resource${matched.length === 1 ? '' : 's'}: ${resourceList}.`
}

const formatLabels = (patterns: readonly string[], { label }: BucketNames): string =>
  patterns.some(isMatchAllPattern)
    ? `with any label ${inlineCode(label)}`
    : `whose label ${inlineCode(label)} matches ${joinShortList(patterns, 'or', inlineCode)}`
