import { beforeEach, expect, test, vi } from 'vitest'
import { CancellationError, type CancellationToken, type CodeAction, type ExtensionContext } from 'vscode'
import { notify } from '../../../client/src/base/notifications.ts'
import { createCodeActionMiddleware } from '../../../client/src/editing/code-actions.ts'

vi.mock('vscode', () => ({
  CancellationError: class extends Error {},
  commands: { registerCommand: () => ({}) },
  l10n: { t: (message: string) => message },
  CodeActionKind: {},
}))
vi.mock('../../../client/src/base/notifications.ts')
beforeEach(() => void vi.mocked(notify).mockClear())

/** Resolves an action, while the language client fails with `error`. */
function resolveWithError(error: Error, { isCancelled }: { isCancelled: boolean }) {
  const middleware = createCodeActionMiddleware(
    { subscriptions: [] as unknown } as ExtensionContext,
    command => command,
  )
  const token = { isCancellationRequested: isCancelled } as CancellationToken
  return middleware.resolveCodeAction?.({ title: 'Fix' } as CodeAction, token, () => Promise.reject(error))
}

test('an action says that the file has changed while a busy server computed its edit', async () => {
  await resolveWithError(new CancellationError(), { isCancelled: false })
  expect(notify).toHaveBeenCalledExactlyOnceWith('warning', expect.stringContaining('a file has changed'))
})

test('an action that VS Code has cancelled says nothing', async () => {
  await resolveWithError(new CancellationError(), { isCancelled: true })
  expect(notify).not.toHaveBeenCalled()
})

test('another failure is not blamed on a changed file', async () => {
  await expect(resolveWithError(new Error('No edit.'), { isCancelled: false })).rejects.toThrow('No edit.')
  expect(notify).not.toHaveBeenCalled()
})
