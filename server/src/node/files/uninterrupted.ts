import { setImmediate } from 'node:timers/promises'

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/**
 * Runs an action that leaves something behind when it is interrupted, such as a temporary file. A signal that ends the
 * process, such as that of Ctrl-C, does so after the action. It also aborts the action's signal, so that a long one can stop early.
 */
export async function runUninterrupted<T>(action: (signal: AbortSignal) => T | Promise<T>): Promise<T> {
  const interruption = new AbortController()
  const interrupt = (signal: NodeJS.Signals) => interruption.abort(signal)
  for (const signal of SIGNALS) process.on(signal, interrupt)
  try {
    return await action(interruption.signal)
  } finally {
    // Node.js looks for signals once in each turn of its event loop, and the first of these may come right after that.
    await setImmediate()
    await setImmediate()
    for (const signal of SIGNALS) process.off(signal, interrupt)
    if (interruption.signal.aborted) process.kill(process.pid, interruption.signal.reason)
  }
}
