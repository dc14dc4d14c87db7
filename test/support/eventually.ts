const PATIENCE = 60_000
const PAUSE = 200

/**
 * Retries a check until it succeeds, and returns its result. After a minute, rejects with the last error. Editors
 * update asynchronously, so tests use this instead of fixed delays. It also works in a web worker.
 * The check must only read. To retry a click, a key or a command, use `repeatGesture`, which prints that it did.
 */
export async function eventually<T>(check: () => T | Promise<T>): Promise<T> {
  const deadline = Date.now() + PATIENCE
  for (;;) {
    try {
      return await check()
    } catch (error) {
      if (Date.now() > deadline) throw error
    }
    await new Promise(resolve => setTimeout(resolve, PAUSE))
  }
}
