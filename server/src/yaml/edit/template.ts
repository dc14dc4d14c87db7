import type { SpanEdit } from '../span-edit.ts'
import { afterBreak, breakBefore, isBlankLine, lineAbove, lineEnd, lineStart, skipBlanks } from './lines.ts'

/** Matches template control actions such as `{{ if }}` and `{{ end }}`. Deleting one can unbalance the template. */
const CONTROL = /\{%|\{\{-?\s{0,99}(?:if|else|end|range|with|define|block|include|template)\b/

const PART = /\{\{|\{%/

/** Whether a template writes a part of this text. */
export const hasTemplatePart = (text: string): boolean => PART.test(text)

/** Whether "-}}" removes the white space at an offset, so that a line which is inserted there joins the line above. */
export const followsTrimMarker = (text: string, offset: number): boolean =>
  text.slice(0, offset).trimEnd().endsWith('-}}')

/**
 * Checks whether an edit may break a template: it deletes a control action, inserts directly before a template part, adds
 * lines after "-}}", or adds or removes lines next to a template line.
 */
export function breaksTemplate(text: string, { span, newText }: SpanEdit): boolean {
  const gone = text.slice(span.start, span.end)
  if (CONTROL.test(gone)) return true
  if (!hasBreak(gone) && !hasBreak(newText)) return gone === '' && startsPart(text, skipBlanks(text, span.end))
  if (hasBreak(newText) && followsTrimMarker(text, span.start)) return true
  return (
    startsPart(text, lineAfter(text, span.end)) || (newText !== '' && startsPart(text, lineBefore(text, span.start)))
  )
}

const hasBreak = (text: string): boolean => /[\r\n]/.test(text)

const startsPart = (text: string, offset: number): boolean =>
  text[offset] === '{' && /[{%#]/.test(text.charAt(offset + 1))

/** The first character of the first line with content after an edit that ends at `offset`. */
function lineAfter(text: string, offset: number): number {
  let line = lineStart(text, offset) === offset ? offset : afterBreak(text, lineEnd(text, offset))
  while (line < text.length && isBlankLine(text, line)) line = afterBreak(text, lineEnd(text, line))
  return skipBlanks(text, line)
}

/** The first character of the last line with content before an edit that starts at `offset`. */
function lineBefore(text: string, offset: number): number {
  let line = lineStart(text, offset)
  if (line === offset) line = lineAbove(text, line) ?? 0
  while (breakBefore(text, line) !== undefined && isBlankLine(text, line)) line = lineAbove(text, line) ?? 0
  return skipBlanks(text, line)
}
