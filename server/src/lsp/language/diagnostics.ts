import {
  type CancellationToken,
  type Connection,
  type DocumentDiagnosticReport,
  PublishDiagnosticsNotification,
} from 'vscode-languageserver'
import { formatCrash } from '../../base/crash.ts'
import { type Params, readUriParam } from '../connection/params.ts'
import { yieldToEventLoop } from '../connection/turn.ts'
import type { Report } from '../diagnostics/reports.ts'
import type { OpenDocument } from '../files/documents.ts'
import { requestCancelledError } from '../session/requests.ts'
import type { Session } from '../session/session.ts'

const EMPTY_REPORT: DocumentDiagnosticReport = { kind: 'full', items: [] }

/** Answers textDocument/diagnostic, for clients that request diagnostics. */
export function createPullDiagnosticsHandler({ documents, scopes, reports }: Session) {
  return async (params: unknown, token: CancellationToken): Promise<DocumentDiagnosticReport> => {
    const uri = readUriParam(params)
    const document = documents.get(uri)
    if (!document) return EMPTY_REPORT
    const isStale = () => token.isCancellationRequested || documents.get(uri) !== document
    const report = await reports.make(document, await scopes.settingsFor(uri), isStale)
    if (!report) throw requestCancelledError()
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
  const sentReportIds = new Map<string, string>()

  async function publish(uri: string): Promise<void> {
    const document = documents.get(uri)
    if (!document) return
    const { revision } = document
    const isStale = () => documents.get(uri) !== document || document.revision !== revision
    // Two turns of the event loop let the next waiting message be handled first. If it changes the file again, this
    // check is not needed.
    await yieldToEventLoop()
    await yieldToEventLoop()
    if (isStale()) return
    const report = await reports.make(document, await scopes.settingsFor(uri), isStale)
    if (report) await send(uri, report)
    for (const otherDocument of documents.all())
      if (otherDocument !== document && !isStale()) await publishIfNew(otherDocument, isStale)
  }

  async function publishIfNew(document: OpenDocument, isStale: () => boolean): Promise<void> {
    const { uri } = document
    if (!sentReportIds.has(uri)) return
    const report = await reports.make(document, await scopes.settingsFor(uri), isStale)
    if (report && report.id !== sentReportIds.get(uri)) await send(uri, report)
  }

  function send(uri: string, { version, items, id }: Pick<Report, 'items'> & Partial<Report>): Promise<void> {
    if (id === undefined) sentReportIds.delete(uri)
    else sentReportIds.set(uri, id)
    return connection.sendNotification(PublishDiagnosticsNotification.type, { uri, version, diagnostics: items })
  }

  const logError = (error: unknown) => connection.console.error(formatCrash(error))
  return {
    changed: uri => void publish(uri).catch(logError),
    closed: uri => void send(uri, { items: [] }).catch(logError),
  }
}
