import { beforeEach, expect, test, vi } from 'vitest'
import {
  type CancellationToken,
  CodeAction,
  type CodeActionContext,
  type ExtensionContext,
  type Range,
  type TextDocument,
} from 'vscode'
import { applyAndShowFix } from '../../../client/src/base/apply-files.ts'
import { notify } from '../../../client/src/base/notifications.ts'
import { createCodeActionMiddleware } from '../../../client/src/editing/code-actions.ts'
import type { Server } from '../../../client/src/server/server.ts'

const handlers = vi.hoisted(() => new Map<string, (...args: unknown[]) => unknown>())
vi.mock('vscode', () => ({
  CodeAction: class {},
  commands: { registerCommand: (id: string, handler: () => unknown) => handlers.set(id, handler) },
}))
vi.mock('../../../client/src/base/notifications.ts')
vi.mock('../../../client/src/base/apply-files.ts', () => ({
  applyAndShowFix: vi.fn(),
  describeChangedFile: () => 'a file has changed',
}))
beforeEach(() => void vi.clearAllMocks())

const URI = 'file:///role.yaml'

/** Offers and resolves an action as VS Code does. The server answers each request with `answer`. */
async function resolveAction(answer: unknown) {
  const askOrFail = vi.fn().mockResolvedValue(answer)
  const server: Pick<Server, 'askOrFail'> = { askOrFail }
  const context = { subscriptions: [] as unknown } as ExtensionContext
  const middleware = createCodeActionMiddleware(context, command => command, server)
  const action = new CodeAction('Fix')
  const document = { uri: URI as unknown } as TextDocument
  const token = {} as CancellationToken
  await middleware.provideCodeActions?.(document, {} as Range, {} as CodeActionContext, token, () => [action])
  await middleware.resolveCodeAction?.(action, token, () => action)
  const run = () => handlers.get(action.command?.command ?? '')?.(...(action.command?.arguments ?? []))
  return { action, askOrFail, run }
}

test('an action has no edit, and only asks the server when its command runs', async () => {
  const files = [{ uri: URI, before: '', edits: [{ newText: 'a' }] }]
  const { action, askOrFail, run } = await resolveAction({ data: { files } })
  expect(action.edit).toBeUndefined()
  expect(askOrFail).not.toHaveBeenCalled()
  await run()
  expect(applyAndShowFix).toHaveBeenCalledExactlyOnceWith(files, URI)
  expect(notify).not.toHaveBeenCalled()
})

test.each([
  ['the file has changed since the offer', { data: { revision: 1 } }, 'a file has changed'],
  ['the file changes while the server is busy', Object.assign(new Error(), { code: -32801 }), 'a file has changed'],
  ['the server refuses the edit', new Error('The edit breaks overlay prod.'), 'The edit breaks overlay prod.'],
])('an action says why it is not applied if %s', async (_, answer, message) => {
  await (await resolveAction(answer)).run()
  expect(notify).toHaveBeenCalledExactlyOnceWith('warning', message)
  expect(applyAndShowFix).not.toHaveBeenCalled()
})
