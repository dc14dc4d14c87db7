import { isBlockCollection, isEntry } from '../change-target.ts'
import type { YamlDocument } from '../document.ts'
import { type Child, type Collection, childrenOf, type Node } from '../tree.ts'
import {
  afterBreak,
  breakBefore,
  columnOfOffset,
  indentOfLine,
  lineEnd,
  lineStart,
  skipBlanks,
  startsLine,
} from './lines.ts'
import { offsetAfterColon } from './slot.ts'

/** The lines of a child of a block collection. */
export interface ChildLines {
  /** The start of its first line, including its comment lines; with `inline`, the start of the child itself. */
  start: number
  /** The start of the child. */
  head: number
  /**
   * The end of its last line, before the break. Includes comments at the end of the line, and deeper comment lines
   * below.
   */
  end: number
  /** The column of the child. */
  column: number
  /** There is other text before it on its line: the dash of an item, or a "?". */
  inline: boolean
}

/**
 * Returns the text range of an entry or item, including its comments. `head` is where the child itself starts, and
 * `inline` means that other text, such as a dash, precedes it on its line.
 */
export function findChildLines(document: YamlDocument, collection: Collection, index: number): ChildLines {
  const { text } = document
  const child = childrenOf(collection)[index] as Child
  const column = columnOfOffset(text, child.start)
  const end = endWithComments(text, lineEnd(text, contentEnd(document, child)), column)
  if (!startsLine(text, child.start)) return { start: child.start, head: child.start, end, column, inline: true }
  const start = isHeaderLine(document, collection, index)
    ? lineStart(text, child.start)
    : startWithComments(text, lineStart(text, child.start), column, earliestChildStart(document, collection, index))
  return { start, head: child.start, end, column, inline: false }
}

/** Comments above the first line of a document apply to the whole document. */
const isHeaderLine = (document: YamlDocument, collection: Collection, index: number): boolean =>
  index === 0 && collection === document.root

/** Text before this offset belongs to the previous sibling, or to the collection's key. */
export function earliestChildStart(document: YamlDocument, collection: Collection, index: number): number {
  const before = childrenOf(collection)[index - 1]
  return before ? contentEnd(document, before) : 0
}

/** Extends `start` over the comment lines directly above it in the same column, but not past the offset `floor`. */
function startWithComments(text: string, start: number, column: number, floor: number): number {
  let first = start
  for (;;) {
    const before = breakBefore(text, first)
    if (before === undefined) return first
    const line = lineStart(text, before)
    if (line < floor || indentOfLine(text, line) !== column || text[line + column] !== '#') return first
    first = line
  }
}

/**
 * Extends `end` over the following comment lines that are indented deeper than `column`, and the blank lines between
 * them.
 */
function endWithComments(text: string, end: number, column: number): number {
  let extendedEnd = end
  let previousLineEnd = end
  for (;;) {
    const lineOffset = afterBreak(text, previousLineEnd)
    if (lineOffset === previousLineEnd) return extendedEnd
    const contentStart = skipBlanks(text, lineOffset)
    const currentLineEnd = lineEnd(text, contentStart)
    const isComment = text[contentStart] === '#' && contentStart - lineOffset > column
    if (isComment) extendedEnd = currentLineEnd
    else if (contentStart !== currentLineEnd) return extendedEnd
    previousLineEnd = currentLineEnd
  }
}

/** The end of a child's content, before the white space and comments after it. */
export function contentEnd(document: YamlDocument, child: Child): number {
  const least = isEntry(child) ? (offsetAfterColon(document.text, child.key) ?? child.key.end) : child.start
  return Math.max(least, nodeEnd(document, child.value))
}

/** The end of a node's content, before the white space and comments after it. */
export function nodeEnd(document: YamlDocument, node: Node): number {
  const last = isBlockCollection(node) ? childrenOf(node).at(-1) : undefined
  return last ? contentEnd(document, last) : node.end
}
