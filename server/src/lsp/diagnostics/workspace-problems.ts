/** Publishes the diagnostics of a workspace check, including closed files, and keeps them up to date. */

import {
  type Connection,
  type Diagnostic,
  DiagnosticSeverity,
  PublishDiagnosticsNotification,
} from 'vscode-languageserver'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { mapTask } from '../../base/task.ts'
import { findLoweredSeverity, type LoweredSeverity } from '../../features/check/unused-files.ts'
import { mayBeManifest } from '../../workspace/files/manifests.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import type { OpenDocuments } from '../files/documents.ts'
import type { Workspace } from '../files/workspace.ts'
import type { Scopes } from '../scopes.ts'
import { createPause, runCancellable } from '../turn.ts'
import { type Checker, createFileContext, type LookupSources } from './checker.ts'
import { limitDiagnostics } from './most-diagnostics.ts'
import { moveDiagnostics } from './place-diagnostic.ts'

export interface WorkspaceProblems {
  /** Checks a file after the checks that are already waiting. Returns undefined if `isStale` stopped it. */
  check(uri: string, isStale: () => boolean): Promise<Diagnostic[] | undefined>
  /**
   * Checks the files again that had problems or were open since the first check. Checking all files after each change would
   * take too long. It has no effect before the first check.
   */
  update(): void
}

interface Sources extends LookupSources {
  workspace: Workspace
  documents: OpenDocuments
  scopes: Scopes
  checker: Checker
}

/**
 * Creates the queue that checks files for whichrule/checkWorkspace. It only sends a file's diagnostics if they differ
 * from those that it sent last.
 */
export function createWorkspaceProblems(connection: Connection, sources: Sources): WorkspaceProblems {
  const { documents, workspace } = sources
  /**
   * The last diagnostics of each file. A file stays here after its problems are fixed, because the edit can be
   * discarded.
   */
  const sentJsonByUri = new Map<string, string>()
  const pause = createPause()
  let lastCheck: Promise<unknown> | undefined
  let isUpdateWaiting = false
  let lastUpdate = Promise.resolve()

  async function publish(uri: string, isStale: () => boolean): Promise<Diagnostic[] | undefined> {
    await pause()
    const diagnostics = isStale() ? undefined : await findDiagnostics(sources, uri, isStale)
    if (!diagnostics) return undefined
    const json = JSON.stringify(diagnostics)
    if (json === (sentJsonByUri.get(uri) ?? NO_DIAGNOSTICS)) return diagnostics
    sentJsonByUri.set(uri, json)
    const params = { uri, diagnostics: limitDiagnostics(diagnostics) }
    await connection.sendNotification(PublishDiagnosticsNotification.type, params)
    return diagnostics
  }

  /**
   * Queues a file's check, and returns its diagnostics. Files are checked one at a time, so that a slow check cannot
   * replace the result of a later one.
   */
  function check(uri: string, isStale: () => boolean): Promise<Diagnostic[] | undefined> {
    const checking = Promise.resolve(lastCheck).then(() => publish(uri, isStale))
    lastCheck = checking.catch(() => undefined)
    return checking
  }

  async function checkAgain(): Promise<void> {
    isUpdateWaiting = false
    for (const uri of [...sentJsonByUri.keys()]) await check(uri, () => isUpdateWaiting)
  }

  return {
    check,
    update() {
      // There is nothing to update until the user has run the first workspace check.
      if (!lastCheck) return
      for (const { uri } of documents.all())
        if (!sentJsonByUri.has(uri) && workspace.isChecked(uri)) sentJsonByUri.set(uri, NO_DIAGNOSTICS)
      if (isUpdateWaiting) return
      isUpdateWaiting = true
      lastUpdate = lastUpdate.then(checkAgain).catch(error => connection.console.error(String(error)))
    },
  }
}

const NO_DIAGNOSTICS = JSON.stringify([])

/**
 * Computes a file's diagnostics for the workspace check. Hints are omitted, because they only fade text. Severities can
 * be lowered, for example in a resource that its kustomization omits.
 */
async function findDiagnostics(
  sources: Sources,
  uri: string,
  isStale: () => boolean,
): Promise<Diagnostic[] | undefined> {
  const { workspace, scopes, checker } = sources
  const { options, isDisabled } = await scopes.settingsFor(uri)
  const file = (await workspace.whenRead(uri)).files.get(uri)
  if (isDisabled || !file || !workspace.isChecked(uri) || isLargeData(file)) return []
  const fileContext = createFileContext(sources, uri, options)
  const checkTask = mapTask(file.stream().documents, function* (streamDocument) {
    const checkResult = yield* checker.getTask(uri, streamDocument, fileContext)
    const loweredSeverities = checkResult.problems.map(problem => findLoweredSeverity(problem, fileContext.snapshot))
    return moveDiagnostics(checkResult, streamDocument.line, fileContext.locate).map((diagnostic, index) =>
      withLoweredSeverity(diagnostic, loweredSeverities[index]),
    )
  })
  const diagnosticsPerDocument = await runCancellable(checkTask, isStale)
  return diagnosticsPerDocument?.flat().filter(({ severity }) => severity !== DiagnosticSeverity.Hint)
}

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
