import {
  commands,
  EndOfLine,
  type ExtensionContext,
  env,
  l10n,
  type Position,
  Uri,
  WorkspaceEdit,
  workspace,
} from 'vscode'
import type { Explanation } from '../../../server/src/api/explanation.ts'
import type { Range } from '../../../server/src/api/text.ts'
import type { DocumentInfo } from '../../../server/src/lsp/protocol.ts'
import { registerAllowCommands } from '../allow/commands.ts'
import { notify } from '../notifications.ts'
import type { Policies } from '../policies.ts'
import type { Server } from '../server.ts'
import { completeSteps } from '../walkthrough/steps.ts'
import { createRequestPrompt, findExplainTargetAtCursor } from './asking.ts'
import { registerExplainDecorations } from './decorate.ts'
import { type Explained, type ExplainedRequest, visibleExplanations } from './explained.ts'
import { offerExplainingText } from './from-text.ts'
import type { TreeRow } from './nodes.ts'
import { formatPinComment } from './pin.ts'
import { revealDecidingRule, revealRange } from './reveal.ts'
import { createExplainSession, type ExplainSession } from './session.ts'
import { createExplainView } from './view.ts'

/** "Explain Match": its commands, its view, and the notes in the editor. */
export function registerExplainCommands(context: ExtensionContext, server: Server, policies: Policies): void {
  const session = createExplainSession(context, server, policies)
  registerExplainDecorations(context, session)
  registerAllowCommands(context, server, session)
  const show = createShowing(context, server, session)
  const ask = createRequestPrompt(context, server, show)
  offerExplainingText(context, server, { show, ask })
  const withCurrent = (run: (current: Explained) => unknown) => () => session.current && run(session.current)
  const { registerCommand } = commands
  context.subscriptions.push(
    session.onDidChange(setContexts),
    registerCommand('whichrule.explain', async (of?: unknown, at?: Position, start?: unknown) => {
      const about = await findExplainTargetAtCursor(server, of, at)
      if (about) await ask(about, typeof start === 'string' ? start : '')
    }),
    registerCommand('whichrule.followUp', async (followUp: NonNullable<TreeRow['followUp']>) => {
      if (!session.current) return
      const { uri, kind, document, request } = session.current
      if ('deployment' in followUp)
        await commands.executeCommand('whichrule.selectDeployment', { uri, choice: followUp.deployment })
      await show({ uri, kind, document, request: 'request' in followUp ? followUp.request : request })
    }),
    registerCommand('whichrule.showWhy', (uri: string, request: string, document: number) =>
      show({ uri, request, document }),
    ),
    registerCommand(
      'whichrule.explainAgain',
      withCurrent(({ request, ...about }) => ask(about, request)),
    ),
    registerCommand(
      'whichrule.copyRequest',
      withCurrent(({ request }) => env.clipboard.writeText(request)),
    ),
    registerCommand(
      'whichrule.pinRequest',
      withCurrent(current => pin(current, server)),
    ),
    registerCommand('whichrule.dismiss', () => session.dismiss()),
    registerCommand('whichrule.reveal', (uri: string, place: Range) => revealRange(String(server.uriOf(uri)), place)),
  )
}

/** Explains a request in the view and in the editor. */
function createShowing(
  context: ExtensionContext,
  server: Server,
  session: ExplainSession,
): (question: ExplainedRequest) => Promise<void> {
  const view = createExplainView(context, session, server.canDownload)
  return async question => {
    await session.ask(question)
    await view.show()
    if (session.current) revealDecidingRule(visibleExplanations(session.current))
  }
}

function setContexts(explained: Explained | undefined): void {
  const language = workspace.textDocuments.find(({ uri }) => uri.toString() === explained?.uri)?.languageId
  commands.executeCommand('setContext', 'whichrule.explaining', explained !== undefined)
  commands.executeCommand('setContext', 'whichrule.canPin', language === 'yaml' || language === 'helm')
  const shown = explained ? visibleExplanations(explained) : []
  const isOpen = ({ outcome }: Explanation) =>
    'level' in outcome || ('allowed' in outcome ? outcome.allowed : outcome.published) === true
  commands.executeCommand('setContext', 'whichrule.canAllow', !shown.every(isOpen))
  const isAudit = shown.some(({ kind }) => kind === 'audit-policy')
  commands.executeCommand('setContext', 'whichrule.canLog', isAudit)
  if (explained) completeSteps(explained.request, shown)
}

/** Writes the request above the policy that was asked, or above the file's first policy if all were asked. */
async function pin({ uri, request, kind, document }: Explained, server: Server): Promise<void> {
  const info = await server.ask<DocumentInfo>('whichrule/document', { textDocument: { uri } })
  const object = info?.objects.find(
    objectInfo =>
      (kind ?? objectInfo.kind) === objectInfo.kind && (document ?? objectInfo.document) === objectInfo.document,
  )
  // Comments are only answered in the documents of policies, roles and drivers.
  if (!object) return void notify('information', l10n.t('To pin this request, ask it in a policy, role or driver.'))
  const target = await workspace.openTextDocument(Uri.parse(uri, true))
  const line = target.lineAt(object.start.line)
  const edit = new WorkspaceEdit()
  edit.insert(
    target.uri,
    line.range.start,
    formatPinComment(request, line.text, target.eol === EndOfLine.CRLF ? '\r\n' : '\n'),
  )
  await workspace.applyEdit(edit)
}
