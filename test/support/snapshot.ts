import type { SourceText } from '../../server/src/api/text.ts'
import { getRequestFiles } from '../../server/src/features/query/request-files.ts'
import type { SourceDocument } from '../../server/src/objects/source-documents.ts'
import type { RequestFiles } from '../../server/src/request/model/request-files.ts'
import { fileOfStream, fileOfText } from '../../server/src/workspace/files/source-file.ts'
import { createSnapshot, type Snapshot } from '../../server/src/workspace/snapshot/snapshot.ts'

/** A snapshot of documents that are already parsed, so that a test can pass the same ones to an editor feature. */
export const snapshotOf = (documents: readonly SourceDocument[]): Snapshot =>
  createSnapshot(
    Array.from(
      Map.groupBy(documents, ({ uri }) => uri),
      ([uri, own]) => fileOfStream(uri, { documents: own.map(({ document }) => document) }),
    ),
  )

export const snapshotOfTexts = (texts: readonly SourceText[]): Snapshot =>
  createSnapshot(texts.map(text => fileOfText(text)))

/** What a request can refer to in these files. */
export const filesOf = (texts: readonly SourceText[]): RequestFiles => getRequestFiles(snapshotOfTexts(texts))
