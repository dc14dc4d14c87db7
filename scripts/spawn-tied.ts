import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, openSync } from 'node:fs'
import type { Socket } from 'node:net'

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
const TIED = `scratch=$1; shift
{ read -r _ <&3; kill -s KILL $$ 2>/dev/null; [ -z "$scratch" ] || rm -rf "$scratch"; kill -s KILL 0; } &
exec "$@" 3<&-`

export interface TiedOptions {
  /** The file for the program's output. */
  readonly log: string
  readonly env?: Readonly<Record<string, string>>
  readonly cwd?: string
  /** A folder that is deleted when the program has ended. */
  readonly scratch?: string
}

/** Starts a program in its own process group. */
export function spawnTied(
  program: string,
  args: readonly string[],
  { log, env, cwd, scratch = '' }: TiedOptions,
): TiedProcess {
  const output = openSync(log, 'w')
  const child = spawn('/bin/sh', ['-c', TIED, 'sh', scratch, program, ...args], {
    stdio: ['ignore', output, output, 'pipe'],
    detached: true,
    cwd,
    env: { ...process.env, ...env },
  })
  closeSync(output)
  const closePipe = () => void (child.stdio[3] as Socket).on('error', () => {}).end()
  child.once('exit', closePipe)
  // The shell keeps its end of the pipe until it has cleaned up.
  const ended = once(child, 'close')
  return {
    child,
    hasEnded: () => child.exitCode !== null || child.signalCode !== null,
    async kill() {
      closePipe()
      await ended
    },
  }
}
