import {
  commands,
  EndOfLine,
  type ExtensionContext,
  env,
  l10n,
  Range,
  Uri,
  WorkspaceEdit,
  window,
  workspace,
} from 'vscode'
import type { ProposedFix } from '../../../server/src/api/problem.ts'
import type { DocumentInfo } from '../../../server/src/lsp/protocol.ts'
import { completeSteps } from '../first-steps.ts'
import type { Policies } from '../policies.ts'
import type { Server } from '../server.ts'
import { askForRequest } from './ask.ts'
import { decorate } from './decorate.ts'
import { type Explained, type ExplainedRequest, visibleExplanations } from './explained.ts'
import { withRequest } from './history.ts'
import { COMMANDS, historiesOf, textsFor } from './kind-texts.ts'
import { pinComment } from './pin.ts'
import { reveal, revealDeciding } from './reveal.ts'
import { type ExplainSession, explain, openSession } from './session.ts'
import { openView } from './view.ts'

/** "Explain match": its commands, its view, and the notes in the editor. */
export function openExplaining(context: ExtensionContext, server: Server, policies: Policies): void {
  const session = openSession(context, server, policies)
  decorate(context, session)
  const show = openShowing(context, session)
  const ask = openAsking(context, server, show)
  const withCurrent = (run: (current: Explained) => unknown) => () => session.current && run(session.current)
  const { registerCommand } = commands
  context.subscriptions.push(
    session.onDidChange(setContexts),
    ...Object.entries(COMMANDS).map(([command, own]) =>
      // From a menu the argument is the editor's Uri, from a code lens it is a string, from the palette there is none.
      registerCommand(command, (of?: unknown, kindOf?: unknown, document?: number) => {
        const uri = of instanceof Uri || typeof of === 'string' ? of : policies.active?.document.uri
        const kind = typeof kindOf === 'string' ? kindOf : own
        return uri === undefined ? offerExample(kind) : ask({ uri: uri.toString(), kind, document }, '')
      }),
    ),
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
    registerCommand('whichrule.reveal', reveal),
    registerCommand('whichrule.applyFix', applyNearMissFix),
  )
}

type About = Omit<ExplainedRequest, 'request'>

/** Asks for a request, with an initial text in the box, and shows its answer. */
function openAsking(
  context: ExtensionContext,
  server: Server,
  show: (question: ExplainedRequest) => Promise<void>,
): (about: About, start: string) => Promise<void> {
  return async ({ uri, kind, document }, start) => {
    const about = { uri, kind, document }
    const kinds = kind === undefined ? await kindsIn(server, uri) : [kind]
    const [history, ...histories] = historiesOf(kinds)
    const recentIn = (key: string) => context.workspaceState.get<string[]>(key, [])
    const recent = [history, ...histories].flatMap(recentIn)
    const request = await askForRequest({
      texts: textsFor(kinds),
      start,
      recent,
      examples: examples(server, about),
      explain: text => explain(server, { ...about, request: text }),
    })
    if (request === undefined) return
    await context.workspaceState.update(history, withRequest(recentIn(history), request))
    await show({ ...about, request })
  }
}

/** Explains a request in the view and in the editor. */
function openShowing(
  context: ExtensionContext,
  session: ExplainSession,
): (question: ExplainedRequest) => Promise<void> {
  const view = openView(context, session)
  return async question => {
    await session.ask(question)
    await view.show()
    if (session.current) revealDeciding(visibleExplanations(session.current))
  }
}

/** The command was called where no policy is open. */
async function offerExample(kind: string | undefined): Promise<void> {
  const open = l10n.t('Open an Example')
  const chosen = await window.showInformationMessage(l10n.t('Open a policy first. The active editor has none.'), open)
  if (chosen === open) await commands.executeCommand('whichrule.openExample', kind)
}

async function kindsIn(server: Server, uri: string): Promise<string[]> {
  const info = await server.ask<DocumentInfo>('whichrule/document', { textDocument: { uri } })
  return info?.objects.map(({ kind }) => kind) ?? []
}

const examples = async (server: Server, { uri, kind, document }: About): Promise<readonly string[]> =>
  (await server.ask<string[]>('whichrule/requestExamples', {
    textDocument: { uri },
    ...(kind !== undefined && { kind }),
    ...(document !== undefined && { document }),
  })) ?? []

function setContexts(explained: Explained | undefined): void {
  const language = workspace.textDocuments.find(({ uri }) => uri.toString() === explained?.uri)?.languageId
  commands.executeCommand('setContext', 'whichrule.explaining', explained !== undefined)
  commands.executeCommand('setContext', 'whichrule.canPin', language === 'yaml' || language === 'helm')
  if (explained) completeSteps(visibleExplanations(explained))
}

/** Writes the request above the policy that was asked, or above the file's first policy if all were asked. */
async function pin({ uri, request, kind, document }: Explained, server: Server): Promise<void> {
  const info = await server.ask<DocumentInfo>('whichrule/document', { textDocument: { uri } })
  const object = info?.objects.find(
    one => (kind ?? one.kind) === one.kind && (document ?? one.document) === one.document,
  )
  if (!object) return
  const target = await workspace.openTextDocument(Uri.parse(uri, true))
  const line = target.lineAt(object.start.line)
  const edit = new WorkspaceEdit()
  edit.insert(
    target.uri,
    line.range.start,
    pinComment(request, line.text, target.eol === EndOfLine.CRLF ? '\r\n' : '\n'),
  )
  await workspace.applyEdit(edit)
}

/** Applies the fix of a near miss, and shows the rule. The fix belongs to the current version of the files. */
async function applyNearMissFix({ edits }: ProposedFix): Promise<void> {
  const edit = new WorkspaceEdit()
  for (const { uri, range, newText } of edits) {
    const { start, end } = range
    edit.replace(Uri.parse(uri, true), new Range(start.line, start.character, end.line, end.character), newText)
  }
  const [first] = edits
  if (first) await reveal(first.uri, { start: first.range.start, end: first.range.start })
  await workspace.applyEdit(edit)
}
