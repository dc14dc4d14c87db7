import {
  commands,
  type ExtensionContext,
  l10n,
  type TerminalLink,
  type TerminalLinkProvider,
  type Uri,
  window,
} from 'vscode'
import { canAskIn, findUriNear } from '../base/asked-uri.ts'
import type { Server } from '../server/server.ts'
import type { About } from './asking.ts'
import type { ExplainedRequest } from './explained.ts'
import { findError } from './find-error.ts'
import { requestExplanation } from './session.ts'

interface ErrorLink extends TerminalLink {
  line: string
  workingDirectory: Uri | undefined
}

interface Explaining {
  show(question: ExplainedRequest): Promise<void>
  /** Opens the input box with a text. */
  ask(about: About, start: string): Promise<void>
}

/** Explains a text where it appears: as a link in the terminal, or selected in any editor. */
export function offerExplainingText(context: ExtensionContext, server: Server, { show, ask }: Explaining): void {
  /** A text that is not a request opens in the quick pick, which shows the parse error. */
  async function explainText(uri: string | undefined, request: string): Promise<void> {
    if (uri === undefined) return
    await server.start()
    const result = await requestExplanation(server, { uri, request })
    if (result && 'answers' in result) await show({ uri, request })
    else await ask({ uri }, request.replaceAll(/\s+/g, ' '))
  }

  async function explainSelection(): Promise<void> {
    if (!window.activeTextEditor) return
    const { document, selection } = window.activeTextEditor
    const uri = canAskIn(document) ? String(document.uri) : await findUriNear(document.uri)
    await explainText(uri, document.getText(selection).trim())
  }

  const tooltip = l10n.t('Explain with Whichrule')
  const links: TerminalLinkProvider<ErrorLink> = {
    provideTerminalLinks({ line, terminal }) {
      const place = findError(line)
      return place ? [{ ...place, tooltip, line, workingDirectory: terminal.shellIntegration?.cwd }] : []
    },
    handleTerminalLink: async ({ line, workingDirectory }) =>
      explainText(await findUriNear(workingDirectory), line.trim()),
  }
  context.subscriptions.push(
    commands.registerCommand('whichrule.explainSelection', explainSelection),
    window.registerTerminalLinkProvider(links),
  )
}
