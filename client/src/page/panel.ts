import {
  type CancellationToken,
  CancellationTokenSource,
  commands,
  type ExtensionContext,
  TabInputWebview,
  ViewColumn,
  type WebviewPanel,
  window,
  workspace,
} from 'vscode'
import { isSentToServer } from '../languages.ts'
import { serializeRuns } from '../serially.ts'
import type { Server } from '../server.ts'
import { runListedCommand } from './buttons.ts'
import { REVEAL } from './html.ts'

/** A webview panel that refreshes when the files change. It also works in a browser. */
export interface Panel<Q> {
  show(title: string, question: Q): Promise<void>
}

export interface PanelSource<Q> {
  context: ExtensionContext
  server: Server
  viewType: string
  /** Further commands that links and buttons in the page can run. */
  commands?: readonly string[]
  /** The page for a question and the current files; undefined keeps the old page. */
  html(question: Q, nonce: string, token: CancellationToken): Promise<string | undefined>
}

export function createPagePanel<Q>(source: PanelSource<Q>): Panel<Q> {
  const { context, server, viewType, html } = source
  const listedCommands = [REVEAL, ...(source.commands ?? [])]
  let panel: WebviewPanel | undefined
  let question: { asked: Q } | undefined
  // The nonce is reused across refreshes, so that VS Code does not reload an unchanged page.
  const nonce = newNonce()

  let asking: CancellationTokenSource | undefined

  const ask = serializeRuns(async () => {
    if (!panel?.visible || !question) return
    asking = new CancellationTokenSource()
    const page = await html(question.asked, nonce, asking.token)
    if (panel && page !== undefined) panel.webview.html = page
  })
  /** An outdated answer is canceled. The server only starts the next at a pause in typing. */
  const refresh = (): Promise<void> => {
    asking?.cancel()
    return ask()
  }
  const open = (title: string): WebviewPanel => {
    const column = { viewColumn: findColumnOfPages() ?? ViewColumn.Beside, preserveFocus: true }
    const options = {
      enableCommandUris: listedCommands,
      enableFindWidget: true,
      enableScripts: true,
      enableForms: false,
      localResourceRoots: [],
    }
    const opened = window.createWebviewPanel(viewType, title, column, options)
    opened.onDidDispose(() => {
      panel = undefined
      asking?.cancel()
    })
    opened.onDidChangeViewState(refresh)
    opened.webview.onDidReceiveMessage(message => runListedCommand(message, listedCommands, commands.executeCommand))
    return opened
  }

  context.subscriptions.push(
    server.onDidChangeAnswers(refresh),
    workspace.onDidChangeTextDocument(({ document }) => {
      if (panel && isSentToServer(document)) refresh()
    }),
    { dispose: () => panel?.dispose() },
  )
  return {
    async show(title, asked) {
      question = { asked }
      panel ??= open(title)
      panel.title = title
      panel.reveal(undefined, true)
      await refresh()
    },
  }
}

/** Pages share one column, because a third one is too narrow to read. */
const findColumnOfPages = (): ViewColumn | undefined =>
  window.tabGroups.all.find(
    ({ activeTab }) => activeTab?.input instanceof TabInputWebview && activeTab.input.viewType.includes('whichrule'),
  )?.viewColumn

/** Unpredictable, so that only our styles and scripts can have it. */
export const newNonce = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => byte.toString(16).padStart(2, '0')).join('')
