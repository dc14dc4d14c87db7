import { BOM, CR, DASH, DOT, HASH, isBlankOrBreak, isBlankOrEnd, isBreak, LF, PERCENT } from './scan/characters.ts'

/** A part of a stream that contains one document. */
export interface Cut {
  start: number
  end: number
  /** Starts with a "---" line. */
  marked: boolean
}

const BLANK_LINE = 0
const DIRECTIVE = 1
const CONTENT = 2
const DOCUMENT_START = 3
const DOCUMENT_END = 4

const isMarker = (text: string, at: number, end: number, code: number): boolean =>
  text.charCodeAt(at) === code &&
  text.charCodeAt(at + 1) === code &&
  text.charCodeAt(at + 2) === code &&
  (at + 3 >= end || isBlankOrEnd(text.charCodeAt(at + 3)))

/**
 * Classifies a line as a marker, directive, content or blank (which includes comments). YAML has more line break
 * characters than editors do, so content can follow a comment on the same editor line.
 */
function kindOfLine(text: string, start: number, end: number): number {
  if (isMarker(text, start, end, DASH)) return DOCUMENT_START
  if (isMarker(text, start, end, DOT)) return DOCUMENT_END
  let i = start
  for (;;) {
    while (i < end && isBlankOrBreak(text.charCodeAt(i))) i++
    if (i >= end) return BLANK_LINE
    const code = text.charCodeAt(i)
    if (code === PERCENT && (i === start || isBreak(text.charCodeAt(i - 1)))) return DIRECTIVE
    if (code !== HASH) return CONTENT
    while (i < end && !isBreak(text.charCodeAt(i))) i++
  }
}

/** Returns the offset of the next line. `cr` is whether the text contains any carriage return. */
function nextLine(text: string, start: number, cr: boolean): number {
  if (!cr) return text.indexOf('\n', start) + 1 || text.length
  for (let i = start; i < text.length; i++) {
    const code = text.charCodeAt(i)
    if (code === LF) return i + 1
    if (code === CR) return text.charCodeAt(i + 1) === LF ? i + 2 : i + 1
  }
  return text.length
}

/**
 * Splits a text before its "---" lines and after its "..." lines, which mark documents in every context if they are at
 * the start of a line. Comments and directives before the first content belong to the next document, empty lines and
 * comments at the end to the last one.
 */
export function cutDocuments(text: string): Cut[] {
  const cuts: Cut[] = []
  let start = 0
  let marked = false
  let filled = false
  /** After the last "..." line of the part; -1 if there is none. */
  let ended = -1
  const cut = (at: number): void => {
    cuts.push({ start, end: at, marked })
    start = at
    marked = false
    filled = false
    ended = -1
  }
  let line = text.charCodeAt(0) === BOM ? 1 : 0
  const cr = text.includes('\r')
  while (line < text.length) {
    const next = nextLine(text, line, cr)
    // In the middle of a document, only these two markers matter.
    const code = text.charCodeAt(line)
    const matters = code === DASH || code === DOT || !filled || ended >= 0
    const kind = matters ? kindOfLine(text, line, next) : BLANK_LINE
    if (kind === DOCUMENT_START) {
      if (ended >= 0) cut(ended)
      else if (marked || filled) cut(line)
      marked = true
      // Everything else before the next marker can be skipped.
      filled = true
    } else if (kind === DOCUMENT_END) {
      filled = true
      ended = next
    } else if (kind !== BLANK_LINE) {
      if (ended >= 0) cut(ended)
      if (kind === CONTENT || marked) filled = true
    }
    line = next
  }
  cut(text.length)
  return cuts
}
