/** Runs the built command line in a shell, and reads the commands that need no shell. */
import { spawn } from 'node:child_process'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'

export interface CommandResult {
  stdout: string
  stderr: string
  status: number
}

/** The built command line, as users run it. */
export const CLI = fileURLToPath(new URL('../../../server/bin/whichrule.mjs', import.meta.url))

const SHELL = `whichrule() { "$NODE" "$CLI" "$@"; }\n`

/** Independent of the color and Git settings of the user who runs the tests. */
export const ENVIRONMENT = {
  PATH: process.env.PATH,
  NODE: process.execPath,
  CLI,
  WHICHRULE_CACHE: process.env.WHICHRULE_CACHE,
  GIT_CONFIG_GLOBAL: '/dev/null',
  GIT_CONFIG_NOSYSTEM: '1',
  GIT_AUTHOR_NAME: 'Test',
  GIT_AUTHOR_EMAIL: 'test@example.com',
  GIT_COMMITTER_NAME: 'Test',
  GIT_COMMITTER_EMAIL: 'test@example.com',
}

/** Runs a script in a shell, in which `whichrule` is the built program. */
export async function runInShell(cwd: string, script: string, stdin = ''): Promise<CommandResult> {
  const child = spawn('sh', ['-c', SHELL + script], { cwd, env: ENVIRONMENT })
  // A command that does not read its input can end before all of it is written.
  child.stdin.on('error', () => {})
  child.stdin.end(stdin)
  const ended = new Promise<number>(resolve => child.on('close', code => resolve(code ?? -1)))
  const [stdout, stderr, status] = await Promise.all([text(child.stdout), text(child.stderr), ended])
  return { stdout, stderr: removeProgress(stderr), status }
}

/** On a slow machine, a command also prints its phases. */
export const removeProgress = (stderr: string): string => stderr.replace(/^whichrule: [A-Z].*\.\.\.\n/gm, '')

/** A word that a shell passes on as it is, apart from its quotes. In $'…', "\n" is a line break, as in Bash. */
const LITERAL_WORD = /(?:[\w./:=,@+-]|\$?'[^']*'|"[^"$`\\]*")+/g

const QUOTED_PART = /\$'([^']*)'|'([^']*)'|"([^"]*)"/g

/** Whether a command is more than `whichrule` with literal arguments: another program, a pipe or a variable. */
export const needsShell = (command: string): boolean =>
  !/^whichrule\b/.test(command) || command.replace(LITERAL_WORD, '').trim() !== ''

/** Splits `whichrule explain 'get pods'` into ["explain", "get pods"]. */
export const splitArguments = (command: string): string[] => (command.match(LITERAL_WORD) ?? []).slice(1).map(unquote)

const unquote = (word: string): string =>
  word.replace(QUOTED_PART, (_, escaped, single, double) => single ?? double ?? replaceEscapes(escaped))

const replaceEscapes = (text: string): string =>
  text.replace(/\\([n\\])/g, (_, letter) => (letter === 'n' ? '\n' : letter))
