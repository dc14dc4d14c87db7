import type { Task } from '../base/task.ts'

/** Lets waiting messages be handled first, including cancellations. */
export const nextTurn = (): Promise<void> =>
  new Promise(resolve => {
    if (typeof setImmediate === 'function') setImmediate(resolve)
    else setTimeout(resolve, 0)
  })

/** Working this long without checking for new messages is not noticeable. */
const BREATH_MS = 10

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
    await nextTurn()
    if (isStale()) return undefined
    begun = performance.now()
  }
}
