/** The only request that contacts the servers that a repository names. */
import { type CancellationToken, LSPErrorCodes, type WorkDoneProgressParams } from 'vscode-languageserver'
import type { FindDownload, RemoteSource } from '../../api/download.ts'
import { findMissingSources } from '../../features/query/missing-sources.ts'
import { snapshotForDeployment } from '../../workspace/snapshot.ts'
import type { DownloadResult } from '../protocol.ts'
import { createResponseError, requestCancelledError } from '../requests.ts'
import { deploymentOptionForFiles } from '../selection.ts'
import type { Session } from '../session.ts'
import { runCancellable } from '../turn.ts'

/** Answers whichrule/download for the whole workspace. After a cancellation, finished downloads stay in the cache. */
export async function handleDownload(
  session: Session,
  params: WorkDoneProgressParams | undefined,
  token: CancellationToken,
): Promise<DownloadResult> {
  const { downloads } = session.host
  if (!downloads) throw createResponseError(LSPErrorCodes.RequestFailed, 'Helm and kubectl cannot run here.')
  const controller = new AbortController()
  token.onCancellationRequested(() => controller.abort())
  const progress = session.progress.attach(params?.workDoneToken)
  progress.begin('Downloading remote charts')
  try {
    const result = await session.downloadCache.fill(() =>
      downloads.downloadAll({
        findMissing: findDownload => findMissingInWorkspace(session, findDownload, token),
        signal: controller.signal,
        onProgress: message => progress.report(message),
      }),
    )
    controller.signal.throwIfAborted()
    return result
  } catch (error) {
    throw token.isCancellationRequested ? requestCancelledError() : error
  } finally {
    progress.done()
  }
}

async function findMissingInWorkspace(
  session: Session,
  findDownload: FindDownload,
  token: CancellationToken,
): Promise<RemoteSource[]> {
  const missing: RemoteSource[] = []
  for (const group of await session.workspace.groupsWhenRead())
    missing.push(...(await findMissingInGroup(session, group, findDownload, token)))
  return missing
}

/**
 * Lists the remote sources that a group still has to download, with and without the selected deployment. The values
 * that the user has selected for a chart can need further charts.
 */
async function findMissingInGroup(
  { workspace, scopes, selections }: Session,
  group: string,
  findDownload: FindDownload,
  token: CancellationToken,
): Promise<RemoteSource[]> {
  const { options } = await scopes.settingsFor(group)
  const current = await workspace.whenRead(group)
  const { choice } = selections.selectionFor(group) ?? {}
  const deployment = deploymentOptionForFiles(choice, current)
  const snapshot = current.withDownloads(findDownload)
  const missing: RemoteSource[] = []
  for (const variant of new Set([snapshot, snapshotForDeployment(snapshot, { deployment })])) {
    const sources = await runCancellable(findMissingSources(variant, options), () => token.isCancellationRequested)
    missing.push(...(sources ?? []))
  }
  return missing
}
