/** Runs a case of test/cases/commands, and compares or updates its recording. */
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { structuredPatch } from 'diff'
import { expect } from 'vitest'
import { VERSION } from '../../../server/src/cli/arguments/version.ts'
import type { runCli } from '../../../server/src/cli/run.ts'
import { type Case, formatCase, formatSection, getCasePath, parseCase, readCase, type Step } from './case-file.ts'
import { type Edit, findEdits, readTexts, unpackCase } from './case-folder.ts'
import { listFailures } from './expectations.ts'
import { folderWith, runIn } from './in-process.ts'
import { type CommandResult, needsShell, runInShell, splitArguments } from './shell.ts'

/** The version, but not the same digits in an IP address. */
const VERSION_IN_TEXT = new RegExp(`(?<![\\d.])${VERSION.replaceAll('.', '\\.')}(?!\\.?\\d)`, 'g')

type RunStep = (repository: string, step: Step) => Promise<CommandResult>

interface Recording {
  text: string
  /** The expectations that the step did not meet, with its command and output. */
  failure: string | undefined
}

export const hasShellCommand = ({ command }: Step): boolean => needsShell(command)

/** Runs a step in this process, if it needs no shell. `run` is another build of the command line. */
export function runStep(repository: string, step: Step, run?: typeof runCli): Promise<CommandResult> {
  const { command, stdin } = step
  if (hasShellCommand(step)) return runInShell(repository, command, stdin)
  return runIn(repository, splitArguments(command), { stdin, ...(run && { run }) })
}

/** Fails if an expectation is not met, or if the output is not the recorded one. With UPDATE=1, it records the output. */
export async function runCase(id: string, run: RunStep = runStep): Promise<void> {
  // The expectations of a known failure protect nothing, so its recording is only changed by hand.
  if (process.env.UPDATE === '1' && readCase(id).setup.knownFailure === undefined)
    return updateCase(getCasePath(id), run)
  return compareCase(id, run)
}

export async function compareCase(id: string, run: RunStep): Promise<void> {
  const text = readFileSync(getCasePath(id), 'utf8')
  const advice =
    'The output is not the recorded one. If you intended that, run the test with UPDATE=1, and read the diff'
  expect(await recordCase(parseCase(text), run), advice).toBe(text)
}

export async function updateCase(path: string, run: RunStep): Promise<void> {
  const text = readFileSync(path, 'utf8')
  const updatedText = await recordCase(parseCase(text), run)
  if (updatedText !== text) writeFileSync(path, updatedText)
}

/** Returns the text of the case with today's output. Throws if an expectation is not met. */
async function recordCase(testCase: Case, run: RunStep): Promise<string> {
  const repository = unpackCase(testCase, folderWith({}))
  const recordings: Recording[] = []
  for (const step of testCase.steps) recordings.push(await recordStep(repository, step, run))
  const failures = recordings.flatMap(({ failure }) => failure ?? [])
  const isKnownFailure = testCase.setup.knownFailure !== undefined
  if (failures.length > 0 && !isKnownFailure) assert.fail(failures.join('\n'))
  if (failures.length === 0 && isKnownFailure)
    assert.fail('All expectations are met. Remove the line "> known failure".')
  return formatCase(
    testCase,
    recordings.map(({ text }) => text),
  )
}

async function recordStep(repository: string, step: Step, run: RunStep): Promise<Recording> {
  const textsBefore = readTexts(repository)
  const result = await run(repository, step)
  const edits = findEdits(textsBefore, readTexts(repository))
  const text = formatOutput(step, result) + edits.map(formatEdit).join('')
  const failures = listFailures(step.expectations, result, edits)
  const failure = `${step.command}: ${failures.join('; ')}\n\n${text.slice(0, 4000)}`
  return { text, failure: failures.length > 0 ? failure : undefined }
}

/** SARIF is not recorded, because it describes every rule, in about 3,000 lines. */
function formatOutput({ command }: Step, { stdout, stderr }: CommandResult): string {
  const isSarif = stdout !== '' && command.includes('--format sarif')
  return formatStream('stdout', isSarif ? '<SARIF>\n' : stdout) + formatStream('stderr', stderr)
}

const formatStream = (name: string, text: string): string =>
  text === '' ? '' : formatSection(name, text.replaceAll(VERSION_IN_TEXT, '<version>'))

function formatEdit({ path, before = '', after = '' }: Edit): string {
  const { hunks } = structuredPatch(path, path, before, after, undefined, undefined, { context: 2 })
  const lines = hunks.flatMap(hunk => [`@@ line ${hunk.newStart}`, ...hunk.lines])
  return formatSection(`edit ${path}`, lines.map(line => `${line}\n`).join(''))
}
