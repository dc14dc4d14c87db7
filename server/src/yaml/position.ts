import type { Position, Range } from '../api/text.ts'
import { countLeading } from '../base/search.ts'
import type { StreamDocument, YamlStream } from './document.ts'

/** The number of the document that contains the line. */
function indexAt(documents: readonly StreamDocument[], line: number): number {
  return Math.max(countLeading(documents, document => document.line <= line) - 1, 0)
}

/** The document that contains the line; undefined for a stream without documents. */
export const documentAt = ({ documents }: YamlStream, { line }: Position): StreamDocument | undefined =>
  documents[indexAt(documents, line)]

/** The documents in a range of lines. */
export const documentsInRange = ({ documents }: YamlStream, { start, end }: Range): readonly StreamDocument[] =>
  documents.slice(indexAt(documents, start.line), indexAt(documents, end.line) + 1)

/** The offset in the document's own text, limited to the line. */
export function offsetAt({ document, line }: StreamDocument, position: Position): number {
  const { lineStarts, text } = document
  const documentLine = position.line - line
  const start = lineStarts[documentLine]
  if (start === undefined) return documentLine < 0 ? 0 : text.length
  let end = lineStarts[documentLine + 1] ?? text.length
  while (end > start && (text[end - 1] === '\n' || text[end - 1] === '\r')) end--
  return Math.min(start + Math.max(position.character, 0), end)
}
