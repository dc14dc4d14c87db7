import { execFile } from 'node:child_process'
import { delimiter } from 'node:path'
import { promisify } from 'node:util'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { findProgram, programFolders } from '../files/program.ts'
import { systemReason } from '../files/read-file.ts'

const INSTALL = { kubectl: 'https://kubernetes.io/docs/tasks/tools/', helm: 'https://helm.sh/docs/intro/install/' }

/** Something could not be rendered. `details` are the program's own words, `output` is what it printed before. */
export class RenderError extends Error {
  readonly details: string
  readonly output: string

  constructor(message: string, details = '', output = '') {
    super(message)
    this.details = details
    this.output = output
  }
}

const SECONDS = 60

/** kubectl logs each attempt before its message. */
const LOG = /^[EIW]\d{4} .*\n/gm

/** What kubectl or Helm prints. Both run without a shell, and without input to wait for. */
export async function runTool(
  program: keyof typeof INSTALL,
  args: readonly string[],
  signal?: AbortSignal,
): Promise<string> {
  const folders = programFolders()
  const found = findProgram(program, folders)
  if (found === undefined) throw new RenderError(`${program} is not on PATH. To install it, see ${INSTALL[program]}`)
  const running = promisify(execFile)(found, args, {
    env: { ...process.env, PATH: folders.join(delimiter) },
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
    throw new RenderError(`${program} failed.`, stderr.replace(LOG, '').trim() || systemReason(error), stdout)
  }
}
