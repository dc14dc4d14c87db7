/**
 * While the user types, only the edited document is checked. After a pause, everything. So the cost of a key does not
 * grow with the repository.
 */
export interface Typing {
  isActive(): boolean
  /** Starts typing, or puts off its pause. `hasSyntaxError` is about the edited document, and is only called later. */
  pressKey(hasSyntaxError: () => boolean): void
  /** Pauses at once, because the user has done something else, such as saving or pasting. */
  stop(): void
  /** Resolves at once if no one is typing. */
  whenPaused(): Promise<void>
  onPause(listener: () => void): void
}

/** Most people type the next key of a word sooner than this. */
const PAUSE_MS = 300

/** A key without its colon is a syntax error. All answers about the document would change, and soon change back. */
const FURTHER_PAUSE_WITH_ERROR_MS = 2_000

export function createTyping(): Typing {
  const listeners: (() => void)[] = []
  const waiting: (() => void)[] = []
  let timer: ReturnType<typeof setTimeout> | undefined

  function stop(): void {
    if (timer === undefined) return
    clearTimeout(timer)
    timer = undefined
    for (const listener of [...waiting.splice(0), ...listeners]) listener()
  }

  return {
    isActive: () => timer !== undefined,
    pressKey(hasSyntaxError) {
      clearTimeout(timer)
      timer = setTimeout(() => {
        if (hasSyntaxError()) timer = setTimeout(stop, FURTHER_PAUSE_WITH_ERROR_MS)
        else stop()
      }, PAUSE_MS)
    },
    stop,
    async whenPaused() {
      if (timer !== undefined) await new Promise<void>(resolve => waiting.push(resolve))
    },
    onPause: listener => void listeners.push(listener),
  }
}
