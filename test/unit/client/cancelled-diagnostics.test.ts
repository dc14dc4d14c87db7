import { expect, test, vi } from 'vitest'
import { CancellationError, type CancellationToken, type Uri } from 'vscode'
import type { vsdiag } from 'vscode-languageclient'
import { diagnosticsMiddleware } from '../../../client/src/server/diagnostics.ts'

vi.mock('vscode', () => ({ CancellationError: class extends Error {} }))

const report = { kind: 'full', resultId: '1', items: [] } as vsdiag.FullDocumentDiagnosticReport

/** Pulls a file's diagnostics. The request is cancelled, if at all, while the language client converts the answer. */
function pull({ isCancelled }: { isCancelled: boolean }) {
  const token = { isCancellationRequested: false } as CancellationToken
  return diagnosticsMiddleware.provideDiagnostics?.({} as Uri, undefined, token, async () => {
    token.isCancellationRequested = isCancelled
    return report
  })
}

test('a report is passed on', () => expect(pull({ isCancelled: false })).resolves.toBe(report))

test('a report is discarded if its conversion was cancelled, because it can be incomplete', () =>
  expect(pull({ isCancelled: true })).rejects.toBeInstanceOf(CancellationError))
