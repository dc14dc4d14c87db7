import type { Position, Range } from '../api/text.ts'
import { countLeading } from '../base/search.ts'
import type { StreamDocument } from './document.ts'
import type { Span } from './tree.ts'

/** The offset of each line's first character, as editors count them: LF, CR LF or CR ends a line. */
export function lineStartsOf(text: string): number[] {
  // With only one kind of line end, the search can skip whole lines.
  const lines = text.includes('\r') ? text.replace(/\r(?!\n)/g, '\n') : text
  const starts = [0]
  for (let end = lines.indexOf('\n'); end >= 0; end = lines.indexOf('\n', end + 1)) starts.push(end + 1)
  return starts
}

/** The 0-based line of an offset. */
export function lineAt(lineStarts: readonly number[], offset: number): number {
  return Math.max(countLeading(lineStarts, start => start <= offset) - 1, 0)
}

function positionOf({ document, line }: StreamDocument, offset: number): Position {
  const documentLine = lineAt(document.lineStarts, offset)
  return { line: line + documentLine, character: offset - (document.lineStarts[documentLine] ?? 0) }
}

/** Converts a span of a document to a range of its stream. */
export const rangeOfSpan = (at: StreamDocument, span: Span): Range => ({
  start: positionOf(at, span.start),
  end: positionOf(at, span.end),
})

/** Returns the text of a 0-based line, without its line break. */
export const readLine = ({ text, lineStarts }: { text: string; lineStarts: readonly number[] }, line: number): string =>
  text.slice(lineStarts[line], lineStarts[line + 1]).replace(/\r?\n$/, '')

export const splitLines = (text: string): string[] => text.split(/\r\n?|\n/)
