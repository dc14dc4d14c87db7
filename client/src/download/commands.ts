import { commands, type ExtensionContext, l10n, ProgressLocation, window, workspace } from 'vscode'
import type { DownloadResult } from '../../../server/src/lsp/protocol.ts'
import { notify, showProgress } from '../notifications.ts'
import type { Server } from '../server.ts'
import { provideDownloadedFiles } from './files.ts'
import { formatDownloadFailures, summarizeDownload } from './texts.ts'

/** "Download Remote Charts". The server reports that answers have changed, so views and pages ask again automatically. */
export function registerDownloadCommand(context: ExtensionContext, server: Server, runsPrograms: boolean): void {
  let isRunning = false
  commands.executeCommand('setContext', 'whichrule.runsPrograms', runsPrograms)
  context.subscriptions.push(
    provideDownloadedFiles(),
    commands.registerCommand('whichrule.download', async () => {
      if (isRunning || !server.canDownload()) return
      isRunning = true
      const result = await download(server).finally(() => {
        isRunning = false
      })
      if (result) void showResult(result)
    }),
  )
}

/** undefined: the user has canceled, or was told that the server has failed. */
async function download(server: Server): Promise<DownloadResult | undefined> {
  const title = l10n.t('Downloading remote charts')
  return await showProgress(ProgressLocation.Notification, title, async (token, report) => {
    await server.start()
    const result = await server.askWithProgress<DownloadResult>('whichrule/download', token, report)
    if (!result && !token.isCancellationRequested)
      notify('error', l10n.t('The download has failed. See the output for details.'))
    return result
  })
}

/** A notification has no line breaks, so the list of failures opens in an editor. */
async function showResult(result: DownloadResult): Promise<void> {
  const summary = summarizeDownload(result)
  if (result.failures.length === 0) return void notify('information', summary)
  if (!(await notify('error', summary, l10n.t('Show Details')))) return
  await window.showTextDocument(await workspace.openTextDocument({ content: formatDownloadFailures(result) }))
}
