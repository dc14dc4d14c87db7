import { type Event, EventEmitter } from 'vscode'
import type { Middleware, ProgressToken } from 'vscode-languageclient'

export interface ServerActivity {
  /** Has what the server is doing, such as "Reading files: 3 of 10", or undefined once it is idle. */
  readonly onDidChange: Event<string | undefined>
  readonly middleware: Pick<Middleware, 'handleWorkDoneProgress'>
}

/** Follows the progress that the server reports for the status bar, so that a view can show it too. */
export function watchServerActivity(): ServerActivity {
  const changeEmitter = new EventEmitter<string | undefined>()
  const messages = new Map<ProgressToken, string | undefined>()
  return {
    onDidChange: changeEmitter.event,
    middleware: {
      handleWorkDoneProgress(token, progress, next) {
        messages.delete(token)
        if (progress.kind !== 'end') messages.set(token, progress.message)
        changeEmitter.fire([...messages.values()].at(-1))
        next(token, progress)
      },
    },
  }
}
