import { expect, onTestFinished, test, vi } from 'vitest'
import { createExplainView } from '../../../client/src/explain/view.ts'

const vscode = vi.hoisted(() => ({
  commands: { executeCommand: vi.fn() },
  window: { registerWebviewViewProvider: vi.fn(), withProgress: vi.fn() },
}))
// Test files share their modules, and another file loads notifications.ts with its own mock of vscode.
vi.hoisted(() => vi.resetModules())

vi.mock('vscode', () => vscode)

test('a click before the server runs opens the view, whose first page says what the server is doing', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const idle = { onDidChange: vi.fn() } as never
  const activity = { onDidChange: vi.fn(), middleware: {} }
  const view = createExplainView(
    { subscriptions: [] } as never,
    idle,
    idle,
    { canDownload: () => false, ask: async () => undefined },
    activity,
  )

  void view.showWhile(new Promise(() => undefined))
  await vi.advanceTimersByTimeAsync(1)
  expect(vscode.commands.executeCommand.mock.calls).toEqual([
    ['setContext', 'whichrule.active', true],
    ['whichrule.explain.focus', { preserveFocus: true }],
  ])
  expect(vscode.window.withProgress).toHaveBeenCalledOnce()

  activity.onDidChange.mock.lastCall?.[0]('Reading files: 2 of 9')
  const webview = { html: '', onDidReceiveMessage: vi.fn(), postMessage: vi.fn() }
  vscode.window.registerWebviewViewProvider.mock.lastCall?.[1].resolveWebviewView({ webview, onDidDispose: vi.fn() })
  expect(webview.html).toContain('Reading files: 2 of 9...')
})
