import type { Position } from '../api/text.ts'
import type { YamlStream } from '../yaml/document.ts'
import { lineStartsOf } from '../yaml/lines.ts'
import { editStream, parseStream } from '../yaml/stream.ts'

/** A change from the client: of a range in the client's characters, or of the whole text. */
export interface TextChange {
  range?: { start: Position; end: Position }
  text: string
}

/** Converts the client's character count to UTF-16 units of the line (convert.ts). */
type ToUnits = (line: string, character: number) => number

/** A text as its lines, so that one of thousands of changes costs no more than its own lines. */
export function createEditableText(text: string, units: ToUnits) {
  let lines = splitLinesWithBreaks(text)
  let stream: YamlStream | undefined
  /** The number of lines at the start and at the end that are the same as in `stream`. */
  let [head, tail] = [lines.length, lines.length]

  /** Positions beyond the end of a line or of the text mean its end. */
  function place({ line, character }: Position) {
    const at = Math.min(line, lines.length - 1)
    const fullLine = lines[at] ?? ''
    const content = fullLine.replace(/[\r\n]+$/, '')
    const column = line > at ? content.length : units(content, character)
    return { line: at, before: fullLine.slice(0, column), after: fullLine.slice(column) }
  }

  return {
    /** Parses on demand, not after every edit. */
    stream(saved?: YamlStream): YamlStream {
      if (!stream) stream = parseStream(lines.join(''), saved)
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
      const start = place(range.start)
      const end = isBefore(range.end, range.start) ? start : place(range.end)
      // A line feed can complete the break of the line above.
      const above = lines[start.line - 1]?.endsWith('\r') ? lines[start.line - 1] : undefined
      const changed = splitLinesWithBreaks((above ?? '') + start.before + text + end.after)
      // The next line is already there.
      if (end.line < lines.length - 1) changed.pop()
      const from = above === undefined ? start.line : start.line - 1
      const count = end.line + 1 - from
      head = Math.min(head, from)
      tail = Math.min(tail, lines.length - from - count)
      // A function cannot have any number of arguments.
      if (changed.length < 10_000) lines.splice(from, count, ...changed)
      else lines = lines.slice(0, from).concat(changed, lines.slice(from + count))
    },
  }
}

/** Each line with its break. The last one has none, and can be empty. */
export const splitLinesWithBreaks = (text: string): string[] =>
  lineStartsOf(text).map((start, line, starts) => text.slice(start, starts[line + 1]))

const isBefore = (a: Position, b: Position): boolean =>
  a.line < b.line || (a.line === b.line && a.character < b.character)
