import { expect, test, vi } from 'vitest'
import { CancellationError, type CancellationToken, type TextDocument, type Uri } from 'vscode'
import type { vsdiag } from 'vscode-languageclient'
import { createDiagnosticsMiddleware, type LastReports } from '../../../client/src/server/diagnostics.ts'

vi.mock('vscode', () => ({ CancellationError: class extends Error {} }))

const report = { kind: 'full', resultId: '1', items: [] } as vsdiag.FullDocumentDiagnosticReport

/** Pulls a file's diagnostics. The request is cancelled, if at all, while the language client converts the answer. */
function pull({ isCancelled }: { isCancelled: boolean }) {
  const token = { isCancellationRequested: false } as CancellationToken
  return createDiagnosticsMiddleware(new WeakMap()).provideDiagnostics?.({} as Uri, undefined, token, async () => {
    token.isCancellationRequested = isCancelled
    return report
  })
}

test('a report is passed on', () => expect(pull({ isCancelled: false })).resolves.toBe(report))

test('a report is discarded if its conversion was cancelled, because it can be incomplete', () =>
  expect(pull({ isCancelled: true })).rejects.toBeInstanceOf(CancellationError))

test('a report is recorded for the version that it was requested for, also if it is unchanged', async () => {
  const lastReports: LastReports = new WeakMap()
  const document = { version: 1 }
  const unchanged = { kind: 'unChanged', resultId: '1' } as vsdiag.UnchangedDocumentDiagnosticReport
  const { provideDiagnostics } = createDiagnosticsMiddleware(lastReports)
  for (const answer of [report, unchanged])
    await provideDiagnostics?.(document as TextDocument, undefined, {} as CancellationToken, async () => {
      document.version++
      return answer
    })
  expect(lastReports.get(document as TextDocument)).toEqual({ version: 2, hasProblems: false })
})
