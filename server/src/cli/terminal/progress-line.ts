import { toPrintableLine } from '../../base/printable.ts'
import { PROGRESS_DELAY_MS } from '../../base/progress.ts'

/** The last line of a terminal, which says what a command is doing. */
export interface ProgressLine {
  /** An empty text erases the line. */
  show(text: string): void
  /** Erases the line before other output, and restarts the delay before progress is shown. */
  makeRoom(): void
}

type Screen = Partial<Pick<NodeJS.WriteStream, 'isTTY' | 'columns'>> & { write(text: string): unknown }

const ERASE_LINE = '\r\u001b[K'

/** No one can read a line that changes more often. */
const REDRAW_MS = 100

export function createProgressLine(screen: Screen, env: NodeJS.ProcessEnv): ProgressLine {
  if (!screen.isTTY || env.TERM === 'dumb') return { show() {}, makeRoom() {} }
  let shownText = ''
  let silentSince = performance.now()
  let drawnAt = 0
  const draw = (text: string): void => {
    if (text === shownText) return
    shownText = text
    drawnAt = performance.now()
    // A line that wraps could not be erased. Some terminals report 0 columns.
    screen.write(ERASE_LINE + toPrintableLine(text).slice(0, screen.columns ? screen.columns - 1 : undefined))
  }
  const isDue = (): boolean =>
    shownText === '' ? performance.now() - silentSince >= PROGRESS_DELAY_MS : performance.now() - drawnAt >= REDRAW_MS
  return {
    show(text) {
      if (text === '' || isDue()) draw(text)
    },
    makeRoom() {
      draw('')
      silentSince = performance.now()
    },
  }
}
