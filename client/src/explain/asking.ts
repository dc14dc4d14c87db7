import { type ExtensionContext, window } from 'vscode'
import type { Position } from '../../../server/src/api/text.ts'
import { DISPLAY_LIMITS } from '../../../server/src/base/limits.ts'
import type { Sample } from '../../../server/src/lsp/protocol.ts'
import { resolveAskedUri } from '../base/asked-uri.ts'
import { isGoDocument } from '../base/languages.ts'
import type { Server } from '../server/server.ts'
import { askForRequest } from './ask.ts'
import type { ExplainedRequest } from './explained.ts'
import { requestExplanation } from './session.ts'

export type About = Omit<ExplainedRequest, 'request'>

/**
 * Finds the file and object that a command was invoked on, with a sample request about that object. A code lens passes
 * a URI and a position, a menu passes the editor's Uri, and the palette passes nothing.
 */
export async function findObjectToExplain(
  server: Server,
  uriArgument: unknown,
  positionArgument?: Partial<Position>,
): Promise<(About & Partial<Sample>) | undefined> {
  const uri = await resolveAskedUri(uriArgument)
  if (uri === undefined) return undefined
  const editor = [window.activeTextEditor, ...window.visibleTextEditors].find(
    candidate => candidate?.document.uri.toString() === uri,
  )
  const { line = 0, character = 0 } =
    positionArgument?.line === undefined ? (editor?.selection.active ?? {}) : positionArgument
  // A file that only has workloads does not start the server.
  await server.start()
  if (editor && isGoDocument(editor.document)) return { uri, kind: 'rbac' }
  // A sample request needs a cursor position.
  if (!editor && positionArgument === undefined) return { uri }
  const params = { textDocument: { uri }, position: { line, character } }
  return {
    uri,
    untouched: ['port', 'name', 'namespace'],
    ...(await server.ask<Sample | null>('whichrule/sample', params)),
  }
}

const HISTORY = 'whichrule.requests'

/** Returns a function that opens the text box, saves the entered request in the history, and shows its answer. */
export function createRequestPrompt(
  { workspaceState }: ExtensionContext,
  server: Server,
  show: (question: ExplainedRequest) => Promise<void>,
): (about: About, initialText: string) => Promise<void> {
  return async ({ uri, kind, document }, start) => {
    const recent = workspaceState.get<string[]>(HISTORY, [])
    const request = await askForRequest({
      start,
      recent,
      examples: server.ask<string[]>('whichrule/requestExamples', { textDocument: { uri }, kind, document }),
      explain: request => requestExplanation(server, { uri, document, request }),
    })
    if (request === undefined) return
    await workspaceState.update(HISTORY, [...new Set([request, ...recent])].slice(0, DISPLAY_LIMITS.items))
    await show({ uri, kind, document, request })
  }
}
