import {
  type CancellationToken,
  type Connection,
  ErrorCodes,
  LSPErrorCodes,
  type ProtocolRequestType,
  type RequestType,
  ResponseError,
} from 'vscode-languageserver'
import { isGoFile, isScriptFileName, mayHaveShebang } from '../../base/file-names.ts'
import type { Task } from '../../base/task.ts'
import { isObject, readUriParam } from '../connection/params.ts'
import { runCancellable } from '../connection/turn.ts'
import { createFileContext, fileContextWithoutBuild } from '../diagnostics/checker.ts'
import type { OpenDocument } from '../files/documents.ts'
import { isConfigurationUri } from '../files/shared-uris.ts'
import type { Typing } from '../files/typing.ts'
import type { Workspace } from '../files/workspace.ts'
import type { ConnectionState, OpenText, Session } from './session.ts'

type AnyRequestType<P, R, PR, E, RO> = ProtocolRequestType<P, R, PR, E, RO> | RequestType<P, R, E>

/** A slow handler returns a task, which is stopped if the request is canceled or its file changes. */
type HandlerResult<R> = R | Task<R> | Promise<R | Task<R>>

/**
 * How long a request waits for the related files. With `current files`, the default, it waits for a pause in typing,
 * and until their targets are built. With `recent files`, it uses the previous build if a new one has to wait.
 * With `own text`, it never waits. With `finished text`, it also waits until typing is finished, so that the editor
 * keeps the previous answer while a line is half-typed. With `verified files`, which is for the user's questions, it
 * first compares the files with the disk, so that a lost event cannot cause a wrong answer.
 */
type RelatedFilesNeed = 'verified files' | 'finished text' | 'current files' | 'recent files' | 'own text'

/** Answers requests while the server is running, unless they were canceled. `P` is not validated yet. */
export interface Requests {
  answer<P, R, PR, E, RO>(
    type: AnyRequestType<P, R, PR, E, RO>,
    handler: (params: P, token: CancellationToken) => R | Promise<R>,
    needs?: RelatedFilesNeed,
  ): void
  /**
   * Answers a request about an open file, a Go file or a configuration. The answer is `emptyResult` if the file is not
   * open, or is disabled.
   */
  answerText<P, R, PR, E, RO>(
    type: AnyRequestType<P, R, PR, E, RO>,
    emptyResult: R,
    handler: (text: OpenText, params: P, token: CancellationToken) => HandlerResult<R>,
    needs?: RelatedFilesNeed,
  ): void
  /**
   * Answers a request that completes an item of an earlier answer, such as a code lens. The item is returned unchanged
   * if its file is no longer open.
   */
  answerItem<P, PR, E, RO>(
    type: AnyRequestType<P, P, PR, E, RO>,
    readItemUri: (item: P) => string | undefined,
    handler: (text: OpenText, item: P) => HandlerResult<P>,
    needs?: RelatedFilesNeed,
  ): void
}

/**
 * Creates the functions that register request handlers. They reject a request that is canceled or arrives after
 * shutdown, and show the progress of slow questions.
 */
export function createRequestRouter(connection: Connection, session: Session, lifecycle: ConnectionState): Requests {
  const { typing } = session.documents
  const answer: Requests['answer'] = (type, handler, needs = 'current files') => {
    const isRenewal = createRenewalTest(typing)
    // A request without parameters adds no argument before the token.
    connection.onRequest(type.method, async (...args: unknown[]): Promise<unknown> => {
      const token = args.pop() as CancellationToken
      const params = args[0] as Parameters<typeof handler>[0]
      if (lifecycle.state === 'down') throw createResponseError(ErrorCodes.InvalidRequest, 'The server was shut down.')
      const comparesDisk = needs === 'verified files' && !isRenewal(params)
      const run = () => {
        throwIfCancelled(token)
        return session.progress.showRequest(type.method, token, async workToken => {
          if (comparesDisk) await session.workspace.refresh()
          return handler(params, workToken)
        })
      }
      if (needs === 'finished text') return runAfterTyping(typing, typing.whenFinished, run)
      const waitsForPause = (needs === 'current files' || needs === 'verified files') && !hasPosition(params)
      return waitsForPause ? runAfterTyping(typing, typing.whenPaused, run) : run()
    })
  }
  return {
    answer,
    answerText: (type, emptyResult, handler, needs) =>
      answer(
        type,
        async (params, token) => {
          const text = await prepareOpenText(session, readUriParam(params), token, needs)
          return text ? finishAnswer(handler(text, params, token), text, token) : emptyResult
        },
        needs,
      ),
    answerItem: (type, readItemUri, handler, needs) =>
      answer(
        type,
        async (item, token) => {
          const uri = readItemUri(item)
          const text = uri === undefined ? undefined : await prepareOpenText(session, uri, token, needs)
          return text ? finishAnswer(handler(text, item), text, token) : item
        },
        needs,
      ),
  }
}

