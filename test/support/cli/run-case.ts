/** Runs a case of test/cases/commands, whose README describes the format. */
import assert from 'node:assert/strict'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { CASES, type CaseFolder, type CaseSetup, createCaseFolder, findEdits, readTexts } from './case-folder.ts'

type Verdict = boolean | 'depends'

interface Expectation {
  status: number | number[]
  stdout?: string[]
  output?: string[]
  not?: string[]
  allowed?: Verdict | Verdict[]
  table?: string[]
  targets?: string[]
  files?: Record<string, { adds?: string[]; not?: string[] }>
}

interface Step {
  args: string[]
  expect: Expectation
}

interface Case extends Step, CaseSetup {
  about: string
  then?: Step[]
}

interface Explanation {
  outcome?: { allowed?: Verdict }
  table?: { verdict: string; targets: string[] }[]
  targets?: string[]
}

interface Answer {
  explanations?: Explanation[]
}

export interface CommandResult {
  stdout: string
  stderr: string
  status: number
}

type RunCommand = (folder: CaseFolder, args: string[]) => Promise<CommandResult>

/** The ids of all cases, such as "diff/manifests/binding-defined-twice". */
export const listCases = (): string[] => listFolders(CASES).flatMap(findCases)

function findCases(id: string): string[] {
  if (existsSync(join(CASES, id, 'case.json'))) return [id]
  return listFolders(join(CASES, id)).flatMap(name => findCases(`${id}/${name}`))
}

function listFolders(folder: string): string[] {
  const entries = readdirSync(folder, { withFileTypes: true })
  return entries.filter(entry => entry.isDirectory()).map(entry => entry.name)
}

export const readCase = (id: string): Case => JSON.parse(readFileSync(join(CASES, id, 'case.json'), 'utf8'))

export const hasLinks = (id: string): boolean => readCase(id).links !== undefined

const readsCommit = ({ args }: Step): boolean => args.some(arg => arg === 'diff' || arg.startsWith('--base'))

export async function runCase(id: string, runCommand: RunCommand): Promise<void> {
  const source = join(CASES, id)
  const testCase = readCase(id)
  const steps = [testCase, ...(testCase.then ?? [])]
  const folder = createCaseFolder(source, testCase, steps.some(readsCommit))
  for (const step of steps) await runStep(step, folder, runCommand)
}

async function runStep({ args, expect }: Step, folder: CaseFolder, runCommand: RunCommand): Promise<void> {
  const textsBefore = readTexts(folder)
  const { stdout, stderr, status } = await runCommand(folder, args)
  const output = `${stdout}\n${stderr}`
  const faults = [
    ...checkStatus(status, [expect.status].flat()),
    ...checkPatterns('standard output', stdout, expect.stdout),
    ...checkPatterns('the output', output, expect.output, expect.not),
    ...(expect.allowed === undefined ? [] : checkVerdicts(stdout, [expect.allowed].flat())),
    ...(expect.table === undefined ? [] : checkTable(stdout, expect.table)),
    ...(expect.targets === undefined ? [] : checkTargets(stdout, expect.targets)),
    ...checkEdits(findEdits(textsBefore, readTexts(folder)), expect.files),
  ]
  assert(faults.length === 0, `whichrule ${args.join(' ')}: ${faults.join('; ')}\n\n${output.slice(0, 4000)}`)
}

const checkStatus = (status: number, accepted: number[]): string[] =>
  accepted.includes(status) ? [] : [`the status is ${status}, not ${accepted.join(' or ')}`]

function checkPatterns(subject: string, text: string, required: string[] = [], forbidden: string[] = []): string[] {
  const isInText = (pattern: string): boolean => new RegExp(pattern, 'm').test(text)
  return [
    ...required.filter(pattern => !isInText(pattern)).map(pattern => `${subject} lacks /${pattern}/`),
    ...forbidden.filter(isInText).map(pattern => `${subject} has /${pattern}/`),
  ]
}

function checkVerdicts(stdout: string, accepted: Verdict[]): string[] {
  const verdicts = listExplanations(stdout).flatMap(({ outcome }) => outcome?.allowed ?? [])
  if (verdicts.length > 0 && verdicts.every(verdict => accepted.includes(verdict))) return []
  return [`allowed is ${verdicts.join(' and ') || 'missing'}, not ${accepted.join(' or ')}`]
}

function checkTable(stdout: string, expected: string[]): string[] {
  const rows = listExplanations(stdout).flatMap(({ table = [] }) => table)
  const texts = rows.map(({ verdict, targets }) => `${verdict}: ${targets.join(', ')}`)
  return texts.join('; ') === expected.join('; ')
    ? []
    : [`the table is [${texts.join('; ')}], not [${expected.join('; ')}]`]
}

function checkTargets(stdout: string, expected: string[]): string[] {
  const names = listExplanations(stdout).flatMap(({ targets = [] }) => targets)
  return names.join() === expected.join() ? [] : [`the targets are [${names}], not [${expected}]`]
}

/** "explain" prints one answer, a list of them, or one on each line. */
function listExplanations(stdout: string): Explanation[] {
  const answers = parseAnswers(stdout) ?? stdout.split('\n').flatMap(line => parseAnswers(line) ?? [])
  return answers.flatMap(answer => answer.explanations ?? [])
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
