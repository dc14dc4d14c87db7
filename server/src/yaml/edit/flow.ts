import { isEntry } from '../change-target.ts'
import type { YamlDocument } from '../document.ts'
import { deletion, insertion, type SpanEdit } from '../span-edit.ts'
import { type Child, type Collection, childrenOf } from '../tree.ts'
import {
  columnOfOffset,
  indentAll,
  indentOfLine,
  lineEnd,
  lineStart,
  skipBlanks,
  skipSpaceAndComments,
  startsLine,
  wholeLines,
} from './lines.ts'
import type { TextLines } from './render.ts'
import { hasNoText } from './slot.ts'
import type { DocumentStyle } from './style.ts'
import { contentEnd, findChildLines } from './unit.ts'

/** Adds a child to a flow collection: before number `index`, or at the end. */
export function addToFlow(
  document: YamlDocument,
  into: Collection,
  index: number,
  lines: TextLines,
  style: DocumentStyle,
): SpanEdit[] | undefined {
  const { text } = document
  if (!hasBrackets(text, into)) return undefined
  const children = childrenOf(into)
  if (children.length === 0) {
    const pad = ' '.repeat(indentOfLine(text, lineStart(text, into.start)))
    return addToEmpty(text, into, lines.join(style.break + pad))
  }
  return index < children.length
    ? addBefore(document, into, index, lines, style)
    : addAfter(document, into, lines, style)
}

/** Inserts the first child into empty brackets, before any comment in them. */
function addToEmpty(text: string, into: Collection, body: string): SpanEdit[] {
  const inside = insideOf(into)
  if (text.slice(inside.start, inside.end).trim() !== '') return [insertion(inside.start, body)]
  return [{ span: inside, newText: body }]
}

/** Inserts into a flow collection before child `index`, on a separate line if that child starts its line. */
function addBefore(
  document: YamlDocument,
  collection: Collection,
  index: number,
  lines: TextLines,
  style: DocumentStyle,
): SpanEdit[] {
  const nextChild = findChildLines(document, collection, index)
  if (nextChild.inline)
    return [insertion(nextChild.head, `${oneLine(lines)},${gapIn(document, collection) ?? style.space()}`)]
  return [insertion(nextChild.start, `${indentAll(lines, nextChild.column).join(style.break)},${style.break}`)]
}

/** Appends a child to a non-empty flow collection, on its own line if the last child has its own line. */
function addAfter(document: YamlDocument, into: Collection, lines: TextLines, style: DocumentStyle): SpanEdit[] {
  const { text } = document
  const last = childrenOf(into).at(-1)
  if (!last) return []
  const end = contentEnd(document, last)
  const comma = commaAfter(text, end)
  if (!startsLine(text, last.start)) {
    if (comma !== undefined) return [insertion(comma + 1, ` ${oneLine(lines)}`)]
    return [insertion(end, `${commaAfterLast(last)}${gapIn(document, into) ?? style.space()}${oneLine(lines)}`)]
  }
  const body = style.break + indentAll(lines, columnOfOffset(text, last.start)).join(style.break)
  if (comma !== undefined) return [insertion(afterComment(text, comma + 1), `${body},`)]
  return [insertion(end, commaAfterLast(last)), insertion(afterComment(text, end), body)]
}

/**
 * Removes `count` consecutive children from a flow collection with their commas. Whole lines are removed if they
 * contain nothing else.
 */
