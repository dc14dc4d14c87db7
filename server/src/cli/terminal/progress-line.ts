import { toPrintableLine } from '../../base/printable.ts'
import { PROGRESS_DELAY_MS, PROGRESS_REDRAW_MS } from '../../base/progress.ts'

/** The last line of a terminal, which says what a command is doing. */
export interface ProgressLine {
  /** `detail` is the part that changes within a phase: "3 of 10". An empty phase erases the line. */
  show(phase: string, detail?: string): void
  /** Erases the line before other output, and restarts the delay before progress is shown. */
  makeRoom(): void
}

type Screen = Partial<Pick<NodeJS.WriteStream, 'isTTY' | 'columns'>> & { write(text: string): unknown }

const ERASE_LINE = '\r\u001b[K'

/** A CI log that stays empty for longer looks like a hang. */
const SILENT_SECONDS = 10

/** Creates the progress for a file or pipe: one plain line for each phase of a slow command. */
function createProgressLog(screen: Screen, uptime: () => number): ProgressLine {
  const printedPhases = new Set([''])
  return {
    show(phase) {
      if (printedPhases.has(phase) || uptime() < SILENT_SECONDS) return
      printedPhases.add(phase)
      screen.write(`whichrule: ${toPrintableLine(phase)}...\n`)
    },
    makeRoom() {},
  }
}

/** `uptime` returns the seconds since the command has started. */
export function createProgressLine(screen: Screen, env: NodeJS.ProcessEnv, uptime: () => number): ProgressLine {
  if (!screen.isTTY || env.TERM === 'dumb') return createProgressLog(screen, uptime)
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
    shownText === ''
      ? performance.now() - silentSince >= PROGRESS_DELAY_MS
      : performance.now() - drawnAt >= PROGRESS_REDRAW_MS
  return {
    show(phase, detail) {
      if (phase === '') draw('')
      else if (isDue()) draw(`${phase}${detail ? `: ${detail}` : ''} (${Math.floor(uptime())} s)`)
    },
    makeRoom() {
      draw('')
      silentSince = performance.now()
    },
  }
}
