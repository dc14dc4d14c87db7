import { commands, type ExtensionContext, l10n, ProgressLocation, window, workspace } from 'vscode'
import type { CheckWorkspaceResult } from '../../../server/src/lsp/protocol.ts'
import { notify, showProgress } from '../base/notifications.ts'
import type { Server } from '../server/server.ts'
import { hasProblems, listOmissions, summarizeCheck } from './texts.ts'

/** "Check Workspace". The server sends the problems themselves as diagnostics, and keeps them up to date. */
export function offerWorkspaceCheck(context: ExtensionContext, server: Server): void {
  let isRunning = false
  context.subscriptions.push(
    commands.registerCommand('whichrule.checkWorkspace', async () => {
      if (isRunning) return
      isRunning = true
      const result = await checkWorkspace(server).finally(() => {
        isRunning = false
      })
      if (result) void showResult(result, server)
    }),
  )
}

/** undefined: the user has canceled, or was told that the server has failed. */
async function checkWorkspace(server: Server): Promise<CheckWorkspaceResult | undefined> {
  const title = l10n.t('Checking files')
  return await showProgress(ProgressLocation.Window, title, async (token, report) => {
    await server.start()
    const result = await server.askWithProgress<CheckWorkspaceResult>('whichrule/checkWorkspace', {}, token, report)
    if (!result && !token.isCancellationRequested)
      notify('error', l10n.t('The check has failed. See the output for details.'))
    return result
  })
}

/** A notification has no line breaks, so the list of what was not checked opens in an editor. */
async function showResult(result: CheckWorkspaceResult, server: Server): Promise<void> {
  if (hasProblems(result)) await commands.executeCommand('workbench.panel.markers.view.focus')
  const content = listOmissions(result, uri => workspace.asRelativePath(server.uriOf(uri)))
  const buttons = content === '' ? [] : [l10n.t('Show Details')]
  if (!(await notify('information', summarizeCheck(result), ...buttons))) return
  await window.showTextDocument(await workspace.openTextDocument({ content }))
}
