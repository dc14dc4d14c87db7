import { BACKSLASH, breakText, DOUBLE_QUOTE, isBlankOrEnd, isBreak, isSpaceOrTab, SINGLE_QUOTE } from './characters.ts'
import { isEntryNext } from './entry-line.ts'
import { scanEscape } from './escape.ts'
import { foldBreaks } from './fold.ts'
import { makeScalarToken } from './queue.ts'
import { codeAt, endOfLine, isAtDocumentMarker, reportErrorAt, type Scanner, skipBreak } from './scanner.ts'
import type { Token } from './token.ts'

/**
 * Reads up to the next white space or closing quote, and returns the text. After `\` at the end of a line, the position
 * is after the line break.
 */
function scanWord(s: Scanner, isSingleQuoted: boolean): string {
  let word = ''
  let from = s.pos
  let pos = from
  for (;;) {
    const code = codeAt(s, pos)
    if (isBlankOrEnd(code)) break
    if (isSingleQuoted) {
      if (code === SINGLE_QUOTE) {
        if (codeAt(s, pos + 1) !== SINGLE_QUOTE) break
        word += s.text.slice(from, pos + 1)
        from = pos += 2
        continue
      }
    } else if (code === DOUBLE_QUOTE) break
    else if (code === BACKSLASH) {
      word += s.text.slice(from, pos)
      s.pos = pos + 1
      if (isBreak(codeAt(s, pos + 1))) {
        skipBreak(s)
        return word
      }
      word += scanEscape(s)
      from = pos = s.pos
      continue
    }
    pos++
  }
  s.pos = pos
  return from === pos ? word : word + s.text.slice(from, pos)
}

/** Reads the white space between two words of a quoted scalar, and returns it with its line breaks folded. */
function scanSpace(s: Scanner, isAfterEscapedBreak: boolean): string {
  const from = s.pos
  let firstBreak = ''
  let furtherBreaks = ''
  let atLineStart = isAfterEscapedBreak
  let code = codeAt(s, s.pos)
  let end = from
  for (;;) {
    if (isSpaceOrTab(code)) {
      s.pos++
      if (!atLineStart) end = s.pos
    } else if (isBreak(code)) {
      if (atLineStart) furtherBreaks += breakText(code)
      else firstBreak = breakText(code)
      atLineStart = true
      skipBreak(s)
    } else break
    code = codeAt(s, s.pos)
  }
  if (!atLineStart) return s.text.slice(from, end)
  return firstBreak === '' ? furtherBreaks : foldBreaks(firstBreak, furtherBreaks)
}

/** Whether the scalar has to be treated as not closed. */
function isCutOff(s: Scanner, start: number): boolean {
  if (isAtDocumentMarker(s)) reportErrorAt(s, 'markerInQuotes', start, endOfLine(s, start))
  else if (s.pos >= s.end) reportErrorAt(s, 'endInQuotes', start, endOfLine(s, start))
  else if (s.tolerant && isBreak(codeAt(s, s.pos)) && isEntryNext(s)) {
    reportErrorAt(s, 'unclosedQuote', start, s.pos)
  } else return false
  return true
}

/** A scalar in single or double quotes (scannerc.go, yaml_parser_scan_flow_scalar). */
export function scanQuotedScalar(s: Scanner, isSingleQuoted: boolean): Token {
  const start = s.pos++
  const quote = isSingleQuoted ? SINGLE_QUOTE : DOUBLE_QUOTE
  let text = ''
  while (!isCutOff(s, start)) {
    const line = s.line
    text += scanWord(s, isSingleQuoted)
    if (codeAt(s, s.pos) === quote) {
      s.pos++
      break
    }
    if (s.tolerant && isCutOff(s, start)) break
    text += scanSpace(s, s.line !== line)
  }
  return makeScalarToken(s, text, isSingleQuoted ? 'single' : 'double', start, s.pos)
}
