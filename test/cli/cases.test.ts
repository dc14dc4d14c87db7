/**
 * Runs the cases of test/cases/commands, whose README describes the format. They run one after another, because commands
 * that compete for a processor could reach the time limit.
 */
import assert from 'node:assert/strict'
import { type SpawnSyncReturns, spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { root } from '../../scripts/paths.ts'
import { sampleOf } from '../amount.ts'
import { type CaseFolder, createCaseFolder, findEdits, readTexts } from './case-folder.ts'
import { CLI, ENVIRONMENT } from './run-scenario.ts'

type Verdict = boolean | 'depends'

interface Expectation {
  status: number | number[]
  stdout?: string[]
  output?: string[]
  not?: string[]
  allowed?: Verdict | Verdict[]
  files?: Record<string, { adds?: string[]; not?: string[] }>
}

interface Step {
  args: string[]
  expect: Expectation
}

interface Case extends Step {
  about: string
  links?: Record<string, string>
  then?: Step[]
}

interface Answer {
  explanations?: { outcome?: { allowed?: Verdict } }[]
}

const CASES = `${root}/test/cases/commands`
const TIME_LIMIT_SECONDS = 20
const HEAP_MEGABYTES = 512
const STACK_FRAME = /^\s+at .*:\d+:\d+\)?$/m

for (const area of listFolders(CASES)) {
  for (const id of sampleOf(listFolders(join(CASES, area)), 6))
    test(`${area}/${id}`, () => runCase(join(CASES, area, id)))
}

function listFolders(folder: string): string[] {
  const entries = readdirSync(folder, { withFileTypes: true })
  return entries.filter(entry => entry.isDirectory()).map(entry => entry.name)
}

function runCase(source: string): void {
  const testCase: Case = JSON.parse(readFileSync(join(source, 'case.json'), 'utf8'))
  const folder = createCaseFolder(source, testCase.links ?? {})
  for (const step of [testCase, ...(testCase.then ?? [])]) runStep(step, folder)
}

function runStep({ args, expect }: Step, folder: CaseFolder): void {
  const textsBefore = readTexts(folder)
  const result = runCommand(args, folder.repository)
  const output = `${result.stdout}\n${result.stderr}`
  const faults = [
    ...checkEnding(result, [expect.status].flat()),
    ...checkPatterns('standard output', result.stdout, expect.stdout),
    ...checkPatterns('the output', output, expect.output, expect.not),
    ...(expect.allowed === undefined ? [] : checkVerdicts(result.stdout, [expect.allowed].flat())),
    ...checkEdits(findEdits(textsBefore, readTexts(folder)), expect.files),
  ]
  assert(faults.length === 0, `whichrule ${args.join(' ')}: ${faults.join('; ')}\n\n${output.slice(0, 4000)}`)
}

function runCommand(args: string[], cwd: string): SpawnSyncReturns<string> {
  return spawnSync(process.execPath, [CLI, ...args], {
    cwd,
    env: { ...ENVIRONMENT, NODE_OPTIONS: `--max-old-space-size=${HEAP_MEGABYTES}` },
    encoding: 'utf8',
    timeout: TIME_LIMIT_SECONDS * 1000,
    killSignal: 'SIGKILL',
    maxBuffer: Number.POSITIVE_INFINITY,
  })
}

function checkEnding({ status, signal, stderr, error }: SpawnSyncReturns<string>, accepted: number[]): string[] {
  if (/heap out of memory|ERR_WORKER_OUT_OF_MEMORY/.test(stderr)) return [`it needs more than ${HEAP_MEGABYTES} MB`]
  if (error) return [`it does not end within ${TIME_LIMIT_SECONDS} s (${error.message})`]
  if (status === null) return [`it ends with ${signal}`]
  // The command line ends with status 2 after an exception, and a case can accept that status for another reason.
  if (STACK_FRAME.test(stderr)) return ['it crashes']
  return accepted.includes(status) ? [] : [`the status is ${status}, not ${accepted.join(' or ')}`]
}

function checkPatterns(subject: string, text: string, required: string[] = [], forbidden: string[] = []): string[] {
  const isInText = (pattern: string): boolean => new RegExp(pattern, 'm').test(text)
  return [
    ...required.filter(pattern => !isInText(pattern)).map(pattern => `${subject} lacks /${pattern}/`),
    ...forbidden.filter(isInText).map(pattern => `${subject} has /${pattern}/`),
  ]
}

function checkVerdicts(stdout: string, accepted: Verdict[]): string[] {
  // "explain" prints one answer, a list of them, or one on each line.
  const answers = parseAnswers(stdout) ?? stdout.split('\n').flatMap(line => parseAnswers(line) ?? [])
  const verdicts = answers.flatMap(answer => answer.explanations ?? []).flatMap(({ outcome }) => outcome?.allowed ?? [])
  if (verdicts.length > 0 && verdicts.every(verdict => accepted.includes(verdict))) return []
  return [`allowed is ${verdicts.join(' and ') || 'missing'}, not ${accepted.join(' or ')}`]
}

function parseAnswers(text: string): Answer[] | undefined {
  try {
    return [JSON.parse(text)].flat()
  } catch {
    return undefined
  }
}

function checkEdits(edits: Map<string, string[]>, files: Expectation['files'] = {}): string[] {
  const paths = [...edits.keys()]
  const unexpectedPaths = paths.filter(path => !Object.keys(files).some(place => isAt(place, path)))
  const patternFaults = Object.entries(files).flatMap(([place, { adds, not }]) => {
    const addedLines = paths.filter(path => isAt(place, path)).flatMap(path => edits.get(path) ?? [])
    return checkPatterns(`the edit of ${place}`, addedLines.join('\n'), adds, not)
  })
  return [...unexpectedPaths.map(path => `${path} was written`), ...patternFaults]
}

function isAt(place: string, path: string): boolean {
  return place.endsWith('/') ? path.startsWith(place) : path === place
}
