import {
  CLOSE_BRACE,
  CLOSE_BRACKET,
  COLON,
  COMMA,
  isBlankOrEnd,
  isWordCharacter,
  PERCENT,
  QUESTION,
} from './characters.ts'
import { scanPlainScalar } from './plain.ts'
import { makeToken } from './queue.ts'
import { codeAt, reportErrorAt, type Scanner } from './scanner.ts'
import type { Token } from './token.ts'

const AT = 0x40
const BACKTICK = 0x60

const mayFollow = (code: number): boolean =>
  isBlankOrEnd(code) ||
  code === QUESTION ||
  code === COLON ||
  code === COMMA ||
  code === CLOSE_BRACKET ||
  code === CLOSE_BRACE ||
  code === PERCENT ||
  code === AT ||
  code === BACKTICK

/** "&name" or "*name". With error recovery, an invalid name becomes a plain scalar: `- *` means a star. */
export function scanAnchor(s: Scanner, kind: number): Token {
  const start = s.pos++
  while (isWordCharacter(codeAt(s, s.pos))) s.pos++
  if (s.pos === start + 1 || !mayFollow(codeAt(s, s.pos))) {
    reportErrorAt(s, 'invalidAnchor', start, s.pos)
    s.pos = start
    return scanPlainScalar(s)
  }
  const token = makeToken(s, kind, start, s.pos)
  token.text = s.text.slice(start + 1, s.pos)
  return token
}
