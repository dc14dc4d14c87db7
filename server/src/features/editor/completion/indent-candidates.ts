import type { YamlDocument } from '../../../yaml/document.ts'
import { lineAt } from '../../../yaml/lines.ts'

/** A line of block YAML with content. */
interface ContentLine {
  /** The column of its first character. */
  indent: number
  /** "- " for each item that begins here. */
  dashes: string
  /** True if the line ends with a key that has no value yet. */
  isOpen: boolean
}

/** A possible indentation for the first word of a line. */
export interface IndentCandidate {
  /** Inserted before the word: indentation and a dash. */
  text: string
  /** The number of characters before the word that are removed: spaces, and the dash. */
  outdent: number
  /** The typed dash, if it is removed. */
  dash?: string
}

/**
 * Lists the ways to indent a line's first word so that it continues the YAML above, most likely first. An editor's
 * auto-indent often differs from the column where the next key or item belongs. Candidates are not checked against the
 * schema here. `dash` is the dash already typed before the word. Only a new word can move to another list or mapping.
 */
export function findIndentCandidates(
  document: YamlDocument,
  wordStart: number,
  { dash, isNew }: { dash: string; isNew: boolean },
  listOffset: number,
): IndentCandidate[] {
  const line = lineAt(document.lineStarts, wordStart)
  const column = wordStart - (document.lineStarts[line] ?? 0)
  const precedingLines = linesAbove(document, line)
  const [previousLine] = precedingLines

  const prefixes =
    previousLine && !dash
      ? [...leadsBelowKey(previousLine, column, listOffset), ...besideItem(precedingLines, column)]
      : []
  const sameLevelCandidates = Array.from(new Set([...prefixes, '']), text => ({ text, outdent: 0 }))

  const start = column - dash.length
  const otherLevels = isNew
    ? [...listOutdentedCandidates(precedingLines, start), ...listIndentedCandidates(previousLine, start)]
    : []
  const movedCandidates = otherLevels
    .filter(({ text }) => !dash || text !== '')
    .map(({ text, outdent }) => ({ text, outdent: outdent + dash.length, dash }))

  const textAfter = document.text.slice(wordStart)
  return [...sameLevelCandidates, ...movedCandidates].filter(candidate =>
    keepsNextLineAttached(candidate, column, textAfter),
  )
}

/** A word that is indented less than the next line would detach that line from its parent. */
function keepsNextLineAttached({ text, outdent }: IndentCandidate, column: number, textAfter: string): boolean {
  const isUnchanged = text === '' && outdent === 0
  if (isUnchanged) return true
  const [, nextIndent = '', nextDash] = /\n( *)(?:(- )|[^\s#])/.exec(textAfter) ?? []
  const newColumn = column - outdent + text.search(/-|$/)
  const isKeyBeforeItem = nextDash !== undefined && !text.includes('-')
  return isKeyBeforeItem ? newColumn > nextIndent.length : newColumn >= nextIndent.length
}

/** Returns the candidate for the next item of a list that is indented deeper than the word. */
const listIndentedCandidates = (item: ContentLine | undefined, column: number): IndentCandidate[] =>
  item?.dashes && item.indent > column ? [{ text: spaces(item.indent - column) + item.dashes, outdent: 0 }] : []

/**
 * Returns the candidates that outdent the word to become a key or item of an enclosing mapping or list, innermost
 * first.
 */
function listOutdentedCandidates(precedingLines: readonly ContentLine[], column: number): IndentCandidate[] {
  const candidates: IndentCandidate[] = []
  let childIndent = column + 1
  for (const { indent, dashes } of precedingLines) {
    if (indent >= childIndent) continue
    childIndent = indent
    const keyColumn = indent + dashes.length
    const dash = /- +$/.exec(dashes)?.[0]
    if (keyColumn < column) candidates.push({ text: '', outdent: column - keyColumn })
    if (dash && keyColumn - dash.length < column)
      candidates.push({ text: dash, outdent: column - keyColumn + dash.length })
  }
  return candidates
}

/** Returns the prefixes that make the word start a mapping or list as the value of the key on the line above. */
function leadsBelowKey({ indent, dashes, isOpen }: ContentLine, column: number, listOffset: number): string[] {
  const key = indent + dashes.length
  if (!isOpen || column < indent) return []
  return column > key ? ['', '- '] : [spaces(key + 2 - column), `${spaces(key + listOffset - column)}- `]
}

/**
 * Returns the prefixes for a word in the same column as a dash above: spaces to continue that item, or a dash to start
 * a new item.
 */
function besideItem(above: readonly ContentLine[], column: number): string[] {
  const parentIndex = above.findIndex(({ indent }) => indent <= column)
  const item = above[parentIndex]
  const dash = /^- +/.exec(item?.dashes ?? '')?.[0]
  if (item?.indent !== column || dash === undefined) return []
  const both = [spaces(dash.length), dash]
  // After a multi-line item, the cursor is only in this column if the user outdented it, so a new item is more likely.
  return parentIndex === 0 ? both : both.reverse()
}

const spaces = (count: number): string => ' '.repeat(Math.max(0, count))

/** Limits the number of candidates, since each requires a reparse. Real objects are not nested this deeply. */
const MAX_LEVELS = 20

/** Returns the nearest content line above `line`, followed by its ancestors by indentation, up to column 0. */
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
