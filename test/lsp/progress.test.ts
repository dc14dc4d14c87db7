import assert from 'node:assert/strict'
import { afterEach, beforeEach, onTestFinished, test, vi } from 'vitest'
import {
  CancellationToken,
  CancellationTokenSource,
  type ClientCapabilities,
  FileChangeType,
  LSPErrorCodes,
  type ProgressToken,
  WorkDoneProgress,
  WorkDoneProgressCancelNotification,
  WorkDoneProgressCreateRequest,
} from 'vscode-languageserver'
import { PROGRESS_DELAY_MS } from '../../server/src/base/progress.ts'
import type { Task } from '../../server/src/base/task.ts'
import { createProgressReporter } from '../../server/src/lsp/connection/progress.ts'
import { runCancellable, yieldToEventLoop } from '../../server/src/lsp/connection/turn.ts'
import { startClient, URI, VSCODE } from '../support/lsp/client.ts'

const POLICY = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- level: Metadata\n'
const WITH_PROGRESS: ClientCapabilities = { ...VSCODE, window: { workDoneProgress: true } }

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }))
afterEach(() => void vi.useRealTimers())

interface Shown {
  token: ProgressToken
  message?: string | undefined
  cancellable?: boolean | undefined
  hasEnded: boolean
}

async function until(isTrue: () => boolean): Promise<void> {
  while (!isTrue()) await yieldToEventLoop()
}

/** A client whose workspace is being read until the test calls `finishReading`. */
async function startReading(capabilities: ClientCapabilities) {
  let finishListing = () => {}
  let listed: Promise<string[]>
  const holdListings = () => {
    listed = new Promise(resolve => {
      finishListing = () => resolve([])
    })
  }
  holdListings()
  const shown: Shown[] = []
  const list = vi.fn(() => listed)
  const host = { files: { list, read: async () => '', stamp: () => '' } }
  const client = await startClient({ capabilities, host, workspaceFolders: ['file:///work'] }, connection => {
    connection.onRequest(WorkDoneProgressCreateRequest.type, ({ token }) => {
      const progress: Shown = { token, hasEnded: false }
      shown.push(progress)
      connection.onProgress(WorkDoneProgress.type, token, value => {
        Object.assign(progress, value.kind === 'end' ? { hasEnded: true } : value)
      })
    })
  })
  client.open(POLICY)
  const explain = () =>
    client.connection.sendRequest('whichrule/explain', { textDocument: { uri: URI }, request: 'get pods' })
  /** The server has then handled all earlier messages. */
  const roundTrip = () => client.connection.sendRequest('textDocument/foldingRange', { textDocument: { uri: URI } })
  return {
    client,
    shown,
    holdListings,
    finishReading: () => finishListing(),
    explain,
    roundTrip,
    countListings: () => list.mock.calls.length,
  }
}

test('Reading for long is shown until it ends, and cannot be canceled', async () => {
  const { shown, finishReading, roundTrip } = await startReading(WITH_PROGRESS)
  await roundTrip()
  vi.advanceTimersByTime(PROGRESS_DELAY_MS)
  await until(() => shown[0]?.message !== undefined)
  assert.deepEqual(
    shown.map(({ message, cancellable, hasEnded }) => [message, cancellable, hasEnded]),
    [['Reading files', false, false]],
  )
  finishReading()
  await until(() => shown.every(({ hasEnded }) => hasEnded))
})

test('A slow comparison after an event is not shown, but a question that waits for it is', async () => {
  const { client, shown, holdListings, finishReading, explain, roundTrip } = await startReading(WITH_PROGRESS)
  finishReading()
  await explain()
  holdListings()
  const changes = [{ uri: 'file:///work/build/main.o', type: FileChangeType.Created }]
  await client.connection.sendNotification('workspace/didChangeWatchedFiles', { changes })
  await roundTrip()
  vi.advanceTimersByTime(PROGRESS_DELAY_MS)
  await roundTrip()
  assert.equal(shown.length, 0)
  const answer = explain()
  await roundTrip()
  vi.advanceTimersByTime(PROGRESS_DELAY_MS)
  await until(() => shown[0]?.message !== undefined)
  assert.equal(shown[0]?.message, 'Explaining the request')
  finishReading()
  await answer
})

test('Events rest for 50 times as long as the last comparison took', async () => {
  const { client, holdListings, finishReading, explain, roundTrip, countListings } = await startReading(WITH_PROGRESS)
  finishReading()
  await explain()
  const reportFocus = () => client.connection.sendNotification('workspace/didChangeWatchedFiles', { changes: [] })
  const now = vi.spyOn(performance, 'now').mockReturnValue(0)
  onTestFinished(() => now.mockRestore())
  holdListings()
  await reportFocus()
  await roundTrip()
  now.mockReturnValue(200)
  finishReading()
  await reportFocus()
  await roundTrip()
  const before = countListings()
  vi.advanceTimersByTime(9_999)
  await roundTrip()
  assert.equal(countListings(), before)
  vi.advanceTimersByTime(1)
  await roundTrip()
  assert.equal(countListings(), before + 1)
})

