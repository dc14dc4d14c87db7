/** Offset-based line utilities. As in go-yaml, LF, CRLF and a single CR end a line. */

const isBreak = (code: number): boolean => code === 0x0a || code === 0x0d

/** The offset of the first character of the line that contains `offset`, after a byte order mark. */
export function lineStart(text: string, offset: number): number {
  const start = offset > 0 ? text.lastIndexOf('\n', offset - 1) + 1 : 0
  // A separate search for a CR would search the whole text if there is none.
  const at = start + text.slice(start, offset).lastIndexOf('\r') + 1
  return at === 0 && offset > 0 && text.charCodeAt(0) === 0xfeff ? 1 : at
}

/** The offset of the line's break, or of the end of the text. */
export function lineEnd(text: string, offset: number): number {
  const breakOffset = text.indexOf('\n', offset)
  const end = breakOffset < 0 ? text.length : breakOffset
  const before = text.slice(offset, end).indexOf('\r')
  return before < 0 ? end : offset + before
}

/** The offset after the break at `end`; `end` itself at the end of the text. */
export function afterBreak(text: string, end: number): number {
  if (end >= text.length) return end
  return text.startsWith('\r\n', end) ? end + 2 : end + 1
}

/**
 * The offset of the break that ends the previous line, for a line that starts at `start`; undefined on the first line.
 */
export function breakBefore(text: string, start: number): number | undefined {
  if (start === 0 || !isBreak(text.charCodeAt(start - 1))) return undefined
  return text.startsWith('\r\n', start - 2) ? start - 2 : start - 1
}

export const columnOfOffset = (text: string, offset: number): number => offset - lineStart(text, offset)

/** The number of spaces and tabs at the start of the line. */
export function indentOfLine(text: string, start: number): number {
  let at = start
  while (text[at] === ' ' || text[at] === '\t') at++
  return at - start
}

/** There are only spaces and tabs before `offset` on its line. */
export const startsLine = (text: string, offset: number): boolean =>
  lineStart(text, offset) + indentOfLine(text, lineStart(text, offset)) >= offset

/** The line ending of the text's first line. */
export function detectLineEnding(text: string): string {
  const end = lineEnd(text, 0)
  return end < text.length ? text.slice(end, afterBreak(text, end)) : '\n'
}

/** The offset of the first character at or after `offset` that is not white space or part of a comment. */
export function skipSpaceAndComments(text: string, offset: number): number {
  let at = offset
  for (;;) {
    const char = text[at]
    if (char === ' ' || char === '\t' || char === '\n' || char === '\r') at++
    else if (char === '#') at = lineEnd(text, at)
    else return at
  }
}

export function skipBlanks(text: string, offset: number): number {
  let at = offset
  while (text[at] === ' ' || text[at] === '\t') at++
  return at
}

/** Indents every line except the first by `columns`. Empty lines stay empty. */
export const indentRest = (lines: readonly string[], columns: number): string[] =>
  lines.map((line, i) => (i === 0 || line === '' ? line : ' '.repeat(columns) + line))

export const indentAll = (lines: readonly string[], columns: number): string[] =>
  lines.map(line => (line === '' ? line : ' '.repeat(columns) + line))

/** The start of the line above the one that starts at `start`. */
export function lineAbove(text: string, start: number): number | undefined {
  const before = breakBefore(text, start)
  return before === undefined ? undefined : lineStart(text, before)
}

export const isBlankLine = (text: string, start: number): boolean => skipBlanks(text, start) === lineEnd(text, start)

/**
 * The span of whole lines with their breaks. At the end of a text without a final break, it has the break before them
 * instead.
 */
export function wholeLines(text: string, start: number, end: number): [number, number] {
  return end < text.length ? [start, afterBreak(text, end)] : [breakBefore(text, start) ?? start, end]
}
