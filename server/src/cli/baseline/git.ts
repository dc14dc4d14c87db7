import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { findProgram, programFolders } from '../../node/files/program.ts'
import { CommandError } from '../arguments/command.ts'

/** Git failed; the message is what Git says about it, and can be empty. */
export class GitError extends Error {}

type GitFailure = NodeJS.ErrnoException & { status: number | null; stderr: Buffer }

/** The configuration of a repository can name programs. These settings take precedence over it. */
const SETTINGS = ['core.fsmonitor=', 'core.hooksPath=/dev/null', 'fetch.bundleURI=']

/** A repository can contain a named pipe where Git expects a file, or a small object that unpacks to any size. */
const LIMITS = { timeout: 60_000, maxBuffer: INPUT_LIMITS.namedFileBytes }
const LIMIT_MESSAGES: Record<string, string> = {
  ETIMEDOUT: 'Git did not answer within a minute',
  ENOBUFS: `the files of the revision are larger than ${INPUT_LIMITS.namedFileBytes / 1_000_000} MB`,
}

/**
 * Runs Git in an untrusted repository, without starting other programs or fetching. Only pass plumbing commands such as
 * rev-parse, ls-tree and cat-file: commands that compare or check out files run the repository's filters.
 */
export function runGitReadOnly(args: readonly string[], cwd: string, input = ''): Buffer {
  const folders = programFolders()
  const program = findProgram('git', folders)
  if (program === undefined) throw new CommandError('--baseline git:… needs Git, which is not on PATH.')
  const place = workTreeOf(cwd, process.env)
  const options = {
    cwd: place.cwd,
    env: { ...environment(process.env, folders), ...place.env },
    input,
    ...LIMITS,
    stdio: 'pipe' as const,
  }
  try {
    return execFileSync(program, [...SETTINGS.flatMap(setting => ['-c', setting]), ...args], options)
  } catch (error) {
    const { code, status, stderr, message } = error as GitFailure
    const limit = LIMIT_MESSAGES[code ?? '']
    if (limit !== undefined) throw new CommandError(`--baseline git:… cannot be read: ${limit}.`)
    throw new GitError(status === null ? message : stderr.toString('utf8').trim())
  }
}

/**
 * Finds the work tree root, to bypass Git's own repository discovery. Git would accept any folder that looks like a
 * bare repository, and use its configuration. An attacker can commit such a folder, but cannot commit ".git".
 */
function workTreeOf(
  cwd: string,
  { GIT_DIR, GIT_WORK_TREE }: NodeJS.ProcessEnv,
): { cwd: string; env?: NodeJS.ProcessEnv } {
  // GIT_DIR alone is ignored. Hooks in a linked work tree set it, and Git would then treat the current folder as the
  // root.
  if (GIT_DIR && GIT_WORK_TREE) return { cwd, env: { GIT_DIR, GIT_WORK_TREE } }
  for (let folder = cwd; ; folder = dirname(folder)) {
    if (existsSync(join(folder, '.git'))) return { cwd: folder }
    if (folder === dirname(folder)) throw new GitError()
  }
}

/** Returns the environment for Git: without GIT_ variables except GIT_CONFIG_ ones, and with fetching disabled. */
function environment(callerEnv: NodeJS.ProcessEnv, folders: readonly string[]): NodeJS.ProcessEnv {
  // The caller's settings are kept: safe.directory can be among them.
  const keptVariables = Object.entries(callerEnv).filter(([name]) => !/^(?:GIT_(?!CONFIG_).*|PATH)$/i.test(name))
  return {
    ...Object.fromEntries(keptVariables),
    PATH: folders.join(delimiter),
    // A partial clone fetches missing objects with programs that its configuration names. Older Git versions only know
    // the second variable, the list of allowed protocols. Its value is random, because a repository could define a
    // protocol named "none".
    GIT_NO_LAZY_FETCH: '1',
    GIT_ALLOW_PROTOCOL: randomUUID(),
  }
}
