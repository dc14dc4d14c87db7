import { setImmediate } from 'node:timers/promises'

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/**
 * Runs an action that leaves something behind when it is interrupted, such as a temporary file. A signal that ends the
 * process, such as that of Ctrl-C, does so after the action.
 */
export async function uninterrupted<T>(action: () => T | Promise<T>): Promise<T> {
  const release = () => {
    for (const signal of SIGNALS) process.off(signal, end)
  }
  const end = (signal: NodeJS.Signals) => {
    release()
    process.kill(process.pid, signal)
  }
  for (const signal of SIGNALS) process.on(signal, end)
  try {
    return await action()
  } finally {
    // Node.js looks for signals once in each turn of its event loop, and the first of these may come right after that.
    await setImmediate()
    await setImmediate()
    release()
  }
}
