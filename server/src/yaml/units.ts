import { CR, isRejected, LF } from './scan/characters.ts'

/** The result of one pass over a text. */
export interface TextUnits {
  /** The UTF-16 units, followed by NUL. U+FFFD replaces those that go-yaml always rejects. */
  codes: Uint16Array
  /** The offset of each line's first character, as editors count them: LF, CR LF or CR ends a line. */
  lineStarts: number[]
  /** The offset of the first rejected one; -1 for none. */
  rejected: number
}

const REPLACEMENT = 0xfffd

export function unitsOf(text: string): TextUnits {
  const { length } = text
  const codes = new Uint16Array(length + 1)
  const lineStarts = [0]
  let rejected = -1
  for (let i = 0; i < length; i++) {
    const code = text.charCodeAt(i)
    codes[i] = code
    if (code === LF) lineStarts.push(i + 1)
    else if (code === CR) {
      if (text.charCodeAt(i + 1) !== LF) lineStarts.push(i + 1)
    } else if (isRejected(code)) {
      codes[i] = REPLACEMENT
      if (rejected < 0) rejected = i
    }
  }
  return { codes, lineStarts, rejected }
}
