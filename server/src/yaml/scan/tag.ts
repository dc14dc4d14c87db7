import type { ParserErrorCode } from '../error-codes.ts'
import { EXCLAMATION, GREATER, hexValue, isBlankOrEnd, isWordCharacter, LESS, PERCENT } from './characters.ts'
import { makeToken } from './queue.ts'
import { codeAt, reportScanError, type Scanner } from './scanner.ts'
import { TAG, type Token } from './token.ts'

const URI_PUNCTUATION = new Set([...";/?:@&=+$,.!~*'()[]%"].map(character => character.charCodeAt(0)))

/** "!", "!name!" or the start of "!suffix". In a %TAG directive, it has to be one of the first two. */
export function scanTagHandle(s: Scanner, directive: boolean): string {
  const start = s.pos
  if (codeAt(s, start) === EXCLAMATION) s.pos++
  else reportScanError(s, 'missingTagMark')
  while (isWordCharacter(codeAt(s, s.pos))) s.pos++
  if (codeAt(s, s.pos) === EXCLAMATION) s.pos++
  else if (directive && s.pos !== start + 1) reportScanError(s, 'missingTagMark')
  return s.text.slice(start, s.pos)
}

/**
 * Reads a tag's URI and decodes its % escapes. `head` is the part that was already consumed, including its "!", or "".
 */
export function scanTagUri(s: Scanner, head: string): string {
  let uri = head.slice(1)
  let hasUri = head !== ''
  for (;;) {
    const code = codeAt(s, s.pos)
    if (!isWordCharacter(code) && !URI_PUNCTUATION.has(code)) break
    if (code === PERCENT) uri += scanUriEscape(s)
    else {
      uri += s.text[s.pos]
      s.pos++
    }
    hasUri = true
  }
  if (!hasUri) reportScanError(s, 'missingTagUri')
  return uri
}

/** The number of bytes in a UTF-8 sequence, by its first byte; 0 if the byte cannot start one. */
function sequenceLength(octet: number): number {
  if (octet < 0x80) return 1
  if ((octet & 0xe0) === 0xc0) return 2
  if ((octet & 0xf0) === 0xe0) return 3
  return (octet & 0xf8) === 0xf0 ? 4 : 0
}

/** "%" and two digits at the position; -1 for anything else. */
function octetAt(s: Scanner): number {
  if (codeAt(s, s.pos) !== PERCENT) return -1
  const high = hexValue(codeAt(s, s.pos + 1))
  const low = high < 0 ? -1 : hexValue(codeAt(s, s.pos + 2))
  return low < 0 ? -1 : high * 16 + low
}

/** Records the error and reads the "%" literally. */
function brokenEscape(s: Scanner, code: ParserErrorCode): string {
  reportScanError(s, code)
  s.pos++
  return '%'
}

/** One character, written as "%" and two digits for each byte of its UTF-8 form. */
function scanUriEscape(s: Scanner): string {
  const first = octetAt(s)
  if (first < 0) return brokenEscape(s, 'missingOctet')
  const length = sequenceLength(first)
  if (length === 0) return brokenEscape(s, 'invalidFirstOctet')
  const start = s.pos
  let value = length === 1 ? first : first & (0xff >> (length + 1))
  s.pos += 3
  for (let i = 1; i < length; i++) {
    const octet = octetAt(s)
    if (octet < 0 || (octet & 0xc0) !== 0x80) {
      s.pos = start
      return brokenEscape(s, octet < 0 ? 'missingOctet' : 'invalidLaterOctet')
    }
    value = value * 64 + (octet & 0x3f)
    s.pos += 3
  }
  return value > 0x10ffff ? '\ufffd' : String.fromCodePoint(value)
}

/** "!<uri>", "!suffix", "!handle!suffix" or "!". */
export function scanTag(s: Scanner): Token {
  const start = s.pos
  let handle = ''
  let suffix: string
  if (codeAt(s, start + 1) === LESS) {
    s.pos += 2
    suffix = scanTagUri(s, '')
    if (codeAt(s, s.pos) === GREATER) s.pos++
    else reportScanError(s, 'missingTagEnd')
  } else {
    handle = scanTagHandle(s, false)
    if (handle.length > 1 && handle.endsWith('!')) suffix = scanTagUri(s, '')
    else {
      suffix = scanTagUri(s, handle)
      // A single "!" is not a handle, but the tag.
      if (suffix === '') [handle, suffix] = ['', handle]
      else handle = '!'
    }
  }
  if (!isBlankOrEnd(codeAt(s, s.pos))) {
    reportScanError(s, 'missingSpaceOrBreak')
    while (!isBlankOrEnd(codeAt(s, s.pos))) s.pos++
  }
  const token = makeToken(s, TAG, start, s.pos)
  token.text = handle
  token.suffix = suffix
  return token
}
