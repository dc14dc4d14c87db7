import {
  BACKSLASH,
  COLON,
  DASH,
  DOUBLE_QUOTE,
  endsFlowPlain,
  HASH,
  isBlankOrEnd,
  isBreak,
  isBreakOrEnd,
  isSpaceOrTab,
  QUESTION,
  SINGLE_QUOTE,
  SPACE,
} from './characters.ts'
import { codeAt, type Scanner } from './scanner.ts'

/** Deeper entries are not searched, which keeps the work in proportion to the text. */
const MAX_COLUMN = 1000

/** The end of a key at `at`, before its ":"; -1 if there is no key with ": " on this line. */
function endOfKey(s: Scanner, at: number): number {
  const firstCode = codeAt(s, at)
  let pos = at
  if (firstCode === DOUBLE_QUOTE || firstCode === SINGLE_QUOTE) {
    for (pos++; codeAt(s, pos) !== firstCode; pos++) {
      if (isBreakOrEnd(codeAt(s, pos))) return -1
      if (firstCode === DOUBLE_QUOTE && codeAt(s, pos) === BACKSLASH && !isBreakOrEnd(codeAt(s, pos + 1))) pos++
    }
    for (pos++; isSpaceOrTab(codeAt(s, pos)); pos++);
    return codeAt(s, pos) === COLON && isBlankOrEnd(codeAt(s, pos + 1)) ? pos : -1
  }
  for (let code = firstCode; !isBreakOrEnd(code); code = codeAt(s, ++pos)) {
    if (code === COLON && isBlankOrEnd(codeAt(s, pos + 1))) return pos > at ? pos : -1
    const isFlowDelimiter = endsFlowPlain(code) && code !== QUESTION
    if (isFlowDelimiter || code === DOUBLE_QUOTE || (code === HASH && isSpaceOrTab(codeAt(s, pos - 1)))) return -1
  }
  return -1
}

/** Whether a line that starts with "key: " is at the position. */
export const isAtKeyLine = (s: Scanner): boolean => endOfKey(s, s.pos) >= 0

/** Whether the text at an offset in column `column` can only be an entry of a surrounding block. */
function isEntry(s: Scanner, at: number, column: number): boolean {
  if (column > s.indent) return false
  return (codeAt(s, at) === DASH && isBlankOrEnd(codeAt(s, at + 1))) || endOfKey(s, at) >= 0
}

/** Whether the position is the first character of a line that is an entry of a surrounding block. */
export function isAtEntry(s: Scanner): boolean {
  const column = s.pos - s.lineStart
  if (column > s.indent || column > MAX_COLUMN) return false
  for (let i = s.lineStart; i < s.pos; i++) if (codeAt(s, i) !== SPACE) return false
  return isEntry(s, s.pos, column)
}

/** Like `isAtEntry`, for the next non-blank line. The scanner must be at a line break. */
export function isEntryNext(s: Scanner): boolean {
  let lineStart = s.pos
  let pos = s.pos
  for (; isBreak(codeAt(s, pos)) || codeAt(s, pos) === SPACE; pos++) if (isBreak(codeAt(s, pos))) lineStart = pos + 1
  return isEntry(s, pos, pos - lineStart)
}
