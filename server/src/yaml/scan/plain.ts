import { breakText, COLON, endsFlowPlain, HASH, isBlankOrBreak, isBlankOrEnd, isSpaceOrTab, TAB } from './characters.ts'
import { isAtEntry, isAtKeyLine } from './entry-line.ts'
import { foldBreaks } from './fold.ts'
import { makeScalarToken } from './queue.ts'
import {
  codeAt,
  isAtDocumentMarker,
  isAtTemplateLine,
  reportScanError,
  type Scanner,
  type SimpleKey,
  skipBreak,
} from './scanner.ts'
import type { Token } from './token.ts'

/** The end of the words that start at `pos`, on the same line: before ": ", " #", and in brackets before , ? [ ] { } */
function endOfWords(s: Scanner): number {
  const inFlow = s.flowLevel > 0
  let pos = s.pos
  let end = pos
  for (;;) {
    const code = codeAt(s, pos)
    if (isBlankOrEnd(code)) {
      if (!isSpaceOrTab(code)) break
      do pos++
      while (isSpaceOrTab(codeAt(s, pos)))
      if (codeAt(s, pos) === HASH) break
      continue
    }
    if (code === COLON && isBlankOrEnd(codeAt(s, pos + 1))) break
    if (inFlow && endsFlowPlain(code)) break
    end = ++pos
  }
  s.pos = pos
  return end
}

/** Skips the breaks between two lines of a plain scalar; returns the folded text. */
function scanGap(s: Scanner, indent: number): string {
  const firstBreak = breakText(codeAt(s, s.pos))
  let furtherBreaks = ''
  skipBreak(s)
  for (;;) {
    const code = codeAt(s, s.pos)
    if (isSpaceOrTab(code)) {
      if (code === TAB && s.pos - s.lineStart < indent) reportScanError(s, 'tabInText')
      s.pos++
    } else if (isBlankOrBreak(code)) {
      furtherBreaks += breakText(code)
      skipBreak(s)
    } else return foldBreaks(firstBreak, furtherBreaks)
  }
}

/**
 * With error recovery, checks whether the current line starts a new entry instead of continuing the scalar at `start`.
 * If that scalar is in a key position, it is marked as a key with a missing colon.
 */
function isCutOff(s: Scanner, start: number): boolean {
  if (s.flowLevel > 0) return isAtEntry(s)
  if (!isAtKeyLine(s)) return false
  const key = s.keys[0] as SimpleKey
  if (key.possible && key.start === start && key.column <= s.pos - s.lineStart) key.required = true
  return true
}

/** A scalar without quotes on one or more lines (scannerc.go, yaml_parser_scan_plain_scalar). */
export function scanPlainScalar(s: Scanner): Token {
  const start = s.pos
  const indent = s.indent + 1
  let text = ''
  let lineStart = start
  let end = start
  let foldedBreaks = ''
  for (;;) {
    const wordsStart = s.pos
    const wordsEnd = endOfWords(s)
    if (wordsEnd > wordsStart) {
      if (foldedBreaks !== '') {
        text += s.text.slice(lineStart, end) + foldedBreaks
        lineStart = wordsStart
        foldedBreaks = ''
      }
      end = wordsEnd
    }
    if (!isBlankOrBreak(codeAt(s, s.pos))) break
    foldedBreaks = scanGap(s, indent)
    if (s.flowLevel === 0 && s.pos - s.lineStart < indent) break
    if (isAtDocumentMarker(s) || codeAt(s, s.pos) === HASH || isAtTemplateLine(s)) break
    if (s.tolerant && isCutOff(s, start)) break
  }
  // A scalar that ended at a line break can be followed by a key.
  if (foldedBreaks !== '') s.simpleKeyAllowed = true
  return makeScalarToken(
    s,
    text === '' ? s.text.slice(start, end) : text + s.text.slice(lineStart, end),
    'plain',
    start,
    end,
  )
}
