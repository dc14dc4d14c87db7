import { CancellationError, type TextDocument } from 'vscode'
import type { Middleware } from 'vscode-languageclient'

/** The result of the last check of a file. It also counts the problems that are hidden as duplicates. */
export interface LastReport {
  version: number
  hasProblems: boolean
}

export type LastReports = WeakMap<TextDocument, LastReport>

/**
 * Records each report in `lastReports`, and discards a report whose request was cancelled, so that the language client asks
 * again. Version 11.0.0 stops converting the diagnostics when it is cancelled (`map` in utils/async.ts), and keeps the first
 * ones under the ID of the whole report. The server would then answer "unchanged", and the other problems would stay hidden.
 */
export const createDiagnosticsMiddleware = (lastReports: LastReports): Middleware => ({
  async provideDiagnostics(documentOrUri, previousResultId, token, next) {
    const document = 'version' in documentOrUri ? documentOrUri : undefined
    const version = document?.version ?? 0
    const report = await next(documentOrUri, previousResultId, token)
    if (token.isCancellationRequested) throw new CancellationError()
    if (!document || !report) return report
    // A report without items says that the problems are unchanged.
    const hasProblems = 'items' in report ? report.items.length > 0 : lastReports.get(document)?.hasProblems
    if (hasProblems !== undefined) lastReports.set(document, { version, hasProblems })
    return report
  },
})
