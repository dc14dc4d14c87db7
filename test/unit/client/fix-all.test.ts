import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { ExtensionContext, TextDocument } from 'vscode'
import { applyUnlessChanged } from '../../../client/src/base/apply-files.ts'
import { notify } from '../../../client/src/base/notifications.ts'
import { isFixedOnSave, registerFixAll } from '../../../client/src/editing/fix-all.ts'
import type { LastReport } from '../../../client/src/server/diagnostics.ts'

const handlers = vi.hoisted(() => new Map<string, (...args: unknown[]) => unknown>())
vi.mock('vscode', () => ({
  CodeActionKind: { SourceFixAll: { value: 'source.fixAll' } },
  TextDocumentSaveReason: { Manual: 1, AfterDelay: 2, FocusOut: 3 },
  commands: { registerCommand: () => undefined },
  l10n: { t: (message: string) => message },
  languages: { match: () => 1 },
  workspace: {
    getConfiguration: () => ({ get: () => ({ 'source.fixAll': 'explicit' }) }),
    onDidChangeTextDocument: (handler: () => unknown) => handlers.set('change', handler),
    onWillSaveTextDocument: (handler: () => unknown) => handlers.set('save', handler),
  },
}))
vi.mock('../../../client/src/base/notifications.ts')
vi.mock('../../../client/src/base/apply-files.ts', () => ({
  applyUnlessChanged: vi.fn(),
  describeChangedFile: () => 'a file has changed',
}))
beforeEach(() => void vi.clearAllMocks().useFakeTimers())
afterEach(() => void vi.useRealTimers())

const [MANUAL, AFTER_DELAY, FOCUS_OUT] = [1, 2, 3]
const FILES = [{ uri: 'file:///role.yaml', before: '', edits: [{ newText: 'a' }] }]
const CLEAN = { version: 2, hasProblems: false }
const FAULTY = { version: 2, hasProblems: true }

test.each([
  [{ 'source.fixAll': 'explicit' }, MANUAL, true],
  [{ 'source.fixAll': 'explicit' }, FOCUS_OUT, false],
  [{ 'source.fixAll': 'always' }, FOCUS_OUT, true],
  [{ 'source.fixAll': 'always' }, AFTER_DELAY, false],
  [{ 'source.fixAll': 'always', 'source.fixAll.whichrule': 'never' }, MANUAL, false],
  [{ 'source.fixAll.eslint': 'explicit' }, MANUAL, false],
  [{ source: true }, MANUAL, true],
  [['source.fixAll'], MANUAL, true],
  [undefined, MANUAL, false],
])('the setting %j and the reason %d give %s', (setting, reason, isFixed) => {
  expect(isFixedOnSave(setting, reason)).toBe(isFixed)
})

/** Types a key into a file with this last report. The server sends the fixes after `delay`. */
function typeKey(report: LastReport, delay = 0, fixes: unknown = { data: { files: FILES } }) {
  const document = { uri: FILES[0]?.uri, version: 2, isDirty: true, save: vi.fn() }
  const askOrFail = vi.fn().mockReturnValueOnce(new Promise(resolve => setTimeout(resolve, delay, [{}])))
  askOrFail.mockResolvedValueOnce(fixes)
  const context = { subscriptions: [] as unknown } as ExtensionContext
  const reports = new WeakMap([[document as unknown as TextDocument, report]])
  registerFixAll(context, { askOrFail, isRunning: () => true }, reports)
  handlers.get('change')?.({ document, contentChanges: [{}] })
  const isSaved = vi.fn()
  const waitUntil = vi.fn((work: Promise<void>) => work.then(isSaved))
  return { document, waitUntil, isSaved, save: () => handlers.get('save')?.({ document, reason: MANUAL, waitUntil }) }
}

test('a save waits for the fixes of a quick server', async () => {
  const { document, isSaved, save } = typeKey(FAULTY, 100)
  save()
  await vi.advanceTimersByTimeAsync(100)
  expect(applyUnlessChanged).toHaveBeenCalledExactlyOnceWith(FILES)
  expect(isSaved).toHaveBeenCalled()
  expect(document.save).not.toHaveBeenCalled()
})

test('a save does not wait for a slow server, whose fixes are saved later', async () => {
  const { document, isSaved, save } = typeKey(FAULTY, 10_000)
  save()
  await vi.advanceTimersByTimeAsync(1_000)
  expect(isSaved).toHaveBeenCalled()
  await vi.advanceTimersByTimeAsync(9_000)
  expect(applyUnlessChanged).toHaveBeenCalledExactlyOnceWith(FILES)
  expect(document.save).toHaveBeenCalledOnce()
})

test('late fixes neither change nor save a text that the user has typed since', async () => {
  const { document, save } = typeKey(FAULTY, 10_000)
  save()
  document.version++
  await vi.advanceTimersByTimeAsync(10_000)
  expect(applyUnlessChanged).not.toHaveBeenCalled()
  expect(document.save).not.toHaveBeenCalled()
})

test('a save of a file without problems does not wait, once no problem can be held back', () => {
  const { save, waitUntil } = typeKey(CLEAN)
  save()
  vi.advanceTimersByTime(2_000)
  save()
  expect(waitUntil).toHaveBeenCalledOnce()
})

test.each([
  ['a refusal', new Error('No edit.'), [['warning', 'No edit.']]],
  ['a changed text', Object.assign(new Error(), { code: -32801 }), []],
])('the messages of a save after %s', async (_, error, messages) => {
  typeKey(FAULTY, 0, error).save()
  await vi.advanceTimersByTimeAsync(1_000)
  expect(vi.mocked(notify).mock.calls).toEqual(messages)
})
