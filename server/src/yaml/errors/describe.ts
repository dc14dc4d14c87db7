/** Describes a syntax error in plain words, and chooses the text to underline. */

import { INPUT_LIMITS } from '../../base/limits.ts'
import type { YamlDocument } from '../document.ts'
import type { ParserErrorCode } from '../error-codes.ts'
import { lineAt, readLine } from '../lines.ts'
import type { Span, SyntaxProblem } from '../tree.ts'
import { listLayoutLookalikes } from './lookalikes.ts'
import { listOpenBlocks } from './open-blocks.ts'
import { findSyntaxSentence } from './sentences.ts'

interface SyntaxErrorDescription {
  /** The row of `SYNTAX_SENTENCES` that applies, if any, and its sentence. */
  name?: string
  sentence?: string
  span: Span
}

export function describeSyntaxError(document: YamlDocument, problem: SyntaxProblem): SyntaxErrorDescription {
  const { code, start, end } = locateAtFalseKey(document, problem) ?? problem
  const line = lineAt(document.lineStarts, start)
  const lineStart = document.lineStarts[line] ?? 0
  const text = readLine(document, line)
  if (document.format === 'json' || text.length > INPUT_LIMITS.describedLineLength) return { span: { start, end } }
  const column = start - lineStart
  const columns = chooseUnderlinedColumns(text, column)
  return {
    ...findSyntaxSentence(code, { text, blocks: listOpenBlocks(document, lineStart) }, column),
    span: { start: lineStart + columns.start, end: Math.max(lineStart + columns.end, end) },
  }
}

/** The errors of a line that does not fit the lines above it. */
const LATE_ERRORS: readonly (ParserErrorCode | undefined)[] = ['misplacedColon', 'missingKey', 'missingDash']

/** A key that starts with a dash, such as "-name". */
const DASH_BEFORE_KEY = /^-[a-z]/

/**
 * Moves an error to a list item above it that YAML has read as a key, such as "-name: a", or "– name: a" with an en dash. The parser
 * only fails in a later line, but the dash is the cause.
 */
function locateAtFalseKey(
  document: YamlDocument,
  { code, start: errorOffset }: SyntaxProblem,
): Omit<SyntaxProblem, 'message'> | undefined {
  if (!LATE_ERRORS.includes(code)) return undefined
  const { text, lineStarts } = document
  const falseKey = listOpenBlocks(document, lineStarts[lineAt(lineStarts, errorOffset)] ?? 0).find(({ start }) => {
    const keyStart = text.slice(start, start + 2)
    return DASH_BEFORE_KEY.test(keyStart) || listLayoutLookalikes(keyStart).length > 0
  })
  return falseKey && { code: 'missingColon', start: falseKey.start, end: falseKey.start }
}

/** The text in front of an error that is at the start of its line's content, or in its first word. */
const LINE_START = /^[\s-]*[\w./-]*$/

const TRAILING_COMMENT_OR_SPACE = / +#.*| +$/

const WORD = /^[^ \t,\]}]*/

/** Underlines the content of the line if the error is at its start, and otherwise the word at the error. */
function chooseUnderlinedColumns(line: string, column: number): Span {
  const [before, after] = [line.slice(0, column), line.slice(column)]
  if (!LINE_START.test(before)) return { start: column, end: column + (WORD.exec(after)?.[0].length ?? 0) }
  return { start: before.search(/[^ ]|$/), end: column + after.replace(TRAILING_COMMENT_OR_SPACE, '').length }
}
