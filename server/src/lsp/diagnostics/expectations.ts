/**
 * Finds the expectations (policy tests) in the workspace. Whether each test passed is derived from the diagnostics of
 * its document.
 */

import type { Diagnostic } from 'vscode-languageserver'
import { memoizeByObject } from '../../base/memoize.ts'
import { flatMapTask, type Task } from '../../base/task.ts'
import { hasMisspelledConfigName } from '../../config/read-config.ts'
import {
  findExpectationProblem,
  type ListedExpectation,
  listCommentExpectations,
  listExpectationsOfConfig,
} from '../../features/check/expectations.ts'
import type { ProblemWithoutFixes } from '../../features/check/problems.ts'
import { hasExpectations } from '../../features/query/comments/read.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { type Converter, moveRange, streamOfDocument } from '../connection/convert.ts'
import { isConfigurationUri } from '../files/shared-uris.ts'
import type { ExpectationResult } from '../protocol.ts'
import type { FileContext } from './checker.ts'

const mayHaveExpectations = memoizeByObject((file: SourceFile) => hasExpectations({ text: file.text() }))

/**
 * Lists the URIs of a snapshot's files with expectations. It builds no target, and only parses the files that pass a
 * text search and `isIncluded`. A configuration also counts if its "expect" is malformed, because that is a problem.
 */
export function listFilesWithExpectations(
  snapshot: Snapshot,
  isIncluded: (file: SourceFile) => boolean,
): Task<string[]> {
  const hasComments = ({ uri, stream }: SourceFile) =>
    stream().documents.some(document => listCommentExpectations(uri, document, { snapshot }).length > 0)
  return flatMapTask([...snapshot.files.values()], file =>
    mayHaveExpectations(file) && isIncluded(file) && (isMeantAsConfiguration(file.uri) || hasComments(file))
      ? [file.uri]
      : [],
  )
}

const isMeantAsConfiguration = (uri: string): boolean => isConfigurationUri(uri) || hasMisspelledConfigName(uri)

/** A completely checked document. Its problems count from its own first line, and their diagnostics from the file's. */
interface CheckedDocument {
  uri: string
  streamDocument: StreamDocument
  problems: readonly ProblemWithoutFixes[]
  diagnostics: readonly Diagnostic[]
}

/** Pairs each expectation of a document with the diagnostic that breaks it. */
export function readExpectationResults(
  { uri, streamDocument, problems, diagnostics }: CheckedDocument,
  fileContext: FileContext,
  converter: Converter,
): ExpectationResult[] {
  const stream = streamOfDocument(streamDocument.document)
  return listExpectations(uri, { ...streamDocument, offset: 0, line: 0 }, fileContext).map(expectation => {
    const problem = findExpectationProblem(expectation, problems)
    return {
      ...expectation,
      range: moveRange(converter.toClient(stream, expectation.range), streamDocument.line),
      failure: problem && diagnostics[problems.indexOf(problem)],
    }
  })
}

function listExpectations(
  uri: string,
  document: StreamDocument,
  { options, snapshot }: FileContext,
): ListedExpectation[] {
  if (!isConfigurationUri(uri)) return listCommentExpectations(uri, document, { ...options, snapshot })
  return document.index === 0 ? listExpectationsOfConfig(uri, document, snapshot) : []
}
