import type { Position } from '../../api/text.ts'
import type { YamlStream } from '../../yaml/document.ts'
import { lineStartsOf } from '../../yaml/lines.ts'
import { editStream, parseStream } from '../../yaml/parse/stream.ts'

/** A change from the client: of a range in the client's characters, or of the whole text. */
export interface TextChange {
  range?: { start: Position; end: Position }
  text: string
}

/** Converts the client's character count to UTF-16 units of the line (convert.ts). */
type ToUnits = (line: string, character: number) => number

/** Keeps a text as a list of lines, so that an edit only costs as much as the lines that it touches. */
export function createEditableText(text: string, toUtf16Column: ToUnits) {
  let lines = splitLinesWithBreaks(text)
  let stream: YamlStream | undefined
  /** The numbers of lines at the start and at the end that have not changed since `stream` was parsed. */
  let head = lines.length
  let tail = lines.length

  /** Positions beyond the end of a line or of the text mean its end. */
  function splitLineAt({ line, character }: Position) {
    const existingLine = Math.min(line, lines.length - 1)
    const fullLine = lines[existingLine] ?? ''
    const content = fullLine.replace(/[\r\n]+$/, '')
    const column = line > existingLine ? content.length : toUtf16Column(content, character)
    return { line: existingLine, before: fullLine.slice(0, column), after: fullLine.slice(column) }
  }

  return {
    text: (): string => lines.join(''),
    /** Parses on demand, not after every edit. */
    stream(reusableStream?: YamlStream): YamlStream {
      if (!stream) stream = parseStream(lines.join(''), reusableStream)
      else if (head < lines.length || tail < lines.length) stream = editStream(stream, { lines, head, tail })
      head = tail = lines.length
      return stream
    },
    edit({ range, text }: TextChange): void {
      if (!range) {
        lines = splitLinesWithBreaks(text)
        head = tail = 0
        return
      }
      const start = splitLineAt(range.start)
      const end = isPositionBefore(range.end, range.start) ? start : splitLineAt(range.end)
      // If the line above ends in "\r", an inserted "\n" becomes part of its line break, so that line is split again too.
      const lineAbove = lines[start.line - 1] ?? ''
      const joinsLineAbove = lineAbove.endsWith('\r')
      const newLines = splitLinesWithBreaks((joinsLineAbove ? lineAbove : '') + start.before + text + end.after)
      // The split yields an empty line after the last break. Only the end of the text needs it.
      if (end.line < lines.length - 1) newLines.pop()
      const from = joinsLineAbove ? start.line - 1 : start.line
      const replacedCount = end.line + 1 - from
      head = Math.min(head, from)
      tail = Math.min(tail, lines.length - from - replacedCount)
      // Too many arguments would overflow the stack, so a large paste copies the list instead.
      if (newLines.length < 10_000) lines.splice(from, replacedCount, ...newLines)
      else lines = lines.slice(0, from).concat(newLines, lines.slice(from + replacedCount))
    },
  }
}

/** Splits a text into lines that keep their breaks. The last line has none, and can be empty. */
export const splitLinesWithBreaks = (text: string): string[] =>
  lineStartsOf(text).map((start, line, starts) => text.slice(start, starts[line + 1]))

export const isPositionBefore = (a: Position, b: Position): boolean =>
  a.line < b.line || (a.line === b.line && a.character < b.character)
