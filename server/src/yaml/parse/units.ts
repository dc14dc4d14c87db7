import { lineStartsOf } from '../lines.ts'
import { isRejectedCharacter } from '../scan/characters.ts'

/** A text as the scanner reads it. */
export interface TextUnits {
  /** The UTF-16 units, followed by NUL. U+FFFD replaces those that go-yaml always rejects. */
  codes: Uint16Array
  /** The offset of each line's first character, as editors count them: LF, CR LF or CR ends a line. */
  lineStarts: number[]
  /** The offset of the first character that go-yaml rejects; -1 for none. */
  rejected: number
}

const REPLACEMENT = 0xfffd

const BEYOND_PRINTABLE_ASCII = /[^\t\n\r -~]/
const UTF_8 = new TextEncoder()

/** For a shorter text, calling the encoder takes longer than the loop. */
const MIN_ENCODED_LENGTH = 2_000

/**
 * Converts a text to NUL-terminated UTF-16 units for the scanner. Characters that go-yaml rejects become U+FFFD, and
 * `rejected` is the offset of the first, or -1.
 */
export function toTextUnits(text: string): TextUnits {
  const { length } = text
  const codes = new Uint16Array(length + 1)
  const lineStarts = lineStartsOf(text)
  let rejected = -1
  // Fast path for ASCII: its UTF-8 bytes equal its UTF-16 units, and can be copied in bulk.
  if (length >= MIN_ENCODED_LENGTH && !BEYOND_PRINTABLE_ASCII.test(text)) {
    codes.set(UTF_8.encode(text))
    return { codes, lineStarts, rejected }
  }
  for (let i = 0; i < length; i++) {
    const code = text.charCodeAt(i)
    codes[i] = code
    if (isRejectedCharacter(code)) {
      codes[i] = REPLACEMENT
      if (rejected < 0) rejected = i
    }
  }
  return { codes, lineStarts, rejected }
}
