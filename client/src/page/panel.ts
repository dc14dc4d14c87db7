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
import { isSentToServer } from '../base/languages.ts'
import { serializeRuns } from '../base/serially.ts'
import type { Server } from '../server/server.ts'
import { runListedCommand } from './buttons.ts'
import { REVEAL } from './html.ts'

/** A webview panel that refreshes when the files change. It also works in a browser. */
export interface Panel<Q> {
  show(title: string, question: Q): Promise<void>
}

interface PanelSource<Q> {
  context: ExtensionContext
  server: Server
  viewType: string
  /** Further commands that links and buttons in the page can run. */
  commands?: readonly string[]
  /** The page for a question and the current files; undefined keeps the old page. */
  html(question: Q, nonce: string, token: CancellationToken): Promise<string | undefined>
}

/**
 * Creates a reusable webview panel that renders `source.html` for the last query, and refreshes after edits while it is
 * visible. If `html` returns undefined, the old page stays.
 */
export function createPagePanel<Q>(source: PanelSource<Q>): Panel<Q> {
  const { context, server, viewType, html } = source
  const allowedCommands = [REVEAL, ...(source.commands ?? [])]
  let panel: WebviewPanel | undefined
  let question: { asked: Q } | undefined
  // The nonce is reused across refreshes, so that VS Code does not reload an unchanged page.
  const nonce = newNonce()

  let cancellation: CancellationTokenSource | undefined

  const renderPage = serializeRuns(async () => {
    if (!panel?.visible || !question) return
    cancellation = new CancellationTokenSource()
    const page = await html(question.asked, nonce, cancellation.token)
    if (panel && page !== undefined) panel.webview.html = page
  })
  /** An outdated answer is canceled. The server only starts the next at a pause in typing. */
  const refresh = (): Promise<void> => {
    cancellation?.cancel()
    return renderPage()
  }
  const open = (title: string): WebviewPanel => {
    const column = { viewColumn: findColumnOfPages() ?? ViewColumn.Beside, preserveFocus: true }
    const options = {
      enableCommandUris: allowedCommands,
      enableFindWidget: true,
      enableScripts: true,
      enableForms: false,
      localResourceRoots: [],
    }
    const newPanel = window.createWebviewPanel(viewType, title, column, options)
    newPanel.onDidDispose(() => {
      panel = undefined
      cancellation?.cancel()
    })
    newPanel.onDidChangeViewState(refresh)
    newPanel.webview.onDidReceiveMessage(message => runListedCommand(message, allowedCommands, commands.executeCommand))
    return newPanel
  }

  context.subscriptions.push(
    server.onDidChangeAnswers(refresh),
    workspace.onDidChangeTextDocument(({ document }) => {
      if (panel && isSentToServer(document)) refresh()
    }),
    { dispose: () => panel?.dispose() },
  )
  return {
    async show(title, query) {
      question = { asked: query }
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
