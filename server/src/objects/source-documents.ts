import type { SourceText } from '../api/text.ts'
import type { StreamDocument } from '../yaml/document.ts'
import { parseStream } from '../yaml/parse/stream.ts'

/** A document and the file that contains it. */
export interface SourceDocument {
  uri: string
  document: StreamDocument
}

export const listSourceDocuments = (texts: readonly SourceText[]): SourceDocument[] =>
  texts.flatMap(({ uri, text }) => parseStream(text).documents.map(document => ({ uri, document })))
