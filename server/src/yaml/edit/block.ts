import type { YamlDocument } from '../document.ts'
import { deletion, insertion, type SpanEdit } from '../span-edit.ts'
import { type Child, type Collection, childrenOf } from '../tree.ts'
import {
  afterBreak,
  columnOfOffset,
  detectLineEnding,
  indentAll,
  isBlankLine,
  lineAbove,
  lineStart,
  skipBlanks,
  wholeLines,
} from './lines.ts'
import type { TextLines } from './render.ts'
import { offsetAfterHead } from './slot.ts'
import { type ChildLines, earliestChildStart, findChildLines } from './unit.ts'

/** Adds a child to a block collection: before number `index`, or at the end. */
export function addToBlock(
  document: YamlDocument,
  into: Collection,
  index: number,
  lines: TextLines,
): SpanEdit[] | undefined {
  const first = childrenOf(into)[0]
  if (!first) return undefined
  const body = indentAll(lines, columnOfOffset(document.text, first.start))
  return placeInBlock(document, into, index, body.join(detectLineEnding(document.text)))
}

/**
 * Inserts already indented text into a block collection, before child `index` or at the end. Returns undefined if the
 * layout is too unusual to edit.
 */
export function placeInBlock(
  document: YamlDocument,
  collection: Collection,
  index: number,
  body: string,
): SpanEdit[] | undefined {
  const { text } = document
  const { length } = childrenOf(collection)
  if (!hasRegularLayout(text, collection, Math.min(index, length - 1))) return undefined
  const eol = detectLineEnding(text)
  const blankLine = isSpaced(document, collection) ? eol : ''
  if (index >= length) return [insertion(findChildLines(document, collection, length - 1).end, eol + blankLine + body)]
  const nextChild = findChildLines(document, collection, index)
  if (!nextChild.inline) return [insertion(nextChild.start, body + eol + blankLine)]
  // The next child shares its line with a dash ("- name: web"). The new child takes its place and pushes it down.
  return [insertion(nextChild.head, body.slice(nextChild.column) + eol + blankLine + ' '.repeat(nextChild.column))]
}

/** Removes one of several children from a block collection, with its comments. */
export function removeFromBlock(document: YamlDocument, from: Collection, index: number): SpanEdit[] | undefined {
  const { text } = document
  if (!hasRegularLayout(text, from, index)) return undefined
  const unit = findChildLines(document, from, index)
  if (!unit.inline) return [deletion(...wholeLines(text, ...withBlanks(document, from, index, unit)))]
  const next = findChildLines(document, from, index + 1)
  const isNothingBetween = text.slice(unit.end, next.start).trim() === ''
  return [deletion(unit.head, isNothingBetween ? skipBlanks(text, next.start) : unit.end)]
}

/**
 * Returns the range to delete for a child. If a blank line or the end of the text follows, the range includes the blank
 * lines above the child (below, for the first child), so that no double spacing remains.
 */
function withBlanks(
  document: YamlDocument,
  collection: Collection,
  index: number,
  childLines: ChildLines,
): [number, number] {
  const { text } = document
  let { start, end } = childLines
  const nextLineStart = afterBreak(text, end)
  if (nextLineStart < text.length && !isBlankLine(text, nextLineStart)) return [start, end]
  if (index === 0) {
    for (let line = nextLineStart; line < text.length && isBlankLine(text, line); line = afterBreak(text, end))
      end = skipBlanks(text, line)
    return afterBreak(text, end) < text.length ? [start, end] : [start, childLines.end]
  }
  const earliestStart = earliestChildStart(document, collection, index)
  for (
    let line = lineAbove(text, start);
    line !== undefined && line > earliestStart && isBlankLine(text, line);
    line = lineAbove(text, start)
  ) {
    start = line
  }
  return [start, end]
}

/**
 * The text of a new value. `head` follows the colon or dash after `gap` spaces, and the indented `body` lines go below
 * it.
 */
interface Replacement {
  head: string
  body: TextLines
  gap?: number
}

/**
 * Returns the text edits that replace a block mapping or sequence, or undefined if its layout is too unusual to edit.
 * `parent` is the entry or item whose value is the collection, and is undefined for the root.
 */
export function replaceBlock(
  document: YamlDocument,
  parent: Child | undefined,
  collection: Collection,
  { head, body, gap = 1 }: Replacement,
): SpanEdit[] | undefined {
  const { text } = document
  if (!hasRegularLayout(text, collection, 0)) return undefined
  const firstChild = findChildLines(document, collection, 0)
  const lastChild = findChildLines(document, collection, childrenOf(collection).length - 1)
  const span = { start: firstChild.start, end: lastChild.end }
  const eol = detectLineEnding(text)

  // The root, or a collection that starts on the line of its dash ("- name: web"), is replaced in place.
  if (!parent || firstChild.inline) return [{ span, newText: [head, ...body].join(eol) }]

  // Otherwise `head`, such as "[]", goes after the parent's colon, and `body` replaces the lines below it.
  const headOffset = offsetAfterHead(text, parent)
  if (headOffset === undefined || headOffset > span.start) return undefined
  const bodyEdit =
    body.length > 0 ? { span, newText: body.join(eol) } : deletion(...wholeLines(text, span.start, span.end))
  return head ? [insertion(headOffset, ' '.repeat(gap) + head), bodyEdit] : [bodyEdit]
}

/**
 * Checks whether a child can be edited line by line: only spaces and dashes precede the first child (no "? key"), and a
 * later child starts its own line in the same column.
 */
function hasRegularLayout(text: string, collection: Collection, index: number): boolean {
  const [first] = childrenOf(collection)
  const child = childrenOf(collection)[index]
  if (!first || !child || !/^[\s\ufeff-]*$/.test(text.slice(lineStart(text, first.start), first.start))) return false
  const start = lineStart(text, child.start)
  return (
    index === 0 ||
    (child.start - start === columnOfOffset(text, first.start) && skipBlanks(text, start) === child.start)
  )
}

/** The last two items of a sequence have empty lines between them. */
function isSpaced(document: YamlDocument, collection: Collection): boolean {
  const last = childrenOf(collection).length - 1
  if (collection.type !== 'sequence' || last < 1) return false
  const above = lineAbove(document.text, findChildLines(document, collection, last).start)
  return (
    above !== undefined && above > earliestChildStart(document, collection, last) && isBlankLine(document.text, above)
  )
}
