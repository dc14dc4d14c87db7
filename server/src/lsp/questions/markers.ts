/**
 * The problems of kubebuilder markers in saved Go files, and their fixes. Clients do not send the text of a Go file,
 * because it belongs to another language server.
 */

import { type Connection, type Diagnostic, PublishDiagnosticsNotification } from 'vscode-languageserver'
import type { Fix, Problem } from '../../api/problem.ts'
import { formatCrash } from '../../base/crash.ts'
import { goFileProblems } from '../../features/check/go-problems.ts'
import { readRangeParam } from '../connection/params.ts'
import { waitInWorkQueue } from '../connection/turn.ts'
import { limitDiagnostics } from '../diagnostics/limit-diagnostics.ts'
import { toDiagnostic } from '../diagnostics/to-diagnostic.ts'
import type { MarkerFix } from '../protocol.ts'
import type { OpenText, Session } from '../session/session.ts'

/**
 * Returns a function that checks the kubebuilder RBAC markers in Go files again, and publishes the changed diagnostics.
 * They are also pushed to clients that pull diagnostics, because those never ask about Go files.
 */
export function createMarkerPublisher(connection: Connection, session: Session): () => void {
  let sentDiagnostics = new Map<string, Diagnostic[]>()
  let lastCheck = Promise.resolve()
  let isCheckQueued = false

  async function publish(): Promise<void> {
    isCheckQueued = false
    const currentDiagnostics = await findGoFileDiagnostics(session)
    for (const uri of new Set([...sentDiagnostics.keys(), ...currentDiagnostics.keys()])) {
      const diagnostics = currentDiagnostics.get(uri) ?? []
      if (JSON.stringify(diagnostics) === JSON.stringify(sentDiagnostics.get(uri))) continue
      await connection.sendNotification(PublishDiagnosticsNotification.type, { uri, diagnostics })
    }
    sentDiagnostics = currentDiagnostics
  }

  return () => {
    if (isCheckQueued) return
    isCheckQueued = true
    lastCheck = lastCheck.then(publish).catch(error => connection.console.error(formatCrash(error)))
  }
}

/**
 * Checks the kubebuilder markers in the saved Go files, and returns the diagnostics by URI. Files without problems have
 * no entry.
 */
export async function findGoFileDiagnostics(session: Session): Promise<Map<string, Diagnostic[]>> {
  const { workspace, writer } = session
  const groups = new Set((await workspace.markerFilesWhenRead()).map(workspace.groupNameOf))
  const problems: Problem[] = []
  for (const group of groups) {
    // Requests about the file that is being edited come first.
    await waitInWorkQueue()
    problems.push(...(await findProblemsInGroup(session, group)))
  }
  // Markers are ASCII, so their ranges are the same in each encoding.
  const convert = (problem: Problem) => toDiagnostic(problem, range => range, writer)
  const byUri = Map.groupBy(problems, ({ uri }) => uri)
  return new Map(Array.from(byUri, ([uri, fileProblems]) => [uri, limitDiagnostics(fileProblems.map(convert))]))
}

async function findProblemsInGroup({ workspace, scopes }: Session, group: string): Promise<Problem[]> {
  const { options, settings } = await scopes.settingsFor(group)
  return settings.enable === false ? [] : goFileProblems(await workspace.whenRead(group), options)
}

/** Answers whichrule/markerFixes with the quick fixes for the kubebuilder RBAC markers in a line range of a Go file. */
export function handleMarkerFixes({ uri, fileContext: { snapshot }, options }: OpenText, params: unknown): MarkerFix[] {
  const { start, end } = readRangeParam(params)
  const toEditedFiles = ({ edits }: Fix) =>
    Array.from(
      Map.groupBy(edits, edit => edit.uri),
      ([editedUri, fileEdits]) => ({
        uri: editedUri,
        before: snapshot.files.get(editedUri)?.text() ?? '',
        edits: fileEdits.map(({ range, newText }) => ({ range, newText })),
      }),
    )
  return goFileProblems(snapshot, options)
    .filter(
      problem => problem.uri === uri && problem.range.start.line <= end.line && start.line <= problem.range.end.line,
    )
    .flatMap(({ fixes }) => fixes)
    .map(fix => ({ title: fix.title, files: toEditedFiles(fix) }))
}
