import {
  type CancellationToken,
  type Connection,
  type DocumentDiagnosticReport,
  LSPErrorCodes,
  PublishDiagnosticsNotification,
} from 'vscode-languageserver'
import type { OpenDocument } from '../files/documents.ts'
import { type Params, readUriParam } from '../params.ts'
import { createResponseError } from '../requests.ts'
import type { Session } from '../session.ts'
import { yieldToEventLoop } from '../turn.ts'
import type { Report } from './reports.ts'

const NONE: DocumentDiagnosticReport = { kind: 'full', items: [] }

/** Answers textDocument/diagnostic, for clients that request diagnostics. */
export function createPullDiagnosticsHandler({ documents, scopes, reports }: Session) {
  return async (params: unknown, token: CancellationToken): Promise<DocumentDiagnosticReport> => {
    const uri = readUriParam(params)
    const document = documents.get(uri)
    if (!document) return NONE
    const isStale = () => token.isCancellationRequested || documents.get(uri) !== document
    const report = await reports.make(document, await scopes.of(uri), isStale)
    if (!report) throw createResponseError(LSPErrorCodes.RequestCancelled, 'The request was canceled.')
    const { previousResultId } = params as Params
    return previousResultId === report.id
      ? { kind: 'unchanged', resultId: report.id }
      : { kind: 'full', resultId: report.id, items: report.items }
  }
}

export interface Publisher {
  /** The file has changed, or has to be checked again. */
  changed(uri: string): void
  closed(uri: string): void
}

/**
 * Sends diagnostics to clients that do not request them, after all waiting messages were handled. Then sends those of
 * the other open files that the edit has affected.
 */
export function createDiagnosticsPublisher(connection: Connection, { documents, scopes, reports }: Session): Publisher {
  const sent = new Map<string, string>()

  async function publish(uri: string): Promise<void> {
    const document = documents.get(uri)
    if (!document) return
    const { revision } = document
    const isStale = () => documents.get(uri) !== document || document.revision !== revision
    // The next message waits for the first turn. If it changes the file, its own diagnostics are the ones that are
    // sent.
    await yieldToEventLoop()
    await yieldToEventLoop()
    if (isStale()) return
    const report = await reports.make(document, await scopes.of(uri), isStale)
    if (report) await send(uri, report)
    for (const otherDocument of documents.all())
      if (otherDocument !== document && !isStale()) await publishIfNew(otherDocument, isStale)
  }

  async function publishIfNew(document: OpenDocument, isStale: () => boolean): Promise<void> {
    const { uri } = document
    if (!sent.has(uri)) return
    const report = await reports.make(document, await scopes.of(uri), isStale)
    if (report && report.id !== sent.get(uri)) await send(uri, report)
  }

  function send(uri: string, { version, items, id }: Pick<Report, 'items'> & Partial<Report>): Promise<void> {
    if (id === undefined) sent.delete(uri)
    else sent.set(uri, id)
    return connection.sendNotification(PublishDiagnosticsNotification.type, { uri, version, diagnostics: items })
  }

  const log = (error: unknown) => connection.console.error(String(error))
  return {
    changed: uri => void publish(uri).catch(log),
    closed: uri => void send(uri, { items: [] }).catch(log),
  }
}
