import type { Task } from '../base/task.ts'

/** Lets waiting messages be handled first, including cancellations. */
export const yieldToEventLoop = (): Promise<void> =>
  new Promise(resolve => {
    if (typeof setImmediate === 'function') setImmediate(resolve)
    else setTimeout(resolve, 0)
  })

/** Working this long without checking for new messages is not noticeable. */
const BREATH_MS = 10

/** vscode-jsonrpc needs a turn of the event loop each to read a message, to queue it, to handle it, and to write the answer. */
const TURNS_OF_A_REQUEST = typeof setImmediate === 'function' ? 8 : 1

let lastInLine: Promise<void> = Promise.resolve()

/**
 * Long work goes on after a quick request could be answered. It waits in one line, because a hover would otherwise wait for a
 * step of each running task in each of its turns.
 */
export function waitInWorkQueue(): Promise<void> {
  lastInLine = lastInLine.then(async () => {
    for (let turn = 0; turn < TURNS_OF_A_REQUEST; turn++) await yieldToEventLoop()
  })
  return lastInLine
}

/** For a loop of short steps. The returned function lets other messages be handled if the loop has run for a while. */
export function createPause(): () => Promise<void> {
  let begun = performance.now()
  return async () => {
    if (performance.now() - begun < BREATH_MS) return
    await waitInWorkQueue()
    begun = performance.now()
  }
}

/**
 * Does work that may take long, and handles messages meanwhile. Returns undefined as soon as the answer is no longer
 * needed.
 */
export async function runCancellable<T>(steps: Task<T>, isStale: () => boolean): Promise<T | undefined> {
  let begun = performance.now()
  for (;;) {
    const step = steps.next()
    if (step.done) return step.value
    if (performance.now() - begun < BREATH_MS) continue
    await waitInWorkQueue()
    if (isStale()) return undefined
    begun = performance.now()
  }
}
