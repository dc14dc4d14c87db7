import {
  type CancellationToken,
  type Connection,
  ErrorCodes,
  LSPErrorCodes,
  type ProtocolRequestType,
  type RequestType,
  ResponseError,
} from 'vscode-languageserver'
import { isGoFile } from '../base/file-names.ts'
import type { Task } from '../base/task.ts'
import { createFileContext, fileContextWithoutBuild } from './diagnostics/checker.ts'
import type { OpenDocument } from './files/documents.ts'
import { isConfigurationUri } from './files/shared-uris.ts'
import type { Workspace } from './files/workspace.ts'
import { readUriParam } from './params.ts'
import type { ConnectionState, OpenText, Session } from './session.ts'
import { runCancellable } from './turn.ts'

type Type<P, R, PR, E, RO> = ProtocolRequestType<P, R, PR, E, RO> | RequestType<P, R, E>

/** Work that may take long is done in steps. It stops if the request is canceled, or its file has changed. */
export type HandlerResult<R> = R | Task<R> | Promise<R | Task<R>>

/**
 * What a request needs of the other files. By default it waits until they are built. With `recent files` it gets their last build
 * if the current one takes long, and with `own text` none.
 */
type Needs = 'current files' | 'recent files' | 'own text'

/** Answers requests while the server is running, unless they were canceled. `P` is not validated yet. */
export interface Requests {
  answer<P, R, PR, E, RO>(
    type: Type<P, R, PR, E, RO>,
    handler: (params: P, token: CancellationToken) => R | Promise<R>,
  ): void
  /** For an open file, a Go file or a configuration; `nothing` is the answer if it is not open, or disabled. */
  answerText<P, R, PR, E, RO>(
    type: Type<P, R, PR, E, RO>,
    nothing: R,
    handler: (text: OpenText, params: P, token: CancellationToken) => HandlerResult<R>,
    needs?: Needs,
  ): void
  /** For an item that was offered for a file before. It is returned unchanged if there is nothing to add. */
  answerItem<P, PR, E, RO>(
    type: Type<P, P, PR, E, RO>,
    uriOf: (item: P) => string | undefined,
    handler: (text: OpenText, item: P) => HandlerResult<P>,
    needs?: Needs,
  ): void
}

export function createRequestRouter(connection: Connection, session: Session, lifecycle: ConnectionState): Requests {
  const answer: Requests['answer'] = (type, handler) => {
    // A request without parameters adds no argument before the token.
    connection.onRequest(type.method, async (...given: unknown[]): Promise<unknown> => {
      const token = given.pop() as CancellationToken
      const params = given[0] as Parameters<typeof handler>[0]
      if (lifecycle.state === 'down') throw createResponseError(ErrorCodes.InvalidRequest, 'The server was shut down.')
      throwIfCancelled(token)
      return session.progress.ofRequest(type.method, token, workToken => handler(params, workToken))
    })
  }
  return {
    answer,
    answerText: (type, nothing, handler, needs) =>
      answer(type, async (params, token) => {
        const text = await openText(session, readUriParam(params), token, needs)
        return text ? inFull(handler(text, params, token), text, token) : nothing
      }),
    answerItem: (type, uriOf, handler, needs) =>
      answer(type, async (item, token) => {
        const uri = uriOf(item)
        const text = uri === undefined ? undefined : await openText(session, uri, token, needs)
        return text ? inFull(handler(text, item), text, token) : item
      }),
  }
}

async function inFull<R>(answer: HandlerResult<R>, { document }: OpenText, token: CancellationToken): Promise<R> {
  const resultOrTask = await answer
  if (!isTask(resultOrTask)) return resultOrTask
  const { revision } = document
  const result = await runCancellable(
    resultOrTask,
    () => token.isCancellationRequested || document.revision !== revision,
  )
  if (result !== undefined) return result
  throwIfCancelled(token)
  throw contentModifiedError()
}

export const isTask = <R>(answer: R | Task<R>): answer is Task<R> =>
  typeof answer === 'object' && answer !== null && 'next' in answer && Symbol.iterator in answer

async function openText(
  session: Session,
  uri: string,
  token: CancellationToken,
  needs: Needs = 'current files',
): Promise<OpenText | undefined> {
  if (!documentAt(session, uri)) return undefined
  const scope = await session.scopes.of(uri)
  throwIfCancelled(token)
  // The file may have been closed, or opened again, while the client was asked for its settings.
  const document = documentAt(session, uri)
  if (!document || scope.silent) return undefined
  const { revision } = document
  const isChanged = () => documentAt(session, uri)?.revision !== revision
  const isBuilt = await build(session.workspace, uri, needs, () => token.isCancellationRequested || isChanged())
  throwIfCancelled(token)
  if (isChanged()) throw contentModifiedError()
  const fileContext = isBuilt
    ? createFileContext(session, uri, scope.options)
    : fileContextWithoutBuild(session, uri, scope.options)
  const { options } = fileContext
  const current = fileContext.isIncomplete ? undefined : fileContext.snapshot
  const features = { ...options, snapshot: isBuilt ? current : session.workspace.lastBuilt(uri) }
  return { session, document, uri, stream: document.stream(), scope, options, fileContext, features }
}

/** Clients do not send Go files. A question can be asked in one, and in a configuration that is not open. */
function documentAt({ documents }: Session, uri: string): OpenDocument | undefined {
  const withoutYaml = { uri, version: 0, revision: 0, writing: undefined, stream: () => ({ documents: [] }) }
  if (isGoFile(uri)) return withoutYaml
  return documents.get(uri) ?? (isConfigurationUri(uri) ? withoutYaml : undefined)
}

async function build(workspace: Workspace, uri: string, needs: Needs, isStale: () => boolean): Promise<boolean> {
  if (needs === 'own text') return false
  return needs === 'recent files' ? workspace.tryBuild(uri) : workspace.whenBuilt(uri, isStale)
}

export const createResponseError = (code: number, message: string): ResponseError<void> =>
  new ResponseError(code, message)

export const contentModifiedError = () => createResponseError(LSPErrorCodes.ContentModified, 'The text has changed.')

export const requestCancelledError = (): ResponseError<void> =>
  createResponseError(LSPErrorCodes.RequestCancelled, 'The request was canceled.')

function throwIfCancelled(token: CancellationToken): void {
  if (token.isCancellationRequested) throw requestCancelledError()
}
