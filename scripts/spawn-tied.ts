import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, openSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

/** A server that cannot outlive this process. */
export interface TiedProcess {
  readonly child: ChildProcess
  hasEnded(): boolean
  /** Kills the program and the processes that it started, and waits for its end. */
  kill(): Promise<void>
}

const WATCHER = fileURLToPath(new URL('tied-watcher.mjs', import.meta.url))

interface TiedOptions {
  /** The file for the program's output. */
  readonly log: string
  readonly env?: Readonly<Record<string, string>>
  readonly cwd?: string
  /** A folder that is deleted when the program has ended. */
  readonly scratch?: string
}

/**
 * Starts a program, and a watcher that kills it when a pipe from this process closes. The system closes the pipe however
 * this process ends, so this also works after SIGKILL, which no exit handler sees.
 */
export function spawnTied(
  program: string,
  args: readonly string[],
  { log, env, cwd, scratch = '' }: TiedOptions,
): TiedProcess {
  const output = openSync(log, 'w')
  const child = spawn(program, args, {
    stdio: ['ignore', output, output],
    // The watcher kills this process group. Windows has none, and would open a console window.
    detached: process.platform !== 'win32',
    cwd,
    env: { ...process.env, ...env },
  })
  closeSync(output)
  if (child.pid === undefined) throw new Error(`${program} could not be started.`)
  const watcher = spawn(process.execPath, [WATCHER, String(child.pid), scratch], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  })
  const closePipe = () => void watcher.stdin.destroy()
  child.once('exit', closePipe)
  const ended = Promise.all([once(child, 'close'), once(watcher, 'close')])
  return {
    child,
    hasEnded: () => child.exitCode !== null || child.signalCode !== null,
    async kill() {
      closePipe()
      await ended
    },
  }
}