export function removeFromFlow(
  document: YamlDocument,
  collection: Collection,
  index: number,
  count: number,
): SpanEdit[] | undefined {
  const { text } = document
  const children = childrenOf(collection)
  const child = children[index]
  if (!child) return undefined
  const end = endOfItem(document, collection, index + count - 1)
  // A single pair in a flow sequence, as in [a: 1], is a mapping without braces.
  if (!hasBrackets(text, collection))
    return children.length === count ? [{ span: { start: child.start, end }, newText: '{}' }] : undefined
  const trailingComma = commaAfter(text, end)
  const removalEnd = trailingComma === undefined ? end : trailingComma + 1
  if (children.length === count) return removeOnly(text, collection, child.start, removalEnd)
  const wholeLineEdits = isAlone(text, child.start, removalEnd)
    ? [deletion(...wholeLines(text, findChildLines(document, collection, index).start, lineEnd(text, removalEnd)))]
    : undefined
  if (trailingComma !== undefined)
    return (
      wholeLineEdits ?? [
        deletion(...includeAdjacentSpaces(text, child.start, removalEnd, index + count === children.length)),
      ]
    )
  // No comma follows the last child, so the comma before it is removed instead.
  const precedingComma = commaAfter(text, endOfItem(document, collection, index - 1))
  if (precedingComma === undefined) return undefined
  if (!wholeLineEdits && text.slice(precedingComma + 1, child.start).trim() === '')
    return [deletion(precedingComma, removalEnd)]
  return [deletion(precedingComma, precedingComma + 1), ...(wholeLineEdits ?? [deletion(child.start, removalEnd)])]
}

function removeOnly(text: string, from: Collection, start: number, stop: number): SpanEdit[] {
  const inside = insideOf(from)
  const around = text.slice(inside.start, start) + text.slice(stop, inside.end)
  return [around.trim() === '' ? deletion(inside.start, inside.end) : deletion(start, stop)]
}

/**
 * Extends a child's range over its trailing spaces, or over its leading spaces if it ends the collection or the line.
 */
function includeAdjacentSpaces(text: string, start: number, stop: number, isLast: boolean): [number, number] {
  const next = skipBlanks(text, stop)
  if (!isLast && next < lineEnd(text, stop) && text[next] !== '#') return [start, next]
  let first = start
  while (text[first - 1] === ' ' || text[first - 1] === '\t') first--
  return [first, stop]
}

/** The lines from `start` to `stop` contain nothing else, except comments. */
function isAlone(text: string, start: number, stop: number): boolean {
  const next = skipBlanks(text, stop)
  return startsLine(text, start) && (next === lineEnd(text, stop) || text[next] === '#') && next < text.length
}

/** Directly after a colon without a value, the comma would be part of the key. */
const commaAfterLast = (last: Child): string => (isEntry(last) && hasNoText(last.value) ? ' ,' : ',')

const oneLine = (lines: TextLines): string => lines.map(line => line.trim()).join(' ')

/** The text between a comma and the next child in this collection. */
function gapIn(document: YamlDocument, collection: Collection): string | undefined {
  const { text } = document
  const second = childrenOf(collection)[1]
  const comma = second && commaAfter(text, endOfItem(document, collection, 0))
  if (!second || comma === undefined || lineStart(text, second.start) > comma) return undefined
  return text.slice(comma + 1, second.start)
}

function endOfItem(document: YamlDocument, collection: Collection, index: number): number {
  const child = childrenOf(collection)[index]
  return child ? contentEnd(document, child) : collection.end
}

/** The offset of the next comma, if it follows directly. */
function commaAfter(text: string, end: number): number | undefined {
  const at = skipSpaceAndComments(text, end)
  return text[at] === ',' ? at : undefined
}

/** Returns the end of the line if a comment follows `offset`, and otherwise `offset`. */
function afterComment(text: string, offset: number): number {
  return text[skipBlanks(text, offset)] === '#' ? lineEnd(text, offset) : offset
}

const insideOf = (node: Collection) => ({ start: node.start + 1, end: node.end - 1 })

/** The collection has both of its brackets: it is not a single pair in a list, or an invalid text. */
export function hasBrackets(text: string, node: Collection): boolean {
  const pair = text.charAt(node.start) + text.charAt(node.end - 1)
  return pair === (node.type === 'mapping' ? '{}' : '[]')
}
