/** Lists and gets remote sources. whichrule/download is the only request that contacts the servers that a repository names. */
import { type CancellationToken, LSPErrorCodes } from 'vscode-languageserver'
import type { FindDownload } from '../../api/download.ts'
import { findMissingSources, listDownloadableSources, type UnreadSource } from '../../features/query/missing-sources.ts'
import { snapshotForTarget } from '../../workspace/snapshot/snapshot.ts'
import { readOptionalTextsParam } from '../connection/params.ts'
import { runCancellable } from '../connection/turn.ts'
import type { Downloads } from '../files/environment.ts'
import type { DownloadParams, DownloadResult, MissingSource } from '../protocol.ts'
import { createResponseError, requestCancelledError } from '../session/requests.ts'
import type { Session } from '../session/session.ts'
import { targetOptionForFiles } from '../settings/selection.ts'

/** Answers whichrule/missingSources for the whole workspace. */
export async function handleMissingSources(session: Session, token: CancellationToken): Promise<MissingSource[]> {
  const downloads = requireDownloads(session)
  // Reusing the session's lookup function avoids rebuilding the targets.
  const findDownload = session.downloadCache.findDownload() ?? downloads.open()
  const sources = await findMissingInWorkspace(session, findDownload, token)
  if (token.isCancellationRequested) throw requestCancelledError()
  return listDownloadableSources(sources).map(downloads.describe)
}

/** Answers whichrule/download for the whole workspace. After a cancellation, finished downloads stay in the cache. */
export async function handleDownload(
  session: Session,
  params: DownloadParams | undefined,
  token: CancellationToken,
): Promise<DownloadResult> {
  const downloads = requireDownloads(session)
  const ids = readOptionalTextsParam(params ?? {}, 'ids')
  const isChosen = ({ source }: UnreadSource) =>
    !source || ids === undefined || ids.includes(downloads.describe(source).id)
  const controller = new AbortController()
  token.onCancellationRequested(() => controller.abort())
  const progress = session.progress.attach(params?.workDoneToken)
  progress.begin('Downloading remote charts')
  try {
    const result = await session.downloadCache.fill(() =>
      downloads.downloadAll({
        findMissing: async findDownload =>
          (await findMissingInWorkspace(session, findDownload, token)).filter(isChosen),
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

function requireDownloads({ host }: Session): Downloads {
  if (host.downloads) return host.downloads
  throw createResponseError(LSPErrorCodes.RequestFailed, 'Helm, kubectl and Git cannot run here.')
}

async function findMissingInWorkspace(
  session: Session,
  findDownload: FindDownload,
  token: CancellationToken,
): Promise<UnreadSource[]> {
  const missing: UnreadSource[] = []
  for (const group of await session.workspace.groupsWhenRead())
    missing.push(...(await findMissingInGroup(session, group, findDownload, token)))
  return missing
}

/**
 * Lists the remote sources that a group still has to download, with and without the selected target. The values
 * that the user has selected for a chart can need further charts.
 */
async function findMissingInGroup(
  { workspace, scopes, selections }: Session,
  group: string,
  findDownload: FindDownload,
  token: CancellationToken,
): Promise<UnreadSource[]> {
  const { options } = await scopes.settingsFor(group)
  const workspaceSnapshot = await workspace.whenRead(group)
  const { selection } = selections.selectionFor(group) ?? {}
  const target = targetOptionForFiles(selection, workspaceSnapshot)
  const snapshot = workspaceSnapshot.withDownloads(findDownload)
  const missingSources: UnreadSource[] = []
  for (const variant of new Set([snapshot, snapshotForTarget(snapshot, { target })])) {
    const sources = await runCancellable(findMissingSources(variant, options), () => token.isCancellationRequested)
    missingSources.push(...(sources ?? []))
  }
  return missingSources
}
