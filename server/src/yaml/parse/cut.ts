import { BOM, CR, DASH, DOT, HASH, isBlankOrBreak, isBlankOrEnd, isBreak, LF, PERCENT } from '../scan/characters.ts'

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
  let hasStartMarker = false
  let hasContent = false
  /** The offset after the current document's last "..." line, or -1 if it has none. */
  let offsetAfterEndMarker = -1
  const cut = (at: number): void => {
    cuts.push({ start, end: at, marked: hasStartMarker })
    start = at
    hasStartMarker = false
    hasContent = false
    offsetAfterEndMarker = -1
  }
  let lineStart = text.charCodeAt(0) === BOM ? 1 : 0
  const hasCarriageReturns = text.includes('\r')
  while (lineStart < text.length) {
    const nextLineStart = nextLine(text, lineStart, hasCarriageReturns)
    // In the middle of a document, only these two markers matter.
    const code = text.charCodeAt(lineStart)
    const matters = code === DASH || code === DOT || !hasContent || offsetAfterEndMarker >= 0
    const kind = matters ? kindOfLine(text, lineStart, nextLineStart) : BLANK_LINE
    if (kind === DOCUMENT_START) {
      if (offsetAfterEndMarker >= 0) cut(offsetAfterEndMarker)
      else if (hasStartMarker || hasContent) cut(lineStart)
      hasStartMarker = true
      // Everything else before the next marker can be skipped.
      hasContent = true
    } else if (kind === DOCUMENT_END) {
      hasContent = true
      offsetAfterEndMarker = nextLineStart
    } else if (kind !== BLANK_LINE) {
      if (offsetAfterEndMarker >= 0) cut(offsetAfterEndMarker)
      if (kind === CONTENT || hasStartMarker) hasContent = true
    }
    lineStart = nextLineStart
  }
  cut(text.length)
  return cuts
}
