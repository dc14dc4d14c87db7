import { setImmediate } from 'node:timers/promises'

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/**
 * Defers termination signals such as Ctrl-C until an action has finished, so that it can clean up temporary files. The
 * action's `AbortSignal` fires immediately, so that a long action can stop early.
 */
export async function runUninterrupted<T>(action: (signal: AbortSignal) => T | Promise<T>): Promise<T> {
  const interruption = new AbortController()
  const interrupt = (signal: NodeJS.Signals) => interruption.abort(signal)
  for (const signal of SIGNALS) process.on(signal, interrupt)
  try {
    return await action(interruption.signal)
  } finally {
    // Node.js polls for signals once per event loop turn. Two turns ensure that a pending signal is delivered.
    await setImmediate()
    await setImmediate()
    for (const signal of SIGNALS) process.off(signal, interrupt)
    if (interruption.signal.aborted) process.kill(process.pid, interruption.signal.reason)
  }
}