test('Short work is not shown', async () => {
  const { shown, finishReading, explain, roundTrip } = await startReading(WITH_PROGRESS)
  finishReading()
  await explain()
  vi.advanceTimersByTime(PROGRESS_DELAY_MS)
  await roundTrip()
  assert.deepEqual(shown, [])
})

test('A client without the capability gets no progress', async () => {
  const { shown, finishReading, explain, roundTrip } = await startReading(VSCODE)
  const answer = explain()
  await roundTrip()
  vi.advanceTimersByTime(PROGRESS_DELAY_MS)
  finishReading()
  assert.ok(await answer)
  assert.deepEqual(shown, [])
})

test('Canceling the progress of a request ends the request, also while files are read', async () => {
  const { client, shown, explain, roundTrip } = await startReading(WITH_PROGRESS)
  const answer = explain()
  await roundTrip()
  vi.advanceTimersByTime(PROGRESS_DELAY_MS)
  await until(() => shown.some(({ cancellable }) => cancellable))
  const progress = shown.find(({ cancellable }) => cancellable) ?? assert.fail()
  assert.equal(progress.message, 'Explaining the request')
  await client.connection.sendNotification(WorkDoneProgressCancelNotification.type, { token: progress.token })
  await assert.rejects(answer, { code: LSPErrorCodes.RequestCancelled })
  await until(() => progress.hasEnded)
})

/** A window whose user cancels each progress that allows it. */
function impatientWindow() {
  const events: string[] = []
  const user = new CancellationTokenSource()
  const createWorkDoneProgress = async () => ({
    token: user.token,
    begin() {
      events.push('begin')
      user.cancel()
    },
    report: (message: unknown) => void events.push(String(message)),
    done: () => void events.push('end'),
  })
  return { events, createWorkDoneProgress, attachWorkDoneProgress: vi.fn() }
}

function* endlessTask(): Task<never> {
  for (;;) yield
}

test("Canceling the progress stops the request's task", async () => {
  let hasStopped = false
  const answer = createProgressReporter(impatientWindow(), () => false).showRequest(
    'whichrule/reach',
    CancellationToken.None,
    async token => {
      await runCancellable(endlessTask(), () => token.isCancellationRequested)
      hasStopped = true
    },
  )
  const rejection = assert.rejects(Promise.resolve(answer), { code: LSPErrorCodes.RequestCancelled })
  await vi.runAllTimersAsync()
  await rejection
  await until(() => hasStopped)
})

test('Overlapping builds are shown once, until the last one ends', async () => {
  const window = impatientWindow()
  const progress = createProgressReporter(window, () => false)
  const buildFor = (delays: number) =>
    progress.showSharedWork('Building', new Promise(resolve => setTimeout(resolve, delays * PROGRESS_DELAY_MS)))
  const builds = Promise.all([buildFor(2), buildFor(4)])
  await vi.advanceTimersByTimeAsync(3 * PROGRESS_DELAY_MS)
  assert.deepEqual(window.events, ['begin'])
  await vi.runAllTimersAsync()
  await builds
  assert.deepEqual(window.events, ['begin', 'end'])
})

test('A visible progress shows the phase and its count, and then its title again', async () => {
  const window = impatientWindow()
  const progress = createProgressReporter(window, () => false)
  void progress.showSharedWork('Building', new Promise(() => {}))
  await vi.advanceTimersByTimeAsync(2 * PROGRESS_DELAY_MS)
  for (const done of [2, 9]) progress.report({ phase: 'Rendering charts', done, total: 9 })
  assert.deepEqual(window.events, ['begin', 'Rendering charts: 3 of 9', 'Building'])
})

test('Work that waits for a pause in typing is only shown after it', async () => {
  const window = impatientWindow()
  let isTyping = true
  void createProgressReporter(window, () => isTyping).showSharedWork('Building', new Promise(() => {}))
  await vi.advanceTimersByTimeAsync(3 * PROGRESS_DELAY_MS)
  assert.deepEqual(window.events, [])
  isTyping = false
  await vi.advanceTimersByTimeAsync(PROGRESS_DELAY_MS)
  assert.deepEqual(window.events, ['begin'])
})

test('Hover, completion and the outline are answered while files are read', async () => {
  const { client, finishReading } = await startReading(VSCODE)
  const params = { textDocument: { uri: URI }, position: { line: 3, character: 4 } }
  for (const method of ['hover', 'completion', 'documentSymbol'])
    assert.ok(await client.connection.sendRequest(`textDocument/${method}`, params), method)
  finishReading()
})

test('A hover passes the requests that an editor sent before it', async () => {
  const { client, finishReading, explain } = await startReading(VSCODE)
  finishReading()
  await explain()
  // On a slow machine, the hover would use up its time slice, and then wait in the queue like the code lens.
  const clock = vi.spyOn(performance, 'now').mockReturnValue(performance.now())
  onTestFinished(() => clock.mockRestore())
  const answered: string[] = []
  const ask = async (method: string, params: object) => {
    await client.connection.sendRequest(`textDocument/${method}`, { textDocument: { uri: URI }, ...params })
    answered.push(method)
  }
  await Promise.all([ask('codeLens', {}), ask('hover', { position: { line: 1, character: 2 } })])
  assert.deepEqual(answered, ['hover', 'codeLens'])
})
