import { findLastIndexBefore } from '../../base/search.ts'
import { PLACEHOLDER } from '../placeholder.ts'
import { breakText, DASH, isBreak, isBreakOrEnd, isDigit, isSpaceOrTab, PLUS, SPACE, TAB, ZERO } from './characters.ts'
import { makeScalarToken } from './queue.ts'
import { codeAt, endOfLine, isAtTemplateLine, reportScanError, type Scanner, skipBreak } from './scanner.ts'
import type { Token } from './token.ts'
import { finishLine } from './whitespace.ts'

/** The header after "|" or ">". */
interface Header {
  keep: boolean
  strip: boolean
  /** The indentation indicator; 0 for none. */
  increment: number
}

function scanChomping(s: Scanner, header: Header): void {
  const code = codeAt(s, s.pos)
  if (code !== PLUS && code !== DASH) return
  header.keep = code === PLUS
  header.strip = code === DASH
  s.pos++
}

function scanIncrement(s: Scanner, header: Header): void {
  const code = codeAt(s, s.pos)
  if (!isDigit(code)) return
  if (code === ZERO) reportScanError(s, 'zeroIndent')
  header.increment = code - ZERO
  s.pos++
}

/**
 * Reads a block scalar's header, such as "|2-". The indentation digit and the chomping sign can come in either order.
 */
function scanHeader(s: Scanner): Header {
  const header = { keep: false, strip: false, increment: 0 }
  s.pos++
  const code = codeAt(s, s.pos)
  if (isDigit(code)) {
    scanIncrement(s, header)
    scanChomping(s, header)
  } else {
    scanChomping(s, header)
    if (header.keep || header.strip) scanIncrement(s, header)
  }
  return header
}

/** The lines of a block scalar while they are read. */
interface Body {
  /** The column of the content; 0 until it is known. */
  indent: number
  /** The line breaks after that of the last content line. */
  breaks: string
  /** The end of the last empty line, before its line break. */
  breaksEnd: number
  /** A template writes one of the lines in `breaks`. */
  placeholder: boolean
}

/** Whether the template line at the position writes to this scalar: its column is inside the scalar's parent. */
function writesHere(s: Scanner): boolean {
  const line = s.templateLines?.[findLastIndexBefore(s.templateLines, s.pos)]
  return line !== undefined && line.kind === 'output' && line.column > s.indent
}

/** Reads a template line as an empty line with a placeholder; returns the code after it. */
function scanTemplateLine(s: Scanner, body: Body): number {
  if (writesHere(s)) body.placeholder = true
  body.breaks += PLACEHOLDER
  s.pos = endOfLine(s, s.pos)
  return codeAt(s, s.pos)
}

/**
 * Skips indentation and empty lines in a block scalar, and collects their line breaks in `body`. If `body.indent` is 0
 * (not known yet), the first line with content determines it.
 */
function scanBreaks(s: Scanner, body: Body): void {
  let maxColumn = 0
  for (;;) {
    let code = codeAt(s, s.pos)
    while (code === SPACE && (body.indent === 0 || s.pos - s.lineStart < body.indent)) code = codeAt(s, ++s.pos)
    const column = s.pos - s.lineStart
    if (isAtTemplateLine(s)) code = scanTemplateLine(s, body)
    else if (column > maxColumn) maxColumn = column
    if (code === TAB && (body.indent === 0 || column < body.indent)) {
      reportScanError(s, 'tabInBlock')
      s.pos = endOfLine(s, s.pos)
      code = codeAt(s, s.pos)
    }
    if (!isBreak(code)) break
    body.breaksEnd = s.pos
    body.breaks += breakText(code)
    skipBreak(s)
  }
  if (body.indent === 0) body.indent = Math.max(maxColumn, s.indent + 1, 1)
}

/** A literal or folded scalar (scannerc.go, yaml_parser_scan_block_scalar). */
export function scanBlockScalar(s: Scanner, isLiteral: boolean): Token {
  const start = s.pos
  const header = scanHeader(s)
  let end = s.pos
  finishLine(s)
  const indent = header.increment === 0 ? 0 : Math.max(s.indent, 0) + header.increment
  const body: Body = { indent, breaks: '', breaksEnd: end, placeholder: false }
  scanBreaks(s, body)
  let text = ''
  let lastBreak = ''
  let wasIndented = false
  while (s.pos - s.lineStart === body.indent && s.pos < s.end) {
    const from = s.pos
    const isIndented = isSpaceOrTab(codeAt(s, from))
    const foldsLineBreak = !isLiteral && !wasIndented && !isIndented && lastBreak === '\n'
    if (!foldsLineBreak) text += lastBreak
    else if (body.breaks === '') text += ' '
    text += body.breaks
    body.breaks = ''
    body.placeholder = false
    wasIndented = isIndented
    let pos = from
    let code = codeAt(s, pos)
    while (!isBreakOrEnd(code)) code = codeAt(s, ++pos)
    text += s.text.slice(from, pos)
    s.pos = end = pos
    lastBreak = ''
    if (isBreak(code)) {
      lastBreak = breakText(code)
      skipBreak(s)
    }
    scanBreaks(s, body)
  }
  // `placeholder` means that a template writes one of the trailing lines, so they must not be chomped.
  if (!header.strip || body.placeholder) text += lastBreak
  const keepsTrailingBreaks = header.keep || body.placeholder
  if (keepsTrailingBreaks) text += body.breaks
  return makeScalarToken(
    s,
    text,
    isLiteral ? 'literal' : 'folded',
    start,
    keepsTrailingBreaks ? Math.max(end, body.breaksEnd) : end,
  )
}
