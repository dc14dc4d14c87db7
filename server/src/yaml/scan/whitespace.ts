import { HASH, isBreak, isBreakOrEnd, isSpaceOrTab, SPACE, TAB } from './characters.ts'
import { codeAt, endOfLine, isAtTemplateLine, reportScanError, type Scanner, skipBreak } from './scanner.ts'

/** Records the comment at the current position and stops before the line break. */
function scanComment(s: Scanner): void {
  const start = s.pos
  let pos = start + 1
  while (!isBreakOrEnd(codeAt(s, pos))) pos++
  s.pos = pos
  s.comments.push({ start, end: pos, text: s.text.slice(start, pos) })
}

/** Skips white space and comments before the next token. Tabs are only skipped where no key can start. */
export function scanToNextToken(s: Scanner): void {
  for (;;) {
    let code = codeAt(s, s.pos)
    while (code === SPACE || (code === TAB && (s.flowLevel > 0 || !s.simpleKeyAllowed))) {
      code = codeAt(s, ++s.pos)
    }
    if (code === HASH) {
      scanComment(s)
      code = codeAt(s, s.pos)
    }
    if (!isBreak(code)) {
      if (!isAtTemplateLine(s)) return
      s.pos++
      continue
    }
    skipBreak(s)
    if (s.flowLevel === 0) s.simpleKeyAllowed = true
  }
}

/** Skips spaces, a comment and the line break. Nothing else is allowed there. */
export function finishLine(s: Scanner): void {
  while (isSpaceOrTab(codeAt(s, s.pos))) s.pos++
  if (codeAt(s, s.pos) === HASH) scanComment(s)
  if (!isBreakOrEnd(codeAt(s, s.pos))) {
    reportScanError(s, 'missingLineBreak')
    s.pos = endOfLine(s, s.pos)
  }
  if (isBreak(codeAt(s, s.pos))) skipBreak(s)
}
