/** Searches texts of any format: YAML, scripts and Terraform. */

import { once } from '../../base/memoize.ts'
import { lineAt, lineStartsOf } from '../../yaml/lines.ts'
import type { NamedText } from '../search-scope.ts'

export interface TextMatch {
  /** "setup.sh:3" */
  place: string
  /** The matched text. */
  matched: string
  /** The text before the match, in its line. */
  before: string
  /** The text after the match, which includes further lines. */
  after: string
}

/** Bounds the work for each match. No setting or command is longer. */
const CONTEXT_LENGTH = 2000

/** Lists the matches of a global pattern that are not in a comment. */
export function searchText(file: NamedText, pattern: RegExp): TextMatch[] {
  const text = file.text()
  const getLineStarts = once(() => lineStartsOf(text))
  return [...text.matchAll(pattern)].flatMap(({ 0: matched, index }) => {
    const line = lineAt(getLineStarts(), index)
    const before = text.slice(Math.max(getLineStarts()[line] ?? 0, index - CONTEXT_LENGTH), index)
    const end = index + matched.length
    const after = text.slice(end, end + CONTEXT_LENGTH)
    return COMMENT.test(before) ? [] : { place: `${file.name}:${line + 1}`, matched, before, after }
  })
}

const COMMENT = /(?:^|\s)(?:#|\/\/).*/

export const withoutLineComments = (text: string): string =>
  text
    .split(/\r?\n/)
    .map(line => line.replace(COMMENT, ''))
    .join('\n')

/** Returns the rest of a key's line, and the following lines that are nested in it. YAML need not indent the items of a list. */
export function readNestedLines({ before, after }: Pick<TextMatch, 'before' | 'after'>): string[] {
  const [rest = '', ...lines] = withoutLineComments(after).split('\n')
  const indentOf = (line: string) => line.length - line.trimStart().length
  const isItem = (line: string) => line.trimStart().startsWith('- ')
  const isNested = (line: string) =>
    line.trim() === '' ||
    indentOf(line) > indentOf(before) ||
    (indentOf(line) === indentOf(before) && isItem(line) && !isItem(before))
  const end = lines.findIndex(line => !isNested(line))
  return [rest, ...(end < 0 ? lines : lines.slice(0, end))]
}
