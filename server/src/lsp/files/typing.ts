/**
 * While the user types, only the edited document is checked. After a pause, everything. So the cost of a key does not
 * grow with the repository.
 */
export interface Typing {
  isActive(): boolean
  /** Starts typing, or puts off its pause. */
  pressKey(): void
  /** Pauses at once, because the user has done something else, such as saving or pasting. */
  stop(): void
  /** Resolves at once if no one is typing. */
  whenPaused(): Promise<void>
  onPause(listener: () => void): void
}

/** Most people type the next key of a word sooner than this. */
const PAUSE_MS = 300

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
    pressKey() {
      clearTimeout(timer)
      timer = setTimeout(stop, PAUSE_MS)
    },
    stop,
    async whenPaused() {
      if (timer !== undefined) await new Promise<void>(resolve => waiting.push(resolve))
    },
    onPause: listener => void listeners.push(listener),
  }
}
