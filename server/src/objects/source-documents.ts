import type { SourceText } from '../api/text.ts'
import type { StreamDocument } from '../yaml/document.ts'
import { openStream } from '../yaml/stream.ts'

/** A document and the file that contains it. */
export interface PlacedDocument {
  uri: string
  document: StreamDocument
}

export const placedDocuments = (texts: readonly SourceText[]): PlacedDocument[] =>
  texts.flatMap(({ uri, text }) => openStream(text).documents.map(document => ({ uri, document })))
