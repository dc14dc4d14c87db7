/** Sends the problems of files that need not be open, and keeps those up to date that it has sent. */
import {
  type Connection,
  type Diagnostic,
  DiagnosticSeverity,
  PublishDiagnosticsNotification,
} from 'vscode-languageserver'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { mapTask } from '../../base/task.ts'
import type { SourceFile } from '../../workspace/source-file.ts'
import { mayBeManifest } from '../../workspace/supported-objects.ts'
import type { OpenDocuments } from '../files/documents.ts'
import type { Workspace } from '../files/workspace.ts'
import type { Scopes } from '../scopes.ts'
import { createPause, runCancellable } from '../turn.ts'
import { type Checker, createFileContext, type LookupSources } from './checker.ts'
import { limitDiagnostics } from './most-diagnostics.ts'
import { moveDiagnostic } from './place-diagnostic.ts'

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

export function createWorkspaceProblems(connection: Connection, sources: Sources): WorkspaceProblems {
  const { documents, workspace } = sources
  /** By URI, the last diagnostics as JSON. A repaired file stays, because the repair can be discarded. */
  const sent = new Map<string, string>()
  const pause = createPause()
  let lastCheck: Promise<unknown> | undefined
  let isUpdateWaiting = false
  let lastUpdate = Promise.resolve()

  async function publish(uri: string, isStale: () => boolean): Promise<Diagnostic[] | undefined> {
    await pause()
    const diagnostics = isStale() ? undefined : await findDiagnostics(sources, uri, isStale)
    if (!diagnostics) return undefined
    const json = JSON.stringify(diagnostics)
    if (json === (sent.get(uri) ?? NONE)) return diagnostics
    sent.set(uri, json)
    const params = { uri, diagnostics: limitDiagnostics(diagnostics) }
    await connection.sendNotification(PublishDiagnosticsNotification.type, params)
    return diagnostics
  }

  /** One at a time, so that a slow check cannot replace the result of a later one. */
  function check(uri: string, isStale: () => boolean): Promise<Diagnostic[] | undefined> {
    const checking = Promise.resolve(lastCheck).then(() => publish(uri, isStale))
    lastCheck = checking.catch(() => undefined)
    return checking
  }

  async function checkAgain(): Promise<void> {
    isUpdateWaiting = false
    for (const uri of [...sent.keys()]) await check(uri, () => isUpdateWaiting)
  }

  return {
    check,
    update() {
      if (!lastCheck) return
      for (const { uri } of documents.all()) if (!sent.has(uri) && workspace.isChecked(uri)) sent.set(uri, NONE)
      if (isUpdateWaiting) return
      isUpdateWaiting = true
      lastUpdate = lastUpdate.then(checkAgain).catch(error => connection.console.error(String(error)))
    },
  }
}

const NONE = JSON.stringify([])

/** The same diagnostics as in an open file. Hints are left out, because they only fade text, and no editor lists them. */
async function findDiagnostics(
  sources: Sources,
  uri: string,
  isStale: () => boolean,
): Promise<Diagnostic[] | undefined> {
  const { workspace, scopes, checker } = sources
  const { options, silent } = await scopes.of(uri)
  const file = (await workspace.whenRead(uri)).files.get(uri)
  if (silent || !file || !workspace.isChecked(uri) || isLargeData(file)) return []
  const fileContext = createFileContext(sources, uri, options)
  const checking = mapTask(file.stream().documents, function* (at) {
    const { problems, diagnostics } = yield* checker.asTask(uri, at, fileContext)
    return problems.flatMap((problem, index) => {
      const diagnostic = diagnostics[index]
      return diagnostic ? [moveDiagnostic(diagnostic, problem, at.line, fileContext.locate)] : []
    })
  })
  const ofDocuments = await runCancellable(checking, isStale)
  return ofDocuments?.flat().filter(({ severity }) => severity !== DiagnosticSeverity.Hint)
}

/** Such a file has not counted for the limit on what is parsed. */
const isLargeData = ({ uri, text }: SourceFile): boolean =>
  text().length > INPUT_LIMITS.smallFileBytes && !mayBeManifest({ uri, text: text() })
