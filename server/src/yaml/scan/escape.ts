import { hexValue } from './characters.ts'
import { codeAt, reportErrorAt, reportScanError, type Scanner } from './scanner.ts'

/** The meaning of each character after a backslash (scannerc.go, which does not support "\/"). */
export const ESCAPES: Readonly<Record<string, string>> = {
  0: '\0',
  a: '\x07',
  b: '\b',
  t: '\t',
  '\t': '\t',
  n: '\n',
  v: '\v',
  f: '\f',
  r: '\r',
  e: '\x1b',
  ' ': ' ',
  '"': '"',
  "'": "'",
  '\\': '\\',
  N: '\u0085',
  _: '\u00a0',
  L: '\u2028',
  P: '\u2029',
}

export const HEX_LENGTHS: Readonly<Record<string, number>> = { x: 2, u: 4, U: 8 }

/** Reads an escape. The position is after its backslash. */
export function scanEscape(s: Scanner): string {
  const name = s.text.charAt(s.pos)
  const unescapedCharacter = ESCAPES[name]
  if (unescapedCharacter !== undefined) {
    s.pos++
    return unescapedCharacter
  }
  const length = HEX_LENGTHS[name]
  if (length === undefined) {
    s.pos--
    reportScanError(s, 'unknownEscape')
    s.pos++
    return '\\'
  }
  s.pos++
  return scanHex(s, length)
}

function scanHex(s: Scanner, length: number): string {
  let value = 0
  for (let i = 0; i < length; i++) {
    const digit = hexValue(codeAt(s, s.pos + i))
    if (digit < 0) {
      reportScanError(s, 'missingHexDigit')
      return ''
    }
    value = value * 16 + digit
  }
  s.pos += length
  if ((value >= 0xd800 && value <= 0xdfff) || value > 0x10ffff) {
    reportErrorAt(s, 'invalidCodePoint', s.pos - length, s.pos)
    return '\ufffd'
  }
  return String.fromCodePoint(value)
}
