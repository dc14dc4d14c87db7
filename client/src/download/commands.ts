import { commands, type ExtensionContext, l10n, ProgressLocation, window } from 'vscode'
import type { DownloadParams, DownloadResult, MissingSource } from '../../../server/src/lsp/protocol.ts'
import { notify, showProgress } from '../base/notifications.ts'
import { provideDownloadedFiles } from '../server/downloaded-files.ts'
import type { Server } from '../server/server.ts'
import { DOWNLOAD, formatSourcesPrompt, summarizeDownload, toSourceItems } from './texts.ts'

/** "Download Remote Charts". The server reports that answers have changed, so views and pages ask again automatically. */
export function registerDownloadCommand(context: ExtensionContext, server: Server, runsPrograms: boolean): void {
  let isRunning = false
  commands.executeCommand('setContext', 'whichrule.runsPrograms', runsPrograms)
  context.subscriptions.push(
    provideDownloadedFiles(),
    commands.registerCommand('whichrule.download', async () => {
      if (isRunning || !server.canDownload()) return
      isRunning = true
      await chooseAndDownload(server).finally(() => {
        isRunning = false
      })
    }),
  )
}

/** Lets the user choose among the missing sources, and downloads only those. */
async function chooseAndDownload(server: Server): Promise<void> {
  const offeredSources = await listMissingSources(server)
  if (!offeredSources) return
  // Without anything to choose, the result still names the sources that cannot be downloaded.
  const ids = offeredSources.length > 0 ? await chooseSourceIds(offeredSources) : []
  if (offeredSources.length > 0 && ids.length === 0) return
  const result = await download(server, { ids })
  if (!result) return
  if (result.details.length > 0) server.logError([...result.details, result.summary].join('\n'))
  const furtherCount = result.downloaded.length > 0 ? await countFurtherSources(server, offeredSources) : 0
  void showResult(server, result, furtherCount)
}

/** Returns the ids of the sources that stay checked, or none if the user cancels. */
async function chooseSourceIds(sources: readonly MissingSource[]): Promise<string[]> {
  const checkedItems = await window.showQuickPick(toSourceItems(sources), {
    title: DOWNLOAD.title,
    placeHolder: formatSourcesPrompt(sources),
    canPickMany: true,
    matchOnDescription: true,
  })
  return checkedItems?.map(({ id }) => id) ?? []
}

/** Counts the sources that only the downloads name. The user has not seen their hosts, so they were not downloaded. */
async function countFurtherSources(server: Server, offeredSources: readonly MissingSource[]): Promise<number> {
  const offeredIds = new Set(offeredSources.map(({ id }) => id))
  const missingSources = (await listMissingSources(server)) ?? []
  return missingSources.filter(({ id }) => !offeredIds.has(id)).length
}

const listMissingSources = (server: Server): Promise<MissingSource[] | undefined> =>
  askServer(server, 'whichrule/missingSources', {}, ProgressLocation.Window, l10n.t('Looking for remote charts'))

const download = (server: Server, params: DownloadParams): Promise<DownloadResult | undefined> =>
  askServer(server, 'whichrule/download', params, ProgressLocation.Notification, l10n.t('Downloading remote charts'))

/** Sends a request and shows its progress. undefined: the user has canceled, or was told that the server has failed. */
async function askServer<R>(
  server: Server,
  method: string,
  params: object,
  location: ProgressLocation,
  title: string,
): Promise<R | undefined> {
  return await showProgress(location, title, async (token, report) => {
    await server.start()
    const result = await server.askWithProgress<R>(method, params, token, report)
    if (!result && !token.isCancellationRequested)
      notify('error', l10n.t('The download has failed. See the output for details.'))
    return result
  })
}

/** Shows the result with a button for each next step. The list does not open again automatically, because a stray Enter would accept it. */
async function showResult(server: Server, result: DownloadResult, furtherCount: number): Promise<void> {
  const hasFailures = result.failures.length > 0
  const downloadMore = l10n.t('Download More...')
  const showOutput = l10n.t('Show Output')
  const buttons = [...(furtherCount > 0 ? [downloadMore] : []), ...(result.details.length > 0 ? [showOutput] : [])]
  const clickedButton = await notify(
    hasFailures ? 'error' : 'information',
    summarizeDownload(result, furtherCount),
    ...buttons,
  )
  if (clickedButton === showOutput) server.showOutput()
  if (clickedButton === downloadMore) await commands.executeCommand(DOWNLOAD.command)
}