/**
 * Creates a test for whether a question is the previous one of its type, asked again because of a keystroke. An open answer
 * is renewed at each pause in typing. With 9,000 manifests, a comparison with the disk would make that take half as long again.
 */
function createRenewalTest(typing: Typing): (params: unknown) => boolean {
  let previousJson: string | undefined
  return params => {
    const json = JSON.stringify(params)
    const isRepeated = json === previousJson
    previousJson = json
    return isRepeated && !typing.isFinished()
  }
}

/**
 * Checks whether a request may contain a position. Such a request cannot be retried after an edit, because the position
 * would be stale.
 */
const hasPosition = (params: unknown): boolean =>
  isObject(params) && ['position', 'range', 'data'].some(key => key in params)

/**
 * Runs a request after `wait`, and retries if an edit interrupts it. Failing instead would make the client's lenses,
 * hints or answer flicker.
 */
async function runAfterTyping<R>(typing: Typing, wait: () => Promise<void>, run: () => R | Promise<R>): Promise<R> {
  for (;;) {
    if (!typing.isFinished()) await wait()
    try {
      return await run()
    } catch (error) {
      if (!(error instanceof ResponseError) || error.code !== LSPErrorCodes.ContentModified) throw error
    }
  }
}

/** Runs a handler's task to its end. The request fails if it is canceled, or if the file changes meanwhile. */
async function finishAnswer<R>(
  answer: HandlerResult<R>,
  { document, session }: OpenText,
  token: CancellationToken,
): Promise<R> {
  const resultOrTask = await answer
  if (!isTask(resultOrTask)) return resultOrTask
  const { revision } = document
  const result = await runCancellable(
    resultOrTask,
    () => token.isCancellationRequested || document.revision !== revision,
    session.progress.report,
  )
  if (result !== undefined) return result
  throwIfCancelled(token)
  throw contentModifiedError()
}

const isTask = <R>(answer: R | Task<R>): answer is Task<R> =>
  typeof answer === 'object' && answer !== null && 'next' in answer && Symbol.iterator in answer

/** Waits for a file's settings and related files. Returns undefined if the file is not open, or is disabled. */
async function prepareOpenText(
  session: Session,
  uri: string,
  token: CancellationToken,
  needs: RelatedFilesNeed = 'current files',
): Promise<OpenText | undefined> {
  if (!findDocument(session, uri)) return undefined
  const scope = await session.scopes.settingsFor(uri)
  throwIfCancelled(token)
  // The file may have been closed, or opened again, while the client was asked for its settings.
  const document = findDocument(session, uri)
  if (!document || scope.isDisabled) return undefined
  const { revision } = document
  const isChanged = () => findDocument(session, uri)?.revision !== revision
  const isStale = () => token.isCancellationRequested || isChanged()
  const isBuilt = await buildRelatedFiles(session.workspace, uri, needs, isStale)
  throwIfCancelled(token)
  if (isChanged()) throw contentModifiedError()
  const fileContext = isBuilt
    ? createFileContext(session, uri, scope.options)
    : fileContextWithoutBuild(session, uri, scope.options)
  const { options } = fileContext
  // Features must not conclude that something is missing from files that are only partly read. While a build is still
  // running, they get the previous one, so that a hover does not wait.
  const completeSnapshot = fileContext.isIncomplete ? undefined : fileContext.snapshot
  const features = { ...options, snapshot: isBuilt ? completeSnapshot : session.workspace.lastBuilt(uri) }
  return { session, document, uri, stream: document.stream(), scope, options, fileContext, features }
}

/**
 * Returns the open file that a request is about. A question can also be asked in a Go file or a script, which clients
 * do not send, and in a configuration that is not open. These get an empty document.
 */
function findDocument({ documents }: Session, uri: string): OpenDocument | undefined {
  const emptyDocument = { uri, version: 0, revision: 0, stream: () => ({ documents: [] }) }
  if (isGoFile(uri) || isScriptFileName(uri)) return emptyDocument
  const mayBeScript = uri.startsWith('file:') && mayHaveShebang(uri)
  return documents.get(uri) ?? (mayBeScript || isConfigurationUri(uri) ? emptyDocument : undefined)
}

/** Returns whether the targets are built for the current files. */
async function buildRelatedFiles(
  workspace: Workspace,
  uri: string,
  needs: RelatedFilesNeed,
  isStale: () => boolean,
): Promise<boolean> {
  if (needs === 'own text') return false
  return needs === 'recent files' ? workspace.tryBuild(uri) : workspace.whenBuilt(uri, isStale)
}

export const createResponseError = (code: number, message: string): ResponseError<void> =>
  new ResponseError(code, message)

const contentModifiedError = () => createResponseError(LSPErrorCodes.ContentModified, 'The text has changed.')

export const requestCancelledError = (): ResponseError<void> =>
  createResponseError(LSPErrorCodes.RequestCancelled, 'The request was canceled.')

function throwIfCancelled(token: CancellationToken): void {
  if (token.isCancellationRequested) throw requestCancelledError()
}
