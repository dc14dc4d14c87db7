import { spawn } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { VERSION } from '../../../server/src/cli/arguments/version.ts'
import type { Outcome, Scenario } from './scenario.ts'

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

/** Runs the commands of a scenario in a folder, and returns the outcome of the last one. */
export type RunCommands = (scenario: Scenario, cwd: string) => Promise<Outcome>

/** Runs the scenario in its own folder. */
export async function runScenario(
  scenario: Scenario,
  runCommands: RunCommands = runInShell,
): Promise<Pick<Scenario, 'expected' | 'after'>> {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-'))
  try {
    for (const [name, body] of scenario.files) {
      mkdirSync(dirname(join(folder, name)), { recursive: true })
      writeFileSync(join(folder, name), body)
    }
    const { stdout, stderr, exit } = await runCommands(scenario, folder)
    const after = new Map([...scenario.after.keys()].map(name => [name, readFileSync(join(folder, name), 'utf8')]))
    return { expected: { stdout: withoutVersion(stdout), stderr: withoutVersion(stderr), exit }, after }
  } finally {
    rmSync(folder, { recursive: true })
  }
}

const withoutVersion = (output: string): string => output.replaceAll(VERSION, '<version>')

export async function runInShell({ commands, stdin }: Scenario, cwd: string): Promise<Outcome> {
  const setUp = commands.slice(0, -1).map(command => `${command} >/dev/null || exit 99\n`)
  const child = spawn('sh', ['-c', [SHELL, ...setUp, commands.at(-1)].join('')], { cwd, env: ENVIRONMENT })
  // A command that does not read its input can end before all of it is written.
  child.stdin.on('error', () => {})
  child.stdin.end(stdin)
  const ended = new Promise<number>(resolve => child.on('close', code => resolve(code ?? -1)))
  const [stdout, stderr, exit] = await Promise.all([text(child.stdout), text(child.stderr), ended])
  // On a slow machine, a command also prints its phases.
  return { stdout, stderr: stderr.replace(/^whichrule: [A-Z].*\.\.\.\n/gm, ''), exit }
}
