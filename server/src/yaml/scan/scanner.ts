import { PARSER_ERRORS, type ParserErrorCode } from '../error-codes.ts'
import { CONTROL_LINE, OUTPUT_LINE } from '../placeholder.ts'
import type { LinePart } from '../template/mask.ts'
import type { Comment, SyntaxProblem } from '../tree.ts'
import { BOM, CR, DASH, DOT, isBlankOrEnd, isBreakOrEnd, LF } from './characters.ts'
import { Rejection } from './rejection.ts'
import type { Token } from './token.ts'

const CONTROL_MARK = CONTROL_LINE.charCodeAt(0)
const OUTPUT_MARK = OUTPUT_LINE.charCodeAt(0)

/** A place where a key without "?" may have started. There is one for each flow level. */
export interface SimpleKey {
  possible: boolean
  /** A ":" has to follow, because the key is at the indentation of a block mapping. */
  required: boolean
  /** The number of its first token, counted from the start of the text. */
  tokenNumber: number
  start: number
  line: number
  column: number
  /** The offset of the bracket that opened the level. */
  opened: number
}

/** max_flow_level and max_indents of go-yaml v2's scannerc.go. */
export const MAX_DEPTH = 10_000

/** The scanner's state, like in go-yaml v2's scannerc.go. */
export interface Scanner {
  readonly text: string
  /** The text's UTF-16 units, followed by NUL. */
  readonly codes: Uint16Array
  /** The offset of that NUL. */
  readonly end: number
  pos: number
  line: number
  /** The offset of the current line's start: pos - lineStart is the column. */
  lineStart: number
  flowLevel: number
  /** The column of the innermost block collection; -1 outside of any. */
  indent: number
  indents: number[]
  simpleKeyAllowed: boolean
  /** keys[flowLevel] is the current one. Those above are unused. */
  keys: SimpleKey[]
  queue: Token[]
  /** Token objects to use again. */
  spare: Token[]
  head: number
  /** The number of tokens taken from the queue so far. */
  parsed: number
  /** The first token of the queue is final. */
  available: boolean
  comments: Comment[]
  /** With error recovery: errors are recorded, and scanning continues. */
  readonly tolerant: boolean
  /** Up to this offset, parsing without error recovery has found each closing bracket, so recovery inserts none. */
  bracketsClosedUntil: number
  problems: SyntaxProblem[]
  /** Template lines; undefined for a text without template parts. */
  readonly templateLines: readonly LinePart[] | undefined
}

export function createScanner(
  text: string,
  codes: Uint16Array,
  end: number,
  tolerant: boolean,
  templateLines: readonly LinePart[] | undefined,
): Scanner {
  const start = codes[0] === BOM ? 1 : 0
  return {
    text,
    codes,
    end,
    pos: start,
    line: 0,
    lineStart: start,
    flowLevel: 0,
    indent: -1,
    indents: [],
    simpleKeyAllowed: true,
    keys: [{ possible: false, required: false, tokenNumber: 0, start: 0, line: 0, column: 0, opened: 0 }],
    queue: [],
    spare: [],
    head: 0,
    parsed: 0,
    available: false,
    comments: [],
    tolerant,
    bracketsClosedUntil: 0,
    problems: [],
    templateLines,
  }
}

/** NUL at the end. */
export const codeAt = (s: Scanner, at: number): number => s.codes[at] as number

/** Skips the line break at the current position. CR LF is one. */
export function skipBreak(s: Scanner): void {
  s.pos += codeAt(s, s.pos) === CR && codeAt(s, s.pos + 1) === LF ? 2 : 1
  s.line++
  s.lineStart = s.pos
}

/** "---" or "..." at the start of a line, followed by white space or the end. */
export function isAtDocumentMarker(s: Scanner): boolean {
  if (s.pos !== s.lineStart) return false
  const { pos } = s
  const code = codeAt(s, pos)
  return (
    (code === DASH || code === DOT) &&
    codeAt(s, pos + 1) === code &&
    codeAt(s, pos + 2) === code &&
    isBlankOrEnd(codeAt(s, pos + 3))
  )
}

/** Whether there is a template line at the position. The scanner skips it like a comment. */
export function isAtTemplateLine(s: Scanner): boolean {
  const code = codeAt(s, s.pos)
  return s.templateLines !== undefined && (code === CONTROL_MARK || code === OUTPUT_MARK)
}

/** The most errors that recovery records. A text with more is not YAML. */
const MAX_FAULTS = 100

/** Stops scanning, or with error recovery records the error. Then the caller continues as if it were corrected. */
export function reportErrorAt(s: Scanner, code: ParserErrorCode, start: number, end: number): void {
  const problem = { code, message: PARSER_ERRORS[code], start, end: Math.max(end, start) }
  if (!s.tolerant) throw new Rejection({ ...problem, start: Math.min(start, s.end), end: Math.min(problem.end, s.end) })
  if (s.problems.length < MAX_FAULTS) s.problems.push(problem)
}

/** An error at a token. If the token has no width, the error is at the next word. */
export function reportErrorAtToken(s: Scanner, code: ParserErrorCode, { start, end }: Token): void {
  let wordEnd = end
  if (end === start) while (!isBlankOrEnd(codeAt(s, wordEnd))) wordEnd++
  reportErrorAt(s, code, start, wordEnd)
}

/** An error at the current character. */
export const reportScanError = (s: Scanner, code: ParserErrorCode): void => reportErrorAt(s, code, s.pos, s.pos + 1)

/** Stops scanning, even with error recovery. */
export function stopScanning(s: Scanner, message: string): never {
  throw new Rejection({ message, start: Math.min(s.pos, s.end), end: Math.min(s.pos + 1, s.end) })
}

export function endOfLine(s: Scanner, from: number): number {
  let end = from
  while (!isBreakOrEnd(codeAt(s, end))) end++
  return end
}
