/** Finds the characters from web pages and word processors that YAML does not read like their ASCII lookalikes. */

import type { YamlDocument } from '../document.ts'
import { lineAt, readLine } from '../lines.ts'
import type { SpanEdit } from '../span-edit.ts'
import { listNodes } from '../walk.ts'

const LOOKALIKES = [
  { characters: '\u00a0\u202f', name: 'a non-breaking space', ascii: ' ' },
  { characters: '\u200b\u2060', name: 'a zero-width space', ascii: '' },
  { characters: '\u2010\u2011\u2013\u2014\u2212', name: 'a typographic dash', ascii: '-' },
  { characters: '“”‘’', name: 'a curly quote' },
]

const SPACE = String.raw`[ \u00a0\u202f\u200b\u2060]`
const DASH = String.raw`[-\u2010\u2011\u2013\u2014\u2212]`

/** The space after a dash or colon. After an ordinary space, a lookalike is a part of the value. */
const SEPARATOR = `(?: +|${SPACE}+)`

/** The layout of a line: its indentation, the dashes of items, and a key with the space after it, such as "  - name: ". */
const LAYOUT = new RegExp(`^${SPACE}*(?:${DASH}${SEPARATOR})*(?:[\\w./-]+:${SEPARATOR})?`)

/** A text that opens with a straight quote and closes with a curly one, such as `"web”`. It ends at that quote. */
const CURLY_CLOSING = /(?:^|[ [{,])(["'])[^"'‘’“”]*[‘’“”](?= *(?:[,\]}]|$))/

const findLookalike = (character: string) => LOOKALIKES.find(({ characters }) => characters.includes(character))

/** Lists the columns of the lookalikes in a line's layout. In a key or value, such a character can be part of a name. */
export const listLayoutLookalikes = (line: string): number[] =>
  (LAYOUT.exec(line)?.[0] ?? '').split('').flatMap((character, column) => (findLookalike(character) ? column : []))

/** Finds a curly quote that should close the straight quote `opener`. */
export function findCurlyClosingQuote(line: string): { column: number; opener: string } | undefined {
  const match = CURLY_CLOSING.exec(line)
  return match?.[1] ? { column: match.index + match[0].length - 1, opener: match[1] } : undefined
}

/** "a non-breaking space (U+00A0)" */
export const nameLookalike = (character: string): string =>
  `${findLookalike(character)?.name} (U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')})`

/**
 * Returns the edits that replace the lookalikes which cause an error, or [] if its line has none. Pasted text has such
 * spaces in the layout of every line, so these are replaced too. A dash in another line can be a part of a text.
 */
export function listLookalikeEdits(document: YamlDocument, errorOffset: number): SpanEdit[] {
  const { text, lineStarts } = document
  const errorLine = lineAt(lineStarts, errorOffset)
  const lineText = readLine(document, errorLine)
  const toAscii = (offset: number) => findLookalike(text.charAt(offset))?.ascii ?? ''
  const toEdit = (start: number, newText: string): SpanEdit => ({ span: { start, end: start + 1 }, newText })
  if (listLayoutLookalikes(lineText).length > 0)
    return listLayoutOffsets(document)
      .filter(offset => toAscii(offset) !== '-' || lineAt(lineStarts, offset) === errorLine)
      .map(offset => toEdit(offset, toAscii(offset)))
  const quote = findCurlyClosingQuote(lineText)
  return quote ? [toEdit((lineStarts[errorLine] ?? 0) + quote.column, quote.opener)] : []
}

/** Lists the lookalikes in the layout of all lines, apart from the lines inside a quoted or block text. */
function listLayoutOffsets(document: YamlDocument): number[] {
  const { root, lineStarts } = document
  const linesInTexts = new Set<number>()
  for (const node of listNodes(root)) {
    if (node.type !== 'scalar' || node.style === 'plain') continue
    for (let line = lineAt(lineStarts, node.start) + 1; (lineStarts[line] ?? Infinity) < node.end; line++)
      linesInTexts.add(line)
  }
  return lineStarts.flatMap((lineStart, line) =>
    linesInTexts.has(line) ? [] : listLayoutLookalikes(readLine(document, line)).map(column => lineStart + column),
  )
}
