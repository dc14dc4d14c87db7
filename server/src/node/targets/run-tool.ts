import { type ChildProcess, execFile, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { delimiter, join } from 'node:path'
import { promisify } from 'node:util'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { findProgram, programFolders } from '../files/program.ts'
import { describeSystemError, readStream } from '../files/read-file.ts'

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

const SECONDS = 60

/** kubectl logs each attempt before its message. */
const LOG = /^[EIW]\d{4} .*\n/gm

/** Runs a program without a shell or standard input, and returns its standard output. */
export async function runTool(program: Tool, args: readonly string[], signal?: AbortSignal): Promise<string> {
  const { file, PATH } = locateTool(program)
  const running = promisify(execFile)(file, args, {
    env: { ...process.env, PATH },
    timeout: SECONDS * 1000,
    killSignal: 'SIGKILL',
    maxBuffer: INPUT_LIMITS.namedFileBytes,
    signal,
  })
  running.child.stdin?.end()
  try {
    return (await running).stdout
  } catch (error) {
    const { killed, stderr = '', stdout } = error as { killed?: boolean; stderr?: string; stdout?: string }
    if (killed) throw new RenderError(`${program} did not finish within ${SECONDS} seconds.`, stderr)
    throw new RenderError(`${program} failed.`, stderr.replace(LOG, '').trim() || describeSystemError(error), stdout)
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
