import type { YamlDocument } from '../../../yaml/document.ts'
import { lineAt } from '../../../yaml/lines.ts'

/** A line of block YAML with content. */
interface ContentLine {
  /** The column of its first character. */
  indent: number
  /** "- " for each item that begins here. */
  dashes: string
  /** It ends in a key without a value. */
  isOpen: boolean
}

/** A place for the first word of a line. */
export interface IndentCandidate {
  /** Inserted before the word: indentation and a dash. */
  text: string
  /** The number of characters before the word that are removed: spaces, and the dash. */
  outdent: number
  /** The typed dash, if it is removed. */
  dash?: string
}

/**
 * The text to insert before the first word of a line so that the word continues the lines above: indentation, a dash,
 * both, or nothing. Editors put the cursor below a dash or a key, not where the next key or item belongs. The most
 * likely text comes first. Whether a key or item is allowed there is checked elsewhere. `dash`: the one that is typed
 * before the word. Only a word that `isNew` can also belong to a list or mapping in another column.
 */
export function findIndentCandidates(
  document: YamlDocument,
  wordStart: number,
  { dash, isNew }: { dash: string; isNew: boolean },
  listOffset: number,
): IndentCandidate[] {
  const line = lineAt(document.lineStarts, wordStart)
  const column = wordStart - (document.lineStarts[line] ?? 0)
  const above = linesAbove(document, line)
  const [nearest] = above
  const start = column - dash.length
  const elsewhere = isNew ? [...further(above, start), ...furtherIn(nearest, start)] : []
  const here = nearest && !dash ? [...leadsBelowKey(nearest, column, listOffset), ...besideItem(above, column)] : []
  const moved = elsewhere.flatMap(({ text, outdent }) =>
    dash && !text ? [] : { text, outdent: outdent + dash.length, dash },
  )
  const [, indent = '', nextDash] = /\n( *)(?:(- )|[^\s#])/.exec(document.text.slice(wordStart)) ?? []
  // Left of the next line, the word would take that line away from its key or item.
  const keepsNext = ({ text, outdent }: IndentCandidate) =>
    column - outdent + text.search(/-|$/) >= indent.length + (nextDash && !text.includes('-') ? 1 : 0)
  return [...[...new Set([...here, ''])].map(text => ({ text, outdent: 0 })), ...moved].filter(
    lead => (lead.text === '' && lead.outdent === 0) || keepsNext(lead),
  )
}

/** The next item of a list whose dashes are right of the word. */
const furtherIn = (item: ContentLine | undefined, column: number): IndentCandidate[] =>
  item?.dashes && item.indent > column ? [{ text: blanks(item.indent - column) + item.dashes, outdent: 0 }] : []

/** The keys and items around the line, starting with the innermost: the next one can follow without its indentation. */
function further(above: readonly ContentLine[], column: number): IndentCandidate[] {
  const leads: IndentCandidate[] = []
  let inner = column + 1
  for (const { indent, dashes } of above) {
    if (indent >= inner) continue
    inner = indent
    const key = indent + dashes.length
    const dash = /- +$/.exec(dashes)?.[0]
    if (key < column) leads.push({ text: '', outdent: column - key })
    if (dash && key - dash.length < column) leads.push({ text: dash, outdent: column - key + dash.length })
  }
  return leads
}

/** The value of the key on the line above: a mapping or a list. */
function leadsBelowKey({ indent, dashes, isOpen }: ContentLine, column: number, listOffset: number): string[] {
  const key = indent + dashes.length
  if (!isOpen || column < indent) return []
  return column > key ? ['', '- '] : [blanks(key + 2 - column), `${blanks(key + listOffset - column)}- `]
}

/** In the column of a dash: the item continues, or another one begins. */
function besideItem(above: readonly ContentLine[], column: number): string[] {
  const parentIndex = above.findIndex(({ indent }) => indent <= column)
  const item = above[parentIndex]
  const dash = /^- +/.exec(item?.dashes ?? '')?.[0]
  if (item?.indent !== column || dash === undefined) return []
  const both = [blanks(dash.length), dash]
  // After an item of several lines, the cursor is only here if the author has moved it.
  return parentIndex === 0 ? both : both.reverse()
}

const blanks = (count: number): string => ' '.repeat(Math.max(0, count))

/** No object has as many levels. The text is read again for each of them. */
const MAX_LEVELS = 20

/** From the nearest line to the first that begins in column 0: each has less indentation than the one before. */
function linesAbove({ text, lineStarts }: YamlDocument, line: number): ContentLine[] {
  const lines: ContentLine[] = []
  for (let i = line - 1; i >= 0 && lines.at(-1)?.indent !== 0 && lines.length < MAX_LEVELS; i--) {
    const [last] = lines.slice(-1)
    if (last && text.startsWith(' '.repeat(last.indent), lineStarts[i])) continue
    const written = text.slice(lineStarts[i], lineStarts[i + 1]).trimEnd()
    const [start = '', indent = '', dashes = ''] = /^( *)((?:- +)*)/.exec(written) ?? []
    const rest = written.slice(start.length)
    if (rest.startsWith('---')) break
    if (rest !== '' && !rest.startsWith('#')) {
      lines.push({ indent: indent.length, dashes, isOpen: /:(?:\s+#.*)?$/.test(rest) })
    }
  }
  return lines
}
