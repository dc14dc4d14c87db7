import { commands, type ExtensionContext, type WebviewView, window } from 'vscode'
import { PROGRESS_DELAY_MS } from '../../../server/src/base/progress.ts'
import { showProgress } from '../base/notifications.ts'
import { serializeRuns } from '../base/serially.ts'
import { EDIT_COMMANDS, editsHtml } from '../edits/page.ts'
import { runListedCommand } from '../page/buttons.ts'
import { REVEAL, renderPageHtml } from '../page/html.ts'
import { linkNamedPlaces } from '../page/named-places.ts'
import { newNonce } from '../page/panel.ts'
import type { ServerActivity } from '../server/activity.ts'
import type { Server } from '../server/server.ts'
import type { EditOffers } from './allow-offers.ts'
import { ANSWER_COMMANDS, answerHtml, WELCOME_HTML, waitingHtml } from './page.ts'
import { ANSWER_SCRIPT, FOCUS_EDITOR, FOCUS_FIRST_FIELD, type TestButton } from './page-script.ts'
import type { ExplainSession } from './session.ts'

/** The view "Whichrule", which shows the answers of every kind. */
export interface ExplainView {
  /** Brings the view to the front and focuses it. Escape returns to the editor. */
  show(focus: AnswerFocus): Promise<void>
  /** Opens the view without moving the focus. If `work` is slow, the view says what the server is doing. */
  showWhile<T>(work: Promise<T>): Promise<T>
  /** Shows, disables or hides "Add as Test". The page is not rendered again, which could swallow a click. */
  showTestButton(state: TestButton): void
}

/** Which control of the page gets the focus. */
type AnswerFocus = 'first field' | 'unchanged'

export const ANSWER_VIEW_ID = 'whichrule.explain'

const LISTED_COMMANDS = [REVEAL, FOCUS_EDITOR, ...Object.values(ANSWER_COMMANDS), ...Object.values(EDIT_COMMANDS)]

const OPTIONS = {
  enableCommandUris: LISTED_COMMANDS,
  enableScripts: true,
  enableForms: false,
  localResourceRoots: [],
}

/**
 * Registers the webview that shows the current answer and its proposed edits. Updates are posted as HTML, without
 * reloading the page.
 */
export function createExplainView(
  context: ExtensionContext,
  session: ExplainSession,
  offers: EditOffers,
  server: Pick<Server, 'ask' | 'canDownload'>,
  activity: ServerActivity,
): ExplainView {
  let view: WebviewView | undefined
  let shownHtml: string | undefined
  let testButton: TestButton = { isShown: false }
  /** The number of slow requests that the user is waiting for. */
  let waitCount = 0
  let activityText: string | undefined

  function render(): string {
    if (waitCount > 0) return waitingHtml(activityText)
    if (!session.current) return WELCOME_HTML
    const edits = offers.offer.current && editsHtml(offers.offer.current)
    return answerHtml(session.current, server.canDownload(), edits, offers.applied?.advice)
  }

  const update = serializeRuns(async () => {
    const html = await linkNamedPlaces(render(), server, session.current?.uri)
    if (html !== shownHtml) view?.webview.postMessage(html)
    shownHtml = html
  })

  async function showWhile<T>(work: Promise<T>): Promise<T> {
    let isWaiting = false
    const startWaiting = () => {
      isWaiting = true
      waitCount++
      // VS Code draws this bar itself, so it is visible while the page is still loading.
      void showProgress({ viewId: ANSWER_VIEW_ID }, '', () => Promise.allSettled([work]))
      update()
    }
    // An answer stays for a moment, so that a quick change of a field does not flicker.
    const timer = setTimeout(startWaiting, session.current ? PROGRESS_DELAY_MS : 0)
    try {
      if (!view?.visible) await openView()
      return await work
    } finally {
      clearTimeout(timer)
      if (isWaiting) waitCount--
      await update()
    }
  }

  function showTestButton(state: TestButton): void {
    testButton = state
    view?.webview.postMessage(state)
  }

  function resolveWebviewView(newView: WebviewView): void {
    view = newView
    newView.onDidDispose(() => {
      view = undefined
    })
    newView.webview.onDidReceiveMessage(message => {
      if (message !== 'ready') return runListedCommand(message, LISTED_COMMANDS, commands.executeCommand)
      // The page has loaded, which it does again if the user moves the view.
      shownHtml = undefined
      update()
      showTestButton(testButton)
    })
    newView.webview.options = OPTIONS
    newView.webview.html = renderPageHtml({
      title: 'Answer',
      nonce: newNonce(),
      body: waitCount > 0 ? render() : '',
      script: ANSWER_SCRIPT,
    })
  }

  context.subscriptions.push(
    window.registerWebviewViewProvider(
      ANSWER_VIEW_ID,
      { resolveWebviewView },
      { webviewOptions: { retainContextWhenHidden: true } },
    ),
    session.onDidChange(update),
    offers.onDidChange(update),
    activity.onDidChange(text => {
      activityText = text
      if (waitCount > 0) update()
    }),
  )
  return {
    showWhile,
    showTestButton,
    async show(focus) {
      await update()
      if (focus === 'first field') view?.webview.postMessage(FOCUS_FIRST_FIELD)
      // Unlike `view.show`, this command can be awaited until the editor has been resized.
      await commands.executeCommand(`${ANSWER_VIEW_ID}.focus`)
    },
  }
}

/** VS Code ignores the focus command for a hidden view, and this one is hidden until the server is needed. */
async function openView(): Promise<void> {
  // Commands run in order, and waiting for this one would add a round trip to a busy window.
  void commands.executeCommand('setContext', 'whichrule.active', true)
  await commands.executeCommand(`${ANSWER_VIEW_ID}.focus`, { preserveFocus: true })
}
