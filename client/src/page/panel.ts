import {
  type CancellationToken,
  CancellationTokenSource,
  commands,
  type ExtensionContext,
  TabInputWebview,
  ViewColumn,
  type WebviewPanel,
  window,
} from 'vscode'
import { serializeRuns } from '../base/serially.ts'
import type { Server } from '../server/server.ts'
import { CURRENT, OUTDATED, runListedCommand } from './buttons.ts'
import { REVEAL, renderProblemPage, SHOW_OUTPUT } from './html.ts'
import { linkNamedPlaces } from './named-places.ts'
import type { PageAnswer } from './questions.ts'
import { onDidChangeInputs } from './questions.ts'

/** A webview panel that follows the files. It also works in a browser. */
export interface Panel<Q> {
  show(title: string, question: Q): Promise<void>
  /** For a change that is not one of the files. */
  refresh(): Promise<void>
}

interface PanelSource<Q, R> {
  context: ExtensionContext
  server: Server
  viewType: string
  /** Further commands that links and buttons in the page can run. */
  commands?: readonly string[]
  ask(question: Q, token: CancellationToken, nonce: string): Promise<PageAnswer<R>>
  html(result: R, question: Q, nonce: string): string
}

/** After this time without a new result, the page hides the old one. */
const OUTDATED_MS = 2_000

/**
 * Creates a reusable webview panel for the last question. It asks again after each change while it is visible, and shows
 * either the current result or why there is none.
 */
export function createPagePanel<Q extends { uri?: string | undefined }, R>(source: PanelSource<Q, R>): Panel<Q> {
  const { context, server, viewType } = source
  const allowedCommands = [REVEAL, SHOW_OUTPUT, ...(source.commands ?? [])]
  let panel: WebviewPanel | undefined
  let question: Q | undefined
  // The nonce is reused across refreshes, so that VS Code does not reload an unchanged page.
  const nonce = newNonce()
  let cancellation: CancellationTokenSource | undefined
  let outdatedTimer: ReturnType<typeof setTimeout> | undefined

  const renderPage = serializeRuns(async () => {
    if (!panel?.visible || !question) return
    const [asked, { title }] = [question, panel]
    cancellation = new CancellationTokenSource()
    const { token } = cancellation
    outdatedTimer ??= setTimeout(() => panel?.webview.postMessage(OUTDATED), OUTDATED_MS)
    const answer = await source.ask(asked, token, nonce)
    const html =
      'problem' in answer ? renderProblemPage(title, answer.problem, nonce) : source.html(answer.result, asked, nonce)
    const page = await linkNamedPlaces(html, server, asked.uri)
    if (token.isCancellationRequested || !panel) return
    clearTimeout(outdatedTimer)
    outdatedTimer = undefined
    panel.webview.html = page
    panel.webview.postMessage(CURRENT)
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
      clearTimeout(outdatedTimer)
      outdatedTimer = undefined
    })
    newPanel.onDidChangeViewState(refresh)
    newPanel.webview.onDidReceiveMessage(message => runListedCommand(message, allowedCommands, commands.executeCommand))
    return newPanel
  }

  context.subscriptions.push(onDidChangeInputs(server, refresh), { dispose: () => panel?.dispose() })
  return {
    refresh,
    async show(title, query) {
      question = query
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
