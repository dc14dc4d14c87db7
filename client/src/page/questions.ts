/** Asks the server for a page, and tells when its answer can have changed. Every page and every offered edit uses this. */

import { type CancellationToken, Disposable, l10n, Uri, workspace } from 'vscode'
import { isConfigurationUri } from '../../../server/src/lsp/files/shared-uris.ts'
import { fileNameOfUri } from '../base/file-names.ts'
import { isSentToServer } from '../base/languages.ts'
import type { Server } from '../server/server.ts'
import type { SentencePart } from './html.ts'

/** Why a page has no result. Without a place, the page links to the output. */
export interface PageProblem {
  problem: SentencePart
}

export type PageAnswer<R> = { result: R } | PageProblem

/** Calls the listener for each event that can change an answer. `isEdit` is set if the text of an open file has changed. */
export const onDidChangeInputs = (server: Server, listener: (isEdit: boolean) => void): Disposable =>
  Disposable.from(
    server.onDidChangeAnswers(() => listener(false)),
    workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      if (contentChanges.length > 0 && isSentToServer(document)) listener(true)
    }),
    // Its unsaved text is gone.
    workspace.onDidCloseTextDocument(document => {
      if (isSentToServer(document)) listener(false)
    }),
  )

/** Sends a question about a file, whether or not a tab shows that file. */
export async function askAboutFile<R>(
  server: Server,
  method: string,
  params: { textDocument: { uri: string } },
  token: CancellationToken,
): Promise<PageAnswer<R>> {
  const { uri } = params.textDocument
  if (!(await loadFile(uri))) return { problem: { text: describeMissingFile(uri) } }
  return toPageAnswer(await server.ask<R | null>(method, params, token))
}

export function toPageAnswer<R>(result: R | null | undefined): PageAnswer<R> {
  if (result === undefined) return { problem: { text: l10n.t('The Whichrule language server did not answer.') } }
  return result === null ? { problem: { text: l10n.t('Whichrule is turned off for this file.') } } : { result }
}

export const describeMissingFile = (uri: string): string => l10n.t('{0} no longer exists.', fileNameOfUri(uri))

/**
 * The server only answers for open files, so a file whose tab was closed is loaded again, without a tab. Returns false if
 * the file is gone. VS Code keeps the text of a deleted file for minutes.
 */
export async function loadFile(uri: string): Promise<boolean> {
  if (isConfigurationUri(uri)) return true
  const document = workspace.textDocuments.find(candidate => candidate.uri.toString() === uri)
  if (uri.startsWith('untitled:') || document?.isDirty) return document !== undefined
  if (uri.startsWith('file:') && !(await succeeds(workspace.fs.stat(Uri.parse(uri))))) return false
  return document !== undefined || (await succeeds(workspace.openTextDocument(Uri.parse(uri))))
}

const succeeds = async (work: PromiseLike<unknown>): Promise<boolean> =>
  await work.then(
    () => true,
    () => false,
  )
