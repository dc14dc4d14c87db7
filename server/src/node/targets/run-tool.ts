import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { delimiter, join } from 'node:path'
import type { Readable } from 'node:stream'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { findProgram, programFolders } from '../files/program.ts'
import { describeSystemError, readStream, TooLargeError } from '../files/read-file.ts'

const INSTALL = {
  kubectl: 'https://kubernetes.io/docs/tasks/tools/',
  helm: 'https://helm.sh/docs/intro/install/',
  git: 'https://git-scm.com/downloads',
}

/** An external program failed. `details` is its error output, and `output` is its partial standard output. */
export class RenderError extends Error {
  readonly details: string
  readonly output: string

  constructor(message: string, details = '', output = '') {
    super(message)
    this.details = details
    this.output = output
  }
}

export class MissingToolError extends RenderError {}

type Tool = keyof typeof INSTALL

function locateTool(program: Tool): { file: string; PATH: string } {
  const folders = programFolders()
  const file = findProgram(program, folders)
  if (file === undefined)
    throw new MissingToolError(`${program} is not on PATH. To install it, see ${INSTALL[program]}`)
  return { file, PATH: folders.join(delimiter) }
}

/** kubectl logs each attempt before its message. */
const LOG = /^[EIW]\d{4} .*\n/gm

/** Runs a program without a shell or standard input, and returns its standard output. */
export async function runTool(program: Tool, args: readonly string[], signal?: AbortSignal): Promise<string> {
  let output = ''
  async function collect(stdout: Readable): Promise<void> {
    output = String(await readStream(stdout, INPUT_LIMITS.namedFileBytes))
  }
  try {
    await streamTool(program, args, collect, { seconds: INPUT_LIMITS.toolSeconds.other, signal })
    return output
  } catch (error) {
    throw error instanceof RenderError && output !== '' ? new RenderError(error.message, error.details, output) : error
  }
}

/** Like `runTool`, for output that may not fit into a string. If `read` rejects, the program is stopped. */
export async function streamTool(
  program: Tool,
  args: readonly string[],
  read: (stdout: Readable) => Promise<void>,
  { seconds, signal }: { seconds: number; signal: AbortSignal | undefined },
): Promise<void> {
  const { file, PATH } = locateTool(program)
  const child = spawn(file, args, { env: { ...process.env, PATH }, signal, killSignal: 'SIGKILL', windowsHide: true })
  child.stdin.end()
  const timeout = new RenderError(`${program} did not finish within ${seconds} seconds.`)
  const timer = setTimeout(() => child.emit('error', timeout), seconds * 1000)
  try {
    const [, stderr, [status]] = await Promise.all([
      read(child.stdout),
      readStream(child.stderr, INPUT_LIMITS.namedFileBytes),
      once(child, 'close'),
    ])
    if (status !== 0)
      throw new RenderError(`${program} failed.`, String(stderr).replace(LOG, '').trim() || `exit status ${status}`)
  } catch (error) {
    if (error instanceof TooLargeError) throw new RenderError(`the output of ${program} is not read: ${error.message}.`)
    throw error instanceof RenderError ? error : new RenderError(`${program} failed.`, describeSystemError(error))
  } finally {
    clearTimeout(timer)
    child.kill('SIGKILL')
    child.stdout.destroy()
    child.stderr.destroy()
  }
}

export interface Isolation {
  /** An empty folder, which also gets the program's temporary files. */
  cwd: string
  /** Changes to the environment. undefined removes a variable. */
  env?: NodeJS.ProcessEnv
  /** The standard input, which is otherwise empty. */
  input?: string | undefined
  timeoutSeconds: number
  signal?: AbortSignal | undefined
  /** Gets the size of each part of the output. If it throws, the program is stopped. */
  countBytes?(bytes: number): void
}

/**
 * Like `runTool`, for downloads. The program and its children run in their own process group without a terminal, so
 * that they can be killed together. Ctrl-C does not reach that group, so the caller must abort the signal.
 */
export async function runToolIsolated(program: Tool, args: readonly string[], isolation: Isolation): Promise<Buffer> {
  const { cwd, env, input, timeoutSeconds, signal, countBytes } = isolation
  const { file, PATH } = locateTool(program)
  signal?.throwIfAborted()
  const child = spawn(file, args, {
    cwd,
    env: { ...process.env, ...env, PATH, TMPDIR: cwd, TMP: cwd, TEMP: cwd },
    stdio: 'pipe',
    detached: process.platform !== 'win32',
    windowsHide: true,
  })
  // A program that ends before it has read its input fails by its exit status.
  child.stdin.on('error', () => {}).end(input)
  let isTimedOut = false
  const stop = () => killTree(child)
  const timer = setTimeout(() => {
    isTimedOut = true
    stop()
  }, timeoutSeconds * 1000)
  signal?.addEventListener('abort', stop)
  process.on('exit', stop)
  try {
    const [stdout, stderr, [status]] = await Promise.all([
      readStream(child.stdout, INPUT_LIMITS.download.bytes, countBytes),
      readStream(child.stderr, INPUT_LIMITS.download.messageBytes),
      once(child, 'close'),
    ])
    if (status === 0) return stdout
    throw new RenderError(`${program} failed:`, stderr.toString().replace(LOG, '').trim() || `exit status ${status}`)
  } catch (error) {
    if (isTimedOut) throw new RenderError(`${program} did not finish within ${timeoutSeconds} seconds.`)
    if (error instanceof RenderError) throw error
    stop()
    throw new RenderError(`${program} failed:`, describeSystemError(error))
  } finally {
    clearTimeout(timer)
    signal?.removeEventListener('abort', stop)
    process.off('exit', stop)
  }
}

function killTree({ pid, stdout, stderr }: ChildProcess): void {
  if (pid === undefined) return
  try {
    if (process.platform !== 'win32') process.kill(-pid, 'SIGKILL')
    else
      spawnSync(join(process.env.SystemRoot ?? 'C:/Windows', 'System32/taskkill.exe'), ['/pid', `${pid}`, '/t', '/f'])
  } catch {
    // All of them have already ended.
  }
  // A program that has left the group could keep the pipes open forever.
  stdout?.destroy()
  stderr?.destroy()
}
