import type { Position, Range } from '../../api/text.ts'
import type { StreamDocument, YamlDocument, YamlStream } from '../../yaml/document.ts'
import { documentAt } from '../../yaml/position.ts'
import { isPositionBefore } from './edited-text.ts'

/** The unit in which the client counts a line's characters. The engine counts UTF-16 units. */
export type PositionEncoding = 'utf-16' | 'utf-8'

/**
 * The only place that converts LSP positions. Lines are the same on both sides. Characters are counted again, in the
 * text of one line, if the client counts bytes.
 */
export interface Converter {
  /**
   * Converts a client's position to the engine's. A position beyond the end of a line or of the text means that end.
   */
  position(stream: YamlStream, position: Position): Position
  range(stream: YamlStream, range: Range): Range
  /** Converts a range of the engine to the client's characters. */
  toClient(stream: YamlStream, range: Range): Range
  toClientPosition(stream: YamlStream, position: Position): Position
  /** Converts the client's character count to UTF-16 units of the line. */
  units(line: string, character: number): number
}

/**
 * Creates the converter between the client's positions, which count characters in `encoding`, and the engine's, which
 * count UTF-16 units.
 */
export function createPositionConverter(encoding: PositionEncoding): Converter {
  const units =
    encoding === 'utf-8' ? bytesToUnits : (line: string, character: number) => Math.min(character, line.length)
  const position = (stream: YamlStream, { line, character }: Position): Position => {
    const last = countStreamLines(stream) - 1
    if (line > last) return { line: last, character: streamLineText(stream, last).length }
    return { line, character: units(streamLineText(stream, line), character) }
  }
  const toClientPosition = (stream: YamlStream, { line, character }: Position): Position =>
    encoding === 'utf-16'
      ? { line, character }
      : { line, character: unitsToBytes(streamLineText(stream, line), character) }
  return {
    units,
    position,
    range: (stream, { start, end }) => toOrderedRange(position(stream, start), position(stream, end)),
    toClientPosition,
    toClient: (stream, range) =>
      encoding === 'utf-16'
        ? range
        : { start: toClientPosition(stream, range.start), end: toClientPosition(stream, range.end) },
  }
}

const toOrderedRange = (a: Position, b: Position): Range =>
  isPositionBefore(b, a) ? { start: b, end: a } : { start: a, end: b }

/** Counts the lines of a text. The last one has no line break, and can be empty. */
function countStreamLines({ documents }: YamlStream): number {
  const last = documents.at(-1)
  return last ? last.line + last.document.lineStarts.length : 1
}

/** A line without its break; '' if it does not exist. */
export function streamLineText(stream: YamlStream, line: number): string {
  const streamDocument = documentAtLine(stream, line)
  if (!streamDocument) return ''
  const { text, lineStarts } = streamDocument.document
  const lineInDocument = line - streamDocument.line
  const start = lineStarts[lineInDocument]
  if (start === undefined) return ''
  let end = lineStarts[lineInDocument + 1] ?? text.length
  while (end > start && isLineBreak(text.charCodeAt(end - 1))) end--
  return text.slice(start, end)
}

/** The document that contains a line. */
export const documentAtLine = (stream: YamlStream, line: number): StreamDocument | undefined =>
  documentAt(stream, { line, character: 0 })

/** Makes a stream of one document, in which lines count from the start of that document. */
export const streamOfDocument = (document: YamlDocument): YamlStream => ({
  documents: [{ document, index: 0, offset: 0, line: 0 }],
})

const isLineBreak = (code: number): boolean => code === 0x0a || code === 0x0d

/** The size of the code point at `index`: bytes in UTF-8, units in UTF-16. A lone surrogate is sent as U+FFFD. */
function measureCodePoint(line: string, index: number): { bytes: number; units: number } {
  const code = line.codePointAt(index) ?? 0
  if (code > 0xffff) return { bytes: 4, units: 2 }
  if (code > 0x7ff) return { bytes: 3, units: 1 }
  return { bytes: code > 0x7f ? 2 : 1, units: 1 }
}

/**
 * Converts an offset in a line from UTF-8 bytes to UTF-16 units. A byte in the middle of a character counts as the
 * start of that character.
 */
function bytesToUnits(line: string, bytes: number): number {
  let index = 0
  let byteCount = 0
  while (index < line.length) {
    const width = measureCodePoint(line, index)
    if (byteCount + width.bytes > bytes) break
    byteCount += width.bytes
    index += width.units
  }
  return index
}

function unitsToBytes(line: string, units: number): number {
  let index = 0
  let byteCount = 0
  while (index < units && index < line.length) {
    const width = measureCodePoint(line, index)
    byteCount += width.bytes
    index += width.units
  }
  return byteCount
}

export const moveRange = ({ start, end }: Range, lines: number): Range => ({
  start: { line: start.line + lines, character: start.character },
  end: { line: end.line + lines, character: end.character },
})
