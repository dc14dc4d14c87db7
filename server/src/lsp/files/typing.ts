/**
 * Debounces keystrokes with two delays. While the user types, only the edited document is checked, so the cost of a
 * keystroke does not grow with the repository. After `PAUSE_MS` without a keystroke, open files are checked against
 * their related files. After `FINISH_MS`, diagnostics that were hidden during typing appear. The server relies on
 * timers because it cannot see the cursor.
 */
export interface Typing {
  /** True from a keystroke until the pause. */
  isActive(): boolean
  isFinished(): boolean
  /** Restarts both delays. `hasSyntaxError` is about the edited document, and is only called when the pause is due. */
  pressKey(hasSyntaxError: () => boolean): void
  /** Pauses and finishes at once, because the user has done something else, such as saving or pasting. */
  finish(): void
  /** Resolves at once if typing is not active. */
  whenPaused(): Promise<void>
  /** Resolves at once if typing is finished. */
  whenFinished(): Promise<void>
  onPause(listener: () => void): void
  onFinished(listener: () => void): void
}

/** Most people type the next key of a word sooner than this. */
const PAUSE_MS = 300

/** The longest time after a keystroke for which anything is held back. */
const FINISH_MS = 1_000

/**
 * Debounces keystrokes in two stages: typing is paused after `PAUSE_MS` without a key, and finished after `FINISH_MS`.
 */
export function createTyping(): Typing {
  const pauseDelay = createDelay()
  const finishDelay = createDelay()

  function finish(): void {
    // Both delays end before any listener runs, so that no listener sees a pause that still holds diagnostics back.
    for (const listener of [...pauseDelay.end(), ...finishDelay.end()]) listener()
  }

  return {
    isActive: pauseDelay.isRunning,
    isFinished: () => !finishDelay.isRunning(),
    pressKey(hasSyntaxError) {
      // A YAML key without its colon is a syntax error. A full check would make the document's results flicker, so it
      // is postponed until typing is finished.
      pauseDelay.restart(PAUSE_MS, () => {
        if (!hasSyntaxError()) for (const listener of pauseDelay.end()) listener()
      })
      finishDelay.restart(FINISH_MS, finish)
    },
    finish,
    whenPaused: pauseDelay.whenEnded,
    whenFinished: finishDelay.whenEnded,
    onPause: pauseDelay.onEnd,
    onFinished: finishDelay.onEnd,
  }
}

/** Creates a delay that can be restarted and awaited. It runs until `end` is called, also after its timer has fired. */
function createDelay() {
  const listeners: (() => void)[] = []
  const waiting: (() => void)[] = []
  let timer: ReturnType<typeof setTimeout> | undefined
  return {
    isRunning: (): boolean => timer !== undefined,
    restart(milliseconds: number, onDue: () => void): void {
      clearTimeout(timer)
      timer = setTimeout(onDue, milliseconds)
    },
    /** Returns the callbacks to notify. There are none if the delay was not running. */
    end(): (() => void)[] {
      if (timer === undefined) return []
      clearTimeout(timer)
      timer = undefined
      return [...waiting.splice(0), ...listeners]
    },
    async whenEnded(): Promise<void> {
      if (timer !== undefined) await new Promise<void>(resolve => waiting.push(resolve))
    },
    onEnd: (listener: () => void): void => void listeners.push(listener),
  }
}
