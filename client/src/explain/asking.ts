import { commands, type ExtensionContext, Uri, window } from 'vscode'
import type { Position } from '../../../server/src/api/text.ts'
import { isConfigurationUri } from '../../../server/src/lsp/files/shared-uris.ts'
import type { DocumentInfo, Page, Question, Questions } from '../../../server/src/lsp/protocol.ts'
import { WHO_CAN } from '../../../server/src/lsp/who-can.ts'
import { findAskedUri } from '../asked-uri.ts'
import { isGoDocument } from '../languages.ts'
import { completeAccess, previewHolders } from '../permissions/holders.ts'
import type { Server } from '../server.ts'
import { askForRequest } from './ask.ts'
import { listExamples } from './examples.ts'
import type { ExplainedRequest } from './explained.ts'
import { addRequestToHistory } from './history.ts'
import { historyKeysForKinds, requestTextsForKinds } from './kind-texts.ts'
import { requestExplanation } from './session.ts'

export type About = Omit<ExplainedRequest, 'request'> & { questions?: readonly Question[] }

/**
 * Finds the file and object that Explain Match was invoked on, with its suggested queries. A code lens passes a URI and
 * a position, a menu passes the editor's Uri, and the palette passes nothing.
 */
export async function findObjectToExplain(
  server: Server,
  uriArgument: unknown,
  positionArgument?: Partial<Position>,
): Promise<About | undefined> {
  const uri =
    uriArgument instanceof Uri || typeof uriArgument === 'string' ? uriArgument.toString() : await findAskedUri()
  if (uri === undefined) return undefined
  const editor = [window.activeTextEditor, ...window.visibleTextEditors].find(
    candidate => candidate?.document.uri.toString() === uri,
  )
  const { line = 0, character = 0 } =
    positionArgument?.line === undefined ? (editor?.selection.active ?? {}) : positionArgument
  // A file that only has workloads does not start the server.
  await server.start()
  if (editor && isGoDocument(editor.document)) return { uri, kind: 'rbac' }
  // Without an editor there is no cursor, so the quick pick can open without waiting for the server.
  if (!editor && positionArgument === undefined) return { uri }
  const params = { textDocument: { uri }, position: { line, character } }
  return { uri, ...(await server.ask<Questions | null>('whichrule/questions', params)) }
}

/** The command that opens each page. Its arguments are the file's URI, the workload or user, and the document index. */
const PAGES: Readonly<Record<Page, string>> = {
  reach: 'whichrule.showReach',
  permissions: 'whichrule.showPermissions',
}

/** Returns a function that prompts for a request in a quick pick, saves it in the history, and shows its answer. */
export function createRequestPrompt(
  context: ExtensionContext,
  server: Server,
  show: (question: ExplainedRequest) => Promise<void>,
): (queryContext: About, initialText: string) => Promise<void> {
  return async ({ uri, kind, document, questions }, initialText) => {
    const queryContext = { uri, kind, document }
    const kinds = kind === undefined ? await kindsIn(server, uri) : [kind]
    const [historyKey, ...otherHistoryKeys] = historyKeysForKinds(kinds)
    const recentIn = (key: string) => context.workspaceState.get<string[]>(key, [])
    const recentRequests = [historyKey, ...otherHistoryKeys].flatMap(recentIn)
    const request = await askForRequest({
      texts: requestTextsForKinds(kinds),
      start: initialText,
      recent: recentRequests,
      examples: listExamples(server, queryContext),
      questions,
      openPage: (page, subject) => commands.executeCommand(PAGES[page], uri, subject, document),
      complete: request =>
        WHO_CAN.test(request)
          ? completeAccess(server, uri, request)
          : server.ask('whichrule/requestCompletions', { textDocument: { uri }, request, kind }),
      explain: request =>
        WHO_CAN.test(request)
          ? previewHolders(server, uri, request)
          : requestExplanation(server, { ...queryContext, request }),
    })
    if (request === undefined) return
    await context.workspaceState.update(historyKey, addRequestToHistory(recentIn(historyKey), request))
    if (WHO_CAN.test(request)) await commands.executeCommand('whichrule.showHolders', uri, request)
    else await show({ ...queryContext, request })
  }
}

async function kindsIn(server: Server, uri: string): Promise<string[]> {
  if (isConfigurationUri(uri)) return []
  const info = await server.ask<DocumentInfo>('whichrule/document', { textDocument: { uri } })
  return info?.objects.map(({ kind }) => kind) ?? []
}
