import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { ExtensionContext } from 'vscode'
import { startServerWhenNeeded } from '../../../client/src/server/start-when-needed.ts'

const listeners = vi.hoisted(() => new Map<string, (event: unknown) => void>())

// Test files share their modules, and another file loads languages.ts with its own mock of vscode.
vi.hoisted(() => vi.resetModules())

vi.mock('vscode', () => {
  const createEvent = (name: string) => (listener: (event: unknown) => void) => {
    listeners.set(name, listener)
    return { dispose: () => listeners.delete(name) }
  }
  return {
    languages: {
      match: (filters: { language?: string }[], { languageId }: { languageId: string }) =>
        filters.filter(({ language }) => language === languageId).length,
    },
    workspace: {
      textDocuments: [],
      getConfiguration: () => ({ get: () => true }),
      onDidOpenTextDocument: createEvent('open'),
      onDidSaveTextDocument: createEvent('save'),
      onDidChangeTextDocument: createEvent('change'),
      onDidChangeConfiguration: createEvent('configuration'),
    },
  }
})
vi.mock('../../../client/src/server/workspace-files.ts', () => ({
  hasSavedRole: async () => false,
  hasSavedExpectations: async () => false,
}))

const POLICY = 'apiVersion: audit.k8s.io/v1\nkind: Policy\n'

const createDocument = (languageId: string, text: string) => ({ languageId, uri: { path: 'a' }, getText: () => text })
const edit = (document: unknown) => listeners.get('change')?.({ document })
const start = vi.fn()

beforeEach(() => {
  vi.useFakeTimers()
  start.mockClear()
  startServerWhenNeeded({ subscriptions: [] } as unknown as ExtensionContext, start)
})
afterEach(() => void vi.useRealTimers())

test('A pasted policy starts the server while another document keeps changing', () => {
  edit(createDocument('yaml', POLICY))
  for (let line = 0; line < 3; line++) {
    edit(createDocument('log', 'output'))
    vi.advanceTimersByTime(100)
  }
  expect(start).toHaveBeenCalledOnce()
})

test('A pasted policy starts the server after edits that did not', () => {
  edit(createDocument('yaml', 'a: b'))
  vi.runAllTimers()
  expect(start).not.toHaveBeenCalled()
  edit(createDocument('yaml', POLICY))
  vi.runAllTimers()
  expect(start).toHaveBeenCalledOnce()
})

test('A policy in an untitled file starts the server when its language is detected', () => {
  const document = createDocument('plaintext', POLICY)
  edit(document)
  vi.runAllTimers()
  expect(start).not.toHaveBeenCalled()
  // VS Code opens a document again when its language changes.
  listeners.get('open')?.({ ...document, languageId: 'yaml' })
  expect(start).toHaveBeenCalledOnce()
})
