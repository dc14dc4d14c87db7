/** Checks a file of the workspace completely, whether it is open or not. */

import { type Diagnostic, DiagnosticSeverity } from 'vscode-languageserver'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { mapTask } from '../../base/task.ts'
import { findLoweredSeverity, type LoweredSeverity } from '../../features/check/lowered-severity.ts'
import { mayBeManifest } from '../../workspace/files/manifests.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import { runCancellable } from '../connection/turn.ts'
import type { OpenDocuments } from '../files/documents.ts'
import type { Workspace } from '../files/workspace.ts'
import type { ExpectationResult } from '../protocol.ts'
import type { Scopes } from '../settings/scopes.ts'
import { type Checker, createFileContext, type LookupSources } from './checker.ts'
import { readExpectationResults } from './expectations.ts'
import { moveDiagnostics } from './place-diagnostic.ts'

export interface FileCheckSources extends LookupSources {
  workspace: Workspace
  documents: OpenDocuments
  scopes: Scopes
  checker: Checker
}

export interface CheckedFile {
  diagnostics: Diagnostic[]
  expectations: ExpectationResult[]
}

/**
 * Computes a file's diagnostics and the results of its expectations. Hints are omitted, because they only fade text.
 * Severities can be lowered, for example in a resource that its kustomization omits.
 */
export async function checkWorkspaceFile(
  sources: FileCheckSources,
  uri: string,
  isStale: () => boolean,
): Promise<CheckedFile | undefined> {
  const { workspace, scopes, checker, converter } = sources
  const { options, isDisabled } = await scopes.settingsFor(uri)
  const file = (await workspace.whenRead(uri)).files.get(uri)
  if (isDisabled || !file || !canCheckFile(sources, file)) return { diagnostics: [], expectations: [] }
  const fileContext = createFileContext(sources, uri, options)
  const checkTask = mapTask(file.stream().documents, function* (streamDocument) {
    const checkResult = yield* checker.getTask(uri, streamDocument, fileContext)
    const { problems } = checkResult
    const loweredSeverities = problems.map(problem => findLoweredSeverity(problem, fileContext.snapshot))
    const diagnostics = moveDiagnostics(checkResult, streamDocument.line, fileContext.locate).map((diagnostic, index) =>
      withLoweredSeverity(diagnostic, loweredSeverities[index]),
    )
    const expectations = readExpectationResults({ uri, streamDocument, problems, diagnostics }, fileContext, converter)
    return { diagnostics: diagnostics.filter(({ severity }) => severity !== DiagnosticSeverity.Hint), expectations }
  })
  const checkedDocuments = await runCancellable(checkTask, isStale)
  if (!checkedDocuments) return undefined
  return {
    // An open file outside the folders has tests, but its problems are not those of the workspace.
    diagnostics: workspace.isChecked(uri) ? checkedDocuments.flatMap(({ diagnostics }) => diagnostics) : [],
    expectations: checkedDocuments.flatMap(({ expectations }) => expectations),
  }
}

export const canCheckFile = ({ workspace, documents }: FileCheckSources, file: SourceFile): boolean =>
  (workspace.isChecked(file.uri) || documents.get(file.uri) !== undefined) && !isLargeData(file)

function withLoweredSeverity(diagnostic: Diagnostic, lowered: LoweredSeverity | undefined): Diagnostic {
  if (!lowered) return diagnostic
  const severity = lowered.severity === 'warning' ? DiagnosticSeverity.Warning : DiagnosticSeverity.Information
  return { ...diagnostic, severity, message: `${diagnostic.message} ${lowered.note}` }
}

/**
 * Whether a file is large and cannot be a manifest. A large file without objects is not parsed, because it was not
 * counted for the limit on the size of manifests.
 */
const isLargeData = ({ uri, text }: SourceFile): boolean =>
  text().length > INPUT_LIMITS.smallFileBytes && !mayBeManifest({ uri, text: text() })
