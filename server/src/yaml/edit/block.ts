import type { YamlDocument } from '../document.ts'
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
import { deletion, insertion, type SpanEdit } from './span-edit.ts'
import { earliestChildStart, findChildLines, type Unit } from './unit.ts'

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

/** Like addToBlock, for a `body` whose lines already have their indentation. */
export function placeInBlock(
  document: YamlDocument,
  into: Collection,
  index: number,
  body: string,
): SpanEdit[] | undefined {
  const { text } = document
  const { length } = childrenOf(into)
  if (!isRegular(text, into, Math.min(index, length - 1))) return undefined
  const eol = detectLineEnding(text)
  const blank = isSpaced(document, into) ? eol : ''
  if (index >= length) return [insertion(findChildLines(document, into, length - 1).end, eol + blank + body)]
  const unit = findChildLines(document, into, index)
  if (!unit.inline) return [insertion(unit.start, body + eol + blank)]
  return [insertion(unit.head, body.slice(unit.column) + eol + blank + ' '.repeat(unit.column))]
}

/** Removes one of several children from a block collection, with its comments. */
export function removeFromBlock(document: YamlDocument, from: Collection, index: number): SpanEdit[] | undefined {
  const { text } = document
  if (!isRegular(text, from, index)) return undefined
  const unit = findChildLines(document, from, index)
  if (!unit.inline) return [deletion(...wholeLines(text, ...withBlanks(document, from, index, unit)))]
  const next = findChildLines(document, from, index + 1)
  const isNothingBetween = text.slice(unit.end, next.start).trim() === ''
  return [deletion(unit.head, isNothingBetween ? skipBlanks(text, next.start) : unit.end)]
}

/** The lines of a child, with the empty lines between it and the previous one, or the next one if it is the first. */
function withBlanks(document: YamlDocument, from: Collection, index: number, unit: Unit): [number, number] {
  const { text } = document
  let { start, end } = unit
  const below = afterBreak(text, end)
  if (below < text.length && !isBlankLine(text, below)) return [start, end]
  if (index === 0) {
    for (let line = below; line < text.length && isBlankLine(text, line); line = afterBreak(text, end))
      end = skipBlanks(text, line)
    return afterBreak(text, end) < text.length ? [start, end] : [start, unit.end]
  }
  const floor = earliestChildStart(document, from, index)
  for (
    let line = lineAbove(text, start);
    line !== undefined && line > floor && isBlankLine(text, line);
    line = lineAbove(text, start)
  ) {
    start = line
  }
  return [start, end]
}

/** Writes a value in a block: `head` after the colon or dash and `gap` spaces, the indented lines of `body` below. */
interface Replacement {
  head: string
  body: TextLines
  gap?: number
}

/** Replaces a block collection; `holder` is the child that contains it, undefined for the root. */
export function replaceBlock(
  document: YamlDocument,
  holder: Child | undefined,
  collection: Collection,
  { head, body, gap = 1 }: Replacement,
): SpanEdit[] | undefined {
  const { text } = document
  if (!isRegular(text, collection, 0)) return undefined
  const first = findChildLines(document, collection, 0)
  const { end } = findChildLines(document, collection, childrenOf(collection).length - 1)
  const eol = detectLineEnding(text)
  if (!holder || first.inline) return [{ span: { start: first.start, end }, newText: [head, ...body].join(eol) }]
  const at = offsetAfterHead(text, holder)
  if (at === undefined || at > first.start) return undefined
  const lines =
    body.length > 0
      ? { span: { start: first.start, end }, newText: body.join(eol) }
      : deletion(...wholeLines(text, first.start, end))
  return head ? [insertion(at, ' '.repeat(gap) + head), lines] : [lines]
}

/** The child starts a line in the first child's column, with only dashes before the first. No "? key" entries. */
function isRegular(text: string, collection: Collection, index: number): boolean {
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
