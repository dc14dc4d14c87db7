import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { CodeActionContext, ExtensionContext, TextDocument } from 'vscode'
import { applyUnlessChanged } from '../../../client/src/base/apply-files.ts'
import { notify } from '../../../client/src/base/notifications.ts'
import { createFixOnSave } from '../../../client/src/editing/fix-on-save.ts'
import type { LastReport } from '../../../client/src/server/diagnostics.ts'

const handlers = vi.hoisted(() => new Map<string, (...args: unknown[]) => Promise<void>>())
vi.mock('vscode', () => ({
  CodeAction: class {},
  CodeActionKind: { Source: { contains: () => true }, SourceFixAll: { append: () => ({}) } },
  CodeActionTriggerKind: { Invoke: 1, Automatic: 2 },
  commands: { registerCommand: (id: string, handler: () => Promise<void>) => handlers.set(id, handler) },
  l10n: { t: (message: string) => message },
  workspace: {
    onDidChangeTextDocument: (handler: () => Promise<void>) => handlers.set('change', handler),
  },
}))
vi.mock('../../../client/src/base/notifications.ts')
vi.mock('../../../client/src/base/apply-files.ts', () => ({
  applyUnlessChanged: vi.fn(),
  describeChangedFile: () => 'a file has changed',
}))
beforeEach(() => void vi.clearAllMocks().useFakeTimers())
afterEach(() => void vi.useRealTimers())

const URI = 'file:///role.yaml'
const document = { uri: URI as unknown, version: 2 } as TextDocument
const FILES = [{ uri: URI, before: '', edits: [{ newText: 'a' }] }]

const CLEAN = { version: 2, hasProblems: false }
const OUTDATED = { version: 1, hasProblems: false }
const FAULTY = { version: 2, hasProblems: true }

/** Types a key into a file with this last report. The server never answers, unless a test says so. */
function typeKey(report: LastReport | undefined) {
  const askOrFail = vi.fn().mockReturnValue(new Promise(() => {}))
  const context = { subscriptions: [] as unknown } as ExtensionContext
  const lastReports = new WeakMap(report ? [[document, report]] : [])
  const offerFix = createFixOnSave(context, command => command, { askOrFail }, lastReports)
  handlers.get('change')?.({ document, contentChanges: [{}] })
  const offer = (triggerKind = 2) => offerFix(document, { triggerKind, only: {} } as CodeActionContext)
  const fixAll = () => handlers.get('whichrule.fixOnSave')?.(...(offer()?.[0]?.command?.arguments ?? []))
  return { askOrFail, offer, fixAll }
}

test('a save gets its offer without a request, and Fix All from the palette is left to the server', () => {
  const { offer, askOrFail } = typeKey(FAULTY)
  expect(offer()).toHaveLength(1)
  expect(askOrFail).not.toHaveBeenCalled()
  expect(offer(1)).toBeUndefined()
})

test('a save of a file without problems gets no offer, once no problem can be held back', () => {
  const { offer } = typeKey(CLEAN)
  expect(offer()).toHaveLength(1)
  vi.advanceTimersByTime(2_000)
  expect(offer()).toEqual([])
})

test('a save gets its offer if the server has not checked the last change', () => {
  const { offer } = typeKey(OUTDATED)
  vi.advanceTimersByTime(2_000)
  expect(offer()).toHaveLength(1)
})

test.each([CLEAN, OUTDATED, undefined])('after the report %j, a save outlasts a server that hangs', async report => {
  const saved = typeKey(report).fixAll()
  await vi.advanceTimersByTimeAsync(3_000)
  await expect(saved).resolves.toBeUndefined()
})

test('a save of a file with problems waits for the fixes of a slow server', async () => {
  const { askOrFail, fixAll } = typeKey(FAULTY)
  askOrFail.mockReturnValueOnce(new Promise(resolve => setTimeout(resolve, 10_000, [{}])))
  askOrFail.mockResolvedValueOnce({ data: { files: FILES } })
  await Promise.all([fixAll(), vi.advanceTimersByTimeAsync(10_000)])
  expect(applyUnlessChanged).toHaveBeenCalledExactlyOnceWith(FILES)
})

test.each([
  ['a refusal', new Error('No edit.'), [['warning', 'No edit.']]],
  ['a changed text', Object.assign(new Error(), { code: -32801 }), []],
])('the messages of a save after %s', async (_, error, messages) => {
  const { askOrFail, fixAll } = typeKey(FAULTY)
  askOrFail.mockResolvedValueOnce([{}]).mockResolvedValueOnce(error)
  await fixAll()
  expect(vi.mocked(notify).mock.calls).toEqual(messages)
})
