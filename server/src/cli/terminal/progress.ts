/** Shows progress during long work. No signal handler is installed, so Ctrl-C ends the process immediately. */

import { formatProgressCount, type PhaseProgress } from '../../base/progress.ts'
import type { Task } from '../../base/task.ts'
import type { Terminal } from './terminal.ts'

/** `runSync` that shows the task's current phase, or else `title`. */
export function runWithProgress<T>(task: Task<T>, title: string, { progress }: Pick<Terminal, 'progress'>): T {
  let latest: PhaseProgress | undefined
  try {
    for (;;) {
      if (latest && latest.done < latest.total) progress(latest.phase, formatProgressCount(latest))
      else progress(title)
      const step = task.next()
      if (step.done) return step.value
      latest = step.value ?? latest
    }
  } finally {
    progress('')
  }
}

/** Iterates over the files while showing "TITLE: 3 of 10". */
export function* iterateWithProgress<T>(
  files: readonly T[],
  title: string,
  { progress }: Pick<Terminal, 'progress'>,
): Generator<T, void, void> {
  try {
    for (const [index, file] of files.entries()) {
      progress(title, `${index + 1} of ${files.length}`)
      yield file
    }
  } finally {
    progress('')
  }
}
