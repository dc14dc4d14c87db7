import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, openSync } from 'node:fs'

/** A server that cannot outlive this process. */
export interface TiedProcess {
  readonly child: ChildProcess
  hasEnded(): boolean
  /** Kills the program and the processes that it started, and waits for its end. */
  kill(): Promise<void>
}

/**
 * The shell waits in the background for the end of a pipe, and then kills its process group. The system closes the pipe
 * however this process ends, so this also works after SIGKILL, which no exit handler sees.
 */
const TIED = '{ read -r _ <&3; kill -s KILL 0; } & exec "$@" 3<&-'

/** Starts a program in its own process group. Its output goes to the file `log`. */
export function spawnTied(
  program: string,
  args: readonly string[],
  { log, env, cwd }: { readonly log: string; readonly env?: Readonly<Record<string, string>>; readonly cwd?: string },
): TiedProcess {
  const output = openSync(log, 'w')
  const child = spawn('/bin/sh', ['-c', TIED, 'sh', program, ...args], {
    stdio: ['ignore', output, output, 'pipe'],
    detached: true,
    cwd,
    env: { ...process.env, ...env },
  })
  closeSync(output)
  const closePipe = () => child.stdio[3]?.destroy()
  const ended = once(child, 'exit').finally(closePipe)
  return {
    child,
    hasEnded: () => child.exitCode !== null || child.signalCode !== null,
    async kill() {
      closePipe()
      await ended
    },
  }
}
