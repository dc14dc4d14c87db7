/**
 * Runs the built command line in a repository. Compares its verdicts with the expected ones, and its output and its CPU
 * time with those of the base.
 */
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { structuredPatch } from 'diff'
import { root } from '../../scripts/paths.ts'
import { quoteForShell } from '../../server/src/base/shell.ts'
import { cpuTimeOfPrograms } from '../bench/programs.ts'
import { WITHOUT_GIT_SETTINGS } from './checkout.ts'
import type { Repository } from './list.ts'

export interface CommandResults {
  readonly failures: readonly string[]
  /** A patch for each command whose output or exit status differs from the base's. */
  readonly changes: readonly string[]
  readonly slowdowns: readonly string[]
}

interface Command {
  readonly args: readonly string[]
  /** The expected verdict. Only `explain` has one. */
  readonly verdict?: string
}

interface Run {
  readonly stdout: string
  /** Standard output, standard error and the exit status. */
  readonly output: string
  readonly failure: string | undefined
  /** The CPU time. */
  readonly seconds: number
}

const TIMEOUT_SECONDS = 300

/** A run is much slower if it exceeds the base's time by this factor, and also by this many seconds. */
const SLOWDOWN = { factor: 1.5, seconds: 0.5 }

const STACK_FRAME = /^\s+at .+:\d+:\d+\)?$/m

/** Only a command that takes long prints these lines. */
const PROGRESS_LINE = /^whichrule: .*\.\.\.\n/gm

/** An answer starts with "✓ Allowed  get pods", or for a kubectl command with "Denied: get pods". */
const VERDICT = /^(?:[✓✗?] )?(.+?)(?: {2}|: )/

const listCommands = ({ requests = {} }: Repository): Command[] => [
  { args: ['check', '--preset', 'security', '--preset', 'tidy'] },
  { args: ['targets'] },
  { args: ['diff', 'HEAD^', '--fail-on', 'danger', '--verbose'] },
  ...Object.entries(requests).map(([request, verdict]) => ({ args: ['explain', request], verdict })),
]

/** Runs all commands in the folder `cwd`. `base` is the folder of another build of Whichrule. */
export function runCommands(repository: Repository, cwd: string, base: string | undefined): CommandResults {
  const results = { failures: [] as string[], changes: [] as string[], slowdowns: [] as string[] }
  for (const { args, verdict } of listCommands(repository)) {
    const title = `whichrule ${args.map(quoteForShell).join(' ')}`
    const run = (project: string) => runWhichrule(project, args, cwd)
    const after = run(root)
    const failure = after.failure ?? describeWrongVerdict(after.output, verdict)
    if (failure) results.failures.push(`${title} ${failure}`)
    if (base === undefined) continue
    const before = run(base)
    if (before.output !== after.output) results.changes.push(`$ ${title}\n${formatPatch(before.output, after.output)}`)
    if (!isMuchSlower(before.seconds, after.seconds)) continue
    // A busy machine or an empty code cache can slow down a single run.
    const seconds = Math.min(after.seconds, run(root).seconds)
    if (isMuchSlower(before.seconds, seconds))
      results.slowdowns.push(
        `${title} takes ${seconds.toFixed(1)} s of CPU time instead of ${before.seconds.toFixed(1)} s.`,
      )
  }
  return results
}

const isMuchSlower = (before: number, after: number): boolean =>
  after > before * SLOWDOWN.factor && after > before + SLOWDOWN.seconds

export function runWhichrule(project: string, args: readonly string[], cwd: string): Run {
  const start = cpuTimeOfPrograms()
  const { stdout, stderr, status, signal } = spawnSync(
    process.execPath,
    [join(project, 'server/bin/whichrule.mjs'), ...args],
    {
      cwd,
      env: { PATH: process.env.PATH, WHICHRULE_CACHE: process.env.WHICHRULE_CACHE, ...WITHOUT_GIT_SETTINGS },
      stdio: ['ignore', 'pipe', 'pipe'],
      encoding: 'utf8',
      maxBuffer: 2 ** 28,
      timeout: TIMEOUT_SECONDS * 1000,
      killSignal: 'SIGKILL',
    },
  )
  return {
    stdout,
    output: `${stdout}${stderr.replace(PROGRESS_LINE, '')}Exit status: ${status ?? signal}\n`,
    failure: describeFailure(status, stdout, stderr),
    seconds: (cpuTimeOfPrograms() - start) / 1000,
  }
}

/** The exit status 2 alone is not a failure, because a repository can have a file or a build that is broken. */
function describeFailure(status: number | null, stdout: string, stderr: string): string | undefined {
  if (status === null) return `was killed, or took more than ${TIMEOUT_SECONDS} seconds:\n${stderr}`
  if (status > 2 || STACK_FRAME.test(stderr)) return `crashed:\n${stderr}`
  if (status === 2 && stdout === '') return `printed no result:\n${stderr}`
  return undefined
}

function describeWrongVerdict(output: string, expected: string | undefined): string | undefined {
  const verdict = VERDICT.exec(output)?.[1]
  if (expected === undefined || verdict === expected) return undefined
  const found = verdict === undefined ? 'no verdict' : `the verdict "${verdict}"`
  return `has ${found}, but list.yaml expects "${expected}":\n${output}`
}

function formatPatch(before: string, after: string): string {
  const { hunks } = structuredPatch('', '', before, after, '', '', { context: 1 })
  return hunks.flatMap(({ newStart, lines }) => [`@@ line ${newStart} @@`, ...lines]).join('\n')
}
