import {
  type CancellationToken,
  type Diagnostic,
  DiagnosticSeverity,
  type WorkDoneProgressParams,
} from 'vscode-languageserver'
import { formatCount } from '../../base/wording.ts'
import { listTargets } from '../../features/query/targets.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import { runCancellable } from '../connection/turn.ts'
import type { CheckWorkspaceResult } from '../protocol.ts'
import { findGoFileDiagnostics } from '../questions/markers.ts'
import { requestCancelledError } from '../session/requests.ts'
import type { Session } from '../session/session.ts'

/** Answers whichrule/checkWorkspace. After a cancellation, the problems that were already sent stay. */
export async function handleCheckWorkspace(
  session: Session,
  params: WorkDoneProgressParams | undefined,
  token: CancellationToken,
): Promise<CheckWorkspaceResult> {
  const { workspace } = session
  const progress = session.progress.attach(params?.workDoneToken)
  progress.begin('Checking files')
  try {
    await workspace.refreshAllFiles()
    const groups = await workspace.groupsWhenRead()
    const files = await listFilesToCheck(session, groups, token)
    const uris = files.filter(({ unreadReason }) => unreadReason === undefined).map(({ uri }) => uri)
    const manifestDiagnostics = await checkFiles(session, uris, token, message => progress.report(message))
    // The problems of Go files are always sent, so they are only counted here.
    const goDiagnostics = [...(await findGoFileDiagnostics(session)).values()]
    return {
      files: uris.length + (await workspace.markerFilesWhenRead()).length,
      ...countProblems([...manifestDiagnostics, ...goDiagnostics]),
      unread: files.flatMap(({ uri, unreadReason: reason }) => (reason === undefined ? [] : { uri, reason })),
      hasTooManyFiles: workspace.hasTooManyFiles(),
      incomplete: await listIncompleteTargets(session, groups, token),
    }
  } finally {
    progress.done()
  }
}

/**
 * Lists the groups' manifests and templates in the workspace folders, except the disabled ones. Rejects if the request
 * is canceled.
 */
async function listFilesToCheck(
  { workspace, scopes }: Session,
  groups: readonly string[],
  token: CancellationToken,
): Promise<SourceFile[]> {
  const files: SourceFile[] = []
  for (const group of groups) {
    if (!(await workspace.whenBuilt(group, () => token.isCancellationRequested))) throw requestCancelledError()
    for (const file of workspace.current(group).snapshot.files.values()) {
      if (token.isCancellationRequested) throw requestCancelledError()
      // A values file also belongs to each group that names it, but it is only checked once, in its own group.
      const isCheckedInThisGroup = workspace.isChecked(file.uri) && workspace.groupNameOf(file.uri) === group
      if (isCheckedInThisGroup && !(await scopes.settingsFor(file.uri)).isDisabled) files.push(file)
    }
  }
  return files
}

/** Checks the files one after another, sends their problems to the client, and returns the diagnostics of each file. */
async function checkFiles(
  { workspaceProblems }: Session,
  uris: readonly string[],
  token: CancellationToken,
  report: (message: string) => void,
): Promise<Diagnostic[][]> {
  const diagnosticsPerFile: Diagnostic[][] = []
  const filesPerPercent = Math.ceil(uris.length / 100)
  for (const [index, uri] of uris.entries()) {
    if (index % filesPerPercent === 0) report(`${formatCount(index + 1)} of ${formatCount(uris.length)}`)
    const diagnostics = await workspaceProblems.check(uri, () => token.isCancellationRequested)
    if (!diagnostics) throw requestCancelledError()
    diagnosticsPerFile.push(diagnostics)
  }
  workspaceProblems.update()
  return diagnosticsPerFile
}

function countProblems(diagnosticsPerFile: readonly Diagnostic[][]) {
  const diagnostics = diagnosticsPerFile.flat()
  const count = (wanted: DiagnosticSeverity) => diagnostics.filter(({ severity }) => severity === wanted).length
  return {
    errors: count(DiagnosticSeverity.Error),
    warnings: count(DiagnosticSeverity.Warning),
    informational: count(DiagnosticSeverity.Information),
  }
}

/**
 * Lists the charts and overlays with gaps: sources that could not be read, such as a remote base. The user has to know
 * that their objects were not checked. A group is the files that share a .whichrule.yaml.
 */
async function listIncompleteTargets(
  { workspace, scopes }: Session,
  groups: readonly string[],
  token: CancellationToken,
): Promise<CheckWorkspaceResult['incomplete']> {
  const incompleteTargets: CheckWorkspaceResult['incomplete'] = []
  for (const group of groups) {
    const { options, settings } = await scopes.settingsFor(group)
    if (settings.enable === false) continue
    const listing = listTargets(await workspace.whenRead(group), options)
    const targets = await runCancellable(listing, () => token.isCancellationRequested)
    if (!targets) throw requestCancelledError()
    for (const { name, gaps, source } of targets) {
      // The gaps of plain files are the files that were not read, which the result already lists.
      if (gaps.length > 0 && source !== 'files') incompleteTargets.push({ name, gaps })
    }
  }
  return incompleteTargets
}
