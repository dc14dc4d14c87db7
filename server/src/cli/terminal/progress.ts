/** Shows progress during long work. No signal handler is installed, so Ctrl-C ends the process immediately. */

import type { Task } from '../../base/task.ts'
import type { Terminal } from './terminal.ts'

export const BUILDING = 'Building targets'

/** `runSync` that shows a title while the task runs. */
export function runWithProgress<T>(task: Task<T>, title: string, { progress }: Pick<Terminal, 'progress'>): T {
  try {
    for (;;) {
      progress(title)
      const step = task.next()
      if (step.done) return step.value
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
      progress(`${title}: ${index + 1} of ${files.length}`)
      yield file
    }
  } finally {
    progress('')
  }
}
