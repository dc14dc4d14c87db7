import { inlineCode } from '../../../../base/markdown.ts'
import { deref } from '../../../../yaml/fields.ts'
import { parseDocument } from '../../../../yaml/parse/parse-document.ts'
import type { Path } from '../../../../yaml/path.ts'
import { spotAt } from '../../../../yaml/spot.ts'
import type { Span } from '../../../../yaml/tree.ts'
import type { StringCompletion } from '../../../contract/editing.ts'
import type { AnyRole } from '../../model/model.ts'
import { type BucketEntry, readBucketEntries } from '../../model/sdewan/entries.ts'
import { findBucketValueFault } from '../../model/sdewan/label-values.ts'
import type { BucketNames } from '../../model/sdewan/names.ts'
import { grantsWrites, guardedResourcesOfRole } from '../../model/sdewan/own-resources.ts'

interface AnnotationContext {
  names: BucketNames
  role: AnyRole
  buckets: readonly string[]
}

/**
 * Builds the initial JSON of the annotation, with a key for each resource that the role can write. The bucket is a
 * dummy, so that the snippet grants nothing by accident.
 */
export function buildAnnotationSnippet(role: AnyRole, names: BucketNames): string {
  const writableResources = [...guardedResourcesOfRole(role, names, grantsWrites)].filter(resource =>
    names.resources.includes(resource),
  )
  const entries = (writableResources.length > 0 ? writableResources : names.resources.slice(0, 1)).map(
    key => `  "${key}": ["\${1:my-bucket}"]`,
  )
  return `{\n${entries.join(',\n')}\n}`
}

/**
 * Completes the JSON of the permission annotation, {"resource": ["bucket"]}, where a bucket is a label value. `text`
 * contains `cursorMark` at the cursor.
 */
export function completeBucketAnnotation(
  text: string,
  cursorMark: string,
  annotationContext: AnnotationContext,
): StringCompletion[] {
  const cursorOffset = text.indexOf(cursorMark)
  const { root } = parseDocument(text, { format: 'json' })
  const spot = cursorOffset < 0 ? undefined : spotAt(root, cursorOffset + 1)
  if (!spot || spot.span.start > cursorOffset) return []
  const token = tokenAt(text, spot.span, cursorOffset + cursorMark.length)
  const { path, part } = spot
  // The string lacks its enclosing bracket or brace, which would have to be inserted before the opening quote.
  const isUnenclosed = token.quote === '' && part === 'value' && path.length < 2
  if (token.lacksComma || isUnenclosed || path.length > 2 || typeof path[1] === 'string') return []
  const entries = readBucketEntries(deref(root))
  return path.length === 0 || part === 'key'
    ? keys(entries, token, annotationContext, path.length === 0)
    : values(entries, token, path, cursorMark, annotationContext)
}

/** The word at the cursor. */
interface WordAtCursor {
  /** Without the opening quote, but with the closing one. */
  span: Span
  /** The opening quote, if it is missing. */
  quote: string
  /** Whether a colon follows. */
  hasColon: boolean
  /** Whether a comma is missing before or after the word, so that no suggestion would be valid JSON. */
  lacksComma: boolean
}

/**
 * Finds the text that a completion replaces; for an unclosed string, only the part before the cursor. `quote` is the
 * opening quote that still has to be inserted, or ''.
 */
function tokenAt(text: string, { start, end }: Span, cursor: number): WordAtCursor {
  const isQuoted = text[start] === '"'
  const isClosed = isQuoted && /^[^\s,:[\]{}]*"$/.test(text.slice(cursor, end))
  const wordEnd = isClosed || !isQuoted ? end : cursor
  const textAfter = text.slice(wordEnd).trimStart()
  return {
    span: { start: isQuoted ? start + 1 : start, end: wordEnd },
    quote: isQuoted ? '' : '"',
    hasColon: textAfter.startsWith(':'),
    lacksComma: /[^[{,:]/.test(text.slice(0, start).trimEnd().slice(-1)) || /^["[{]/.test(textAfter),
  }
}

/**
 * Suggests the resources that the webhook guards and that are not keys yet, starting with those in the role's rules.
 */
function keys(
  entries: readonly BucketEntry[],
  token: WordAtCursor,
  { names, role }: AnnotationContext,
  needsBraces: boolean,
): StringCompletion[] {
  const existingKeys = new Set(entries.map(({ key }) => key))
  const roleResources = guardedResourcesOfRole(role, names, () => true)
  const rank = (resource: string): number => (roleResources.has(resource) ? 0 : 1)
  return [...names.resources]
    .filter(resource => !existingKeys.has(resource))
    .sort((a, b) => rank(a) - rank(b))
    .map(resource => ({
      label: resource,
      ...(roleResources.has(resource) && { detail: "in this role's rules" }),
      documentation: () =>
        `Allows the role's subjects to write ${inlineCode(resource)} with the label values in the list.`,
      span: token.span,
      ...keyTexts(resource, token, needsBraces),
    }))
}

function keyTexts(
  resource: string,
  token: WordAtCursor,
  isWhole: boolean,
): Pick<StringCompletion, 'newText' | 'snippet'> {
  const key = `${token.quote}${resource}"`
  if (token.hasColon) return { newText: key }
  const body = (inside: string) => (isWhole ? `{${key}: ["${inside}"]}` : `${key}: ["${inside}"]`)
  return { newText: body(''), snippet: body('$1') }
}

/** Suggests the known buckets that are not in the list yet. */
function values(
  entries: readonly BucketEntry[],
  { span, quote }: WordAtCursor,
  path: Path,
  cursorMark: string,
  { buckets, names }: AnnotationContext,
): StringCompletion[] {
  const existingValues = new Set(entries.find(({ key }) => key === path[0])?.values.map(({ pattern }) => pattern))
  const listedPatterns = entries.flatMap(({ values }) => values.flatMap(({ pattern }) => pattern ?? []))
  return [...new Set([...buckets, ...listedPatterns.filter(bucket => findBucketValueFault(bucket) === undefined), '*'])]
    .filter(bucket => !existingValues.has(bucket) && !bucket.includes(cursorMark))
    .map(bucket => ({
      label: bucket,
      detail: bucket === '*' ? 'every bucket' : names.label,
      span,
      newText: path.length === 1 ? `["${bucket}"]` : `${quote}${bucket}"`,
    }))
}
