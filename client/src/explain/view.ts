import { commands, type ExtensionContext, type WebviewView, window } from 'vscode'
import type { EditOffers } from '../allow/offers.ts'
import { EDIT_COMMANDS, editsHtml } from '../allow/page.ts'
import { REVEAL, renderPageHtml } from '../page/html.ts'
import { newNonce } from '../page/panel.ts'
import { ANSWER_COMMANDS, answerHtml, WELCOME_HTML } from './page.ts'
import { ANSWER_SCRIPT } from './page-script.ts'
import type { ExplainSession } from './session.ts'

/** The view "Whichrule", which shows the answers of every kind. */
export interface ExplainView {
  /** Brings the view to the front; the cursor stays where it is. */
  show(): Promise<void>
}

export const ANSWER_VIEW_ID = 'whichrule.explain'

const OPTIONS = {
  enableCommandUris: [REVEAL, ...Object.values(ANSWER_COMMANDS), ...Object.values(EDIT_COMMANDS)],
  enableScripts: true,
  enableForms: false,
  localResourceRoots: [],
}

export function createExplainView(
  context: ExtensionContext,
  session: ExplainSession,
  offers: EditOffers,
  canDownload: () => boolean,
): ExplainView {
  let view: WebviewView | undefined
  let shownHtml: string | undefined

  function update(): void {
    const edits = offers.current && editsHtml(offers.current)
    const html = session.current ? answerHtml(session.current, canDownload(), edits) : WELCOME_HTML
    if (html !== shownHtml) view?.webview.postMessage(html)
    shownHtml = html
  }

  function resolveWebviewView(resolved: WebviewView): void {
    view = resolved
    resolved.onDidDispose(() => {
      view = undefined
    })
    // The only message says that the page has loaded, which it does again if the user moves the view.
    resolved.webview.onDidReceiveMessage(() => {
      shownHtml = undefined
      update()
    })
    resolved.webview.options = OPTIONS
    resolved.webview.html = renderPageHtml({ title: 'Answer', nonce: newNonce(), body: '', script: ANSWER_SCRIPT })
  }

  context.subscriptions.push(
    window.registerWebviewViewProvider(
      ANSWER_VIEW_ID,
      { resolveWebviewView },
      { webviewOptions: { retainContextWhenHidden: true } },
    ),
    session.onDidChange(update),
    offers.onDidChange(update),
  )
  return {
    async show() {
      // `view.show` does not tell when the view has taken its room from the editor.
      await commands.executeCommand(`${ANSWER_VIEW_ID}.focus`, { preserveFocus: true })
    },
  }
}
