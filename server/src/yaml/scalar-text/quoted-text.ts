import { ESCAPES, HEX_LENGTHS } from '../scan/escape.ts'
import type { ScalarNode } from '../tree.ts'
import type { Run, ScalarText } from './runs.ts'

/** JSON also has \/. */
const ALL_ESCAPES: Readonly<Record<string, string>> = { ...ESCAPES, '/': '/' }

/** The text that a part of the quoted string represents. */
interface Piece {
  text: string
  end: number
  /** Each character represents itself. */
  verbatim: boolean
}

/**
 * Decodes a quoted or plain scalar, and maps its text to offsets in the YAML source `host`. Consecutive unescaped
 * characters share one run of the map. Returns undefined for an escape that neither YAML nor JSON supports.
 */
export function mapFlowScalarText(host: string, { style, start, end }: ScalarNode): ScalarText | undefined {
  const pieceAt = pieceReaderFor(style)
  const quoteLength = style === 'plain' ? 0 : 1
  const contentEnd = end - quoteLength
  const runs: Run[] = []
  let text = ''
  let canExtendRun = false
  for (let at = start + quoteLength; at < contentEnd;) {
    const piece = foldPiece(host, at, contentEnd) ?? pieceAt(host, at, contentEnd)
    if (!piece) return undefined
    const lastRun = runs.at(-1)
    if (canExtendRun && piece.verbatim && lastRun?.host.end === at) lastRun.host.end = piece.end
    else if (piece.text !== '') runs.push({ at: text.length, host: { start: at, end: piece.end } })
    canExtendRun = piece.text === '' ? false : piece.verbatim
    text += piece.text
    at = piece.end
  }
  return { text, runs }
}

function pieceReaderFor(style: ScalarNode['style']): typeof readDoubleQuotedPiece {
  if (style === 'double') return readDoubleQuotedPiece
  return style === 'single' ? singlePiece : verbatim
}

/**
 * Folds the line breaks and white space at `start`: one break becomes a space, and n breaks become n - 1. Returns
 * undefined if there is no break.
 */
function foldPiece(host: string, start: number, stop: number): Piece | undefined {
  let at = start
  let breaks = 0
  for (; at < stop; at++) {
    const char = host[at]
    if (char === '\n' || (char === '\r' && host[at + 1] !== '\n')) breaks++
    else if (!isBlank(char) && char !== '\r') break
  }
  if (breaks === 0) return undefined
  return { text: breaks === 1 ? ' ' : '\n'.repeat(breaks - 1), end: at, verbatim: false }
}

function singlePiece(host: string, at: number, stop: number): Piece {
  return host[at] === "'" ? { text: "'", end: at + 2, verbatim: false } : verbatim(host, at, stop)
}

/** Literal characters: as many as possible at once, because a string can be as long as the file. */
function verbatim(host: string, at: number, stop: number): Piece {
  const pattern = isBlank(host[at]) ? /[ \t]+/y : /[^\s'\\]+/y
  pattern.lastIndex = at
  const end = pattern.test(host) ? Math.min(pattern.lastIndex, stop) : at + 1
  return { text: host.slice(at, end), end, verbatim: true }
}

const isBlank = (char: string | undefined): boolean => char === ' ' || char === '\t'

/** Decodes the literal text or escape sequence at `at` in a double-quoted scalar; undefined for an invalid escape. */
function readDoubleQuotedPiece(source: string, at: number, stop: number): Piece | undefined {
  if (source[at] !== '\\') return verbatim(source, at, stop)
  const char = source.charAt(at + 1)
  const unescapedCharacter = ALL_ESCAPES[char]
  if (unescapedCharacter !== undefined) return { text: unescapedCharacter, end: at + 2, verbatim: false }
  const hexDigitCount = HEX_LENGTHS[char]
  if (hexDigitCount === undefined) return joinedLine(source, at + 1)
  const code = Number.parseInt(source.slice(at + 2, at + 2 + hexDigitCount), 16)
  if (!(code >= 0 && code <= 0x10ffff)) return undefined
  return { text: String.fromCodePoint(code), end: at + 2 + hexDigitCount, verbatim: false }
}

/** Skips an escaped line break and the next line's indentation, which produce no text. */
function joinedLine(host: string, at: number): Piece | undefined {
  const breakPattern = /(?:\r\n|\n|\r)[ \t]*/y
  breakPattern.lastIndex = at
  const break_ = breakPattern.exec(host)
  return break_ ? { text: '', end: at + break_[0].length, verbatim: false } : undefined
}
