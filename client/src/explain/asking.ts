import { commands, type ExtensionContext, l10n, type TextDocument, Uri, window } from 'vscode'
import type { Position } from '../../../server/src/api/text.ts'
import type { DocumentInfo, Page, Question, Questions } from '../../../server/src/lsp/protocol.ts'
import { isGo, LANGUAGES } from '../languages.ts'
import type { Server } from '../server.ts'
import { askForRequest } from './ask.ts'
import type { ExplainedRequest } from './explained.ts'
import { withRequest } from './history.ts'
import { historiesOf, textsFor } from './kind-texts.ts'
import { explain } from './session.ts'

type About = Omit<ExplainedRequest, 'request'> & { questions?: readonly Question[] }

/** A code lens passes a URI and a position, a menu passes the editor's Uri, and the palette passes nothing. */
export async function aboutCursor(server: Server, of: unknown, at?: Partial<Position>): Promise<About | undefined> {
  const given = of instanceof Uri || typeof of === 'string' ? of.toString() : undefined
  const editor = [window.activeTextEditor, ...window.visibleTextEditors].find(
    candidate => candidate && (given ? candidate.document.uri.toString() === given : canAskIn(candidate.document)),
  )
  const uri = given ?? editor?.document.uri.toString()
  if (uri === undefined) return void offerExample()
  const { line = 0, character = 0 } = at?.line === undefined ? (editor?.selection.active ?? {}) : at
  // A file that only has workloads does not start the server.
  await server.start()
  if (editor && isGo(editor.document)) return { uri, kind: 'rbac' }
  const params = { textDocument: { uri }, position: { line, character } }
  return { uri, ...(await server.ask<Questions | null>('whichrule/questions', params)) }
}

const canAskIn = (document: TextDocument): boolean => LANGUAGES.includes(document.languageId) || isGo(document)

/** Each gets the file's URI, what the page is about, and the index of the document. */
const PAGES: Readonly<Record<Page, string>> = {
  coverage: 'whichrule.showCoverage',
  reach: 'whichrule.showReach',
  permissions: 'whichrule.showPermissions',
  holders: 'whichrule.showHolders',
}

/** Asks for a request, with an initial text in the box, and shows its answer. */
export function createAsking(
  context: ExtensionContext,
  server: Server,
  show: (question: ExplainedRequest) => Promise<void>,
): (about: About, start: string) => Promise<void> {
  return async ({ uri, kind, document, questions }, start) => {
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
      questions,
      openPage: (page, subject) => commands.executeCommand(PAGES[page], uri, subject, document),
      complete: request => server.ask('whichrule/requestCompletions', { textDocument: { uri }, request, kind }),
      explain: text => explain(server, { ...about, request: text }),
    })
    if (request === undefined) return
    await context.workspaceState.update(history, withRequest(recentIn(history), request))
    await show({ ...about, request })
  }
}

/** The command was called where no manifest is open. */
async function offerExample(): Promise<void> {
  const open = l10n.t('Open an Example')
  const chosen = await window.showInformationMessage(
    l10n.t('Open a policy or workload first. The active editor has none.'),
    open,
  )
  if (chosen === open) await commands.executeCommand('whichrule.openExample')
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
