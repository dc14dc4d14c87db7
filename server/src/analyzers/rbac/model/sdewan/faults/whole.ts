import { deletion } from '../../../../../yaml/span-edit.ts'
import type { FaultType } from './fault.ts'
import { type JsonScanner, reportExtraText, reportJsonFault, reportUnreadable } from './scanner.ts'

/** Faults that a first key may contain; after others it would not be clear where the braces belong. */
const LEAVES_WHOLE: ReadonlySet<FaultType> = new Set([
  ...(['comment', 'single quotes', 'typographic quotes', 'bare key', 'backslash', 'odd blank'] as const),
])

/** Handles `"key": […]` without the outer braces. */
export function recoverMissingBraces(s: JsonScanner): boolean {
  const start = s.rootStart
  const root = s.text.charAt(start)
  if (root === '{' || root === '[' || s.faults.some(({ type }) => !LEAVES_WHOLE.has(type)))
    return reportUnreadable(s, s.pos, s.pos + 1)
  const end = s.text.trimEnd().length
  reportJsonFault(s, 'no braces', start, s.end, [
    { span: { start, end: start }, newText: '{' },
    { span: { start: end, end }, newText: '}' },
  ])
  // The brace goes before anything else that is inserted there.
  s.faults.unshift(...s.faults.splice(-1))
  s.frames.push({ bracket: '{', entries: 0 })
  s.expected = 'value'
  s.pos++
  return true
}

/**
 * Reads text after the root value. A second object gets a fix that merges it into the first; any other text stops the
 * scan.
 */
export function readTrailingText(s: JsonScanner, character: string): boolean {
  const closingBraceOffset = s.rootEnd - 1
  if (character !== '{' || s.text[closingBraceOffset] !== '}') return reportUnreadable(s, s.pos, s.text.length)
  const hasComma = s.comma > closingBraceOffset
  const comma = s.rootEmpty || hasComma ? '' : ','
  const start = s.pos
  reportJsonFault(s, 'several objects', start, start + 1, [
    { span: { start: closingBraceOffset, end: closingBraceOffset + 1 }, newText: comma },
    deletion(start, start + 1),
  ])
  s.pos++
  s.end = s.pos
  s.frames.push({ bracket: '{', entries: 0 })
  s.expected = 'first key'
  return true
}

const isSpace = (code: number): boolean => code === 0x20 || code === 0x0a || code === 0x0d || code === 0x09

/** Space characters that JSON does not allow: no-break spaces, a byte order mark, zero-width characters. */
const ODD_BLANK = /[\u00a0\u2000-\u200d\u202f\u205f\u2060\u3000\ufeff]/
const NO_WIDTH = /[\u200b-\u200d\u2060\ufeff]/

/** Skips whitespace, and reports comments and space characters that JSON does not allow. */
export function skipJsonWhitespace(s: JsonScanner): void {
  const { text } = s
  for (;;) {
    while (isSpace(text.charCodeAt(s.pos))) s.pos++
    const character = text[s.pos] ?? ''
    if (ODD_BLANK.test(character)) {
      const newText = NO_WIDTH.test(character) ? '' : ' '
      reportJsonFault(s, 'odd blank', s.pos, s.pos + 1, [{ span: { start: s.pos, end: s.pos + 1 }, newText }])
      s.pos++
    } else if (character === '#' || (character === '/' && /[/*]/.test(text[s.pos + 1] ?? ''))) skipComment(s)
    else return
  }
}

/** Reports a comment together with the whitespace before it, or with its whole line if it is the only thing there. */
function skipComment(s: JsonScanner): void {
  const { text } = s
  const start = s.pos
  s.pos = endOfComment(text, start)
  let from = start
  while (from > 0 && (text[from - 1] === ' ' || text[from - 1] === '\t')) from--
  const isOwnLine = from > 0 && text[from - 1] === '\n' && (text[s.pos] === '\n' || s.pos === text.length)
  reportExtraText(s, 'comment', isOwnLine ? from - 1 : from, s.pos)
  const last = s.faults.at(-1)
  if (last) last.span = { start, end: s.pos }
}

function endOfComment(text: string, start: number): number {
  if (text[start] !== '#' && text[start + 1] === '*') {
    const end = text.indexOf('*/', start + 2)
    // A comment without an end covers the rest, except the line break at the end of a block scalar.
    return end < 0 ? text.trimEnd().length : end + 2
  }
  const end = text.indexOf('\n', start)
  return end < 0 ? text.length : end
}
