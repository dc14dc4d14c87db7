import { CancellationError } from 'vscode'
import type { Middleware } from 'vscode-languageclient'

/**
 * Discards a report whose request was cancelled, so that the language client asks again. Version 11.0.0 stops converting
 * the diagnostics when it is cancelled (`map` in utils/async.ts), and keeps the first ones under the ID of the whole
 * report. The server would then answer "unchanged", and the other problems would stay hidden.
 */
export const diagnosticsMiddleware: Middleware = {
  async provideDiagnostics(document, previousResultId, token, next) {
    const report = await next(document, previousResultId, token)
    if (token.isCancellationRequested) throw new CancellationError()
    return report
  },
}
