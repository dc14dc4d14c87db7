/** The hand-written lines below a command of a case, such as `> status 1`. */
import assert from 'node:assert/strict'
import type { Edit } from './case-folder.ts'
import type { CommandResult } from './shell.ts'

export interface Expectations {
  status: number
  verdict: string | undefined
  stdout: RegExp[]
  stderr: RegExp[]
  /** Patterns that match neither standard output nor standard error. */
  not: RegExp[]
  writes: ExpectedWrite[]
}

interface ExpectedWrite {
  /** A file, or a folder that ends in a slash. */
  place: string
  adds: RegExp[]
  omits: RegExp[]
}

interface Answer {
  explanations?: { outcome?: { allowed?: boolean | 'depends' } }[]
}

const LINE = /^> +(status|verdict|stdout|stderr|not|writes|adds|omits) (.+)$/

/** An answer that names an error has no tick, but its verdict stays. "? Allowed by these files" is a leaning. */
const HEADLINE = /^(?:[✓!] Allowed|✗ Denied|\? Allowed(?= {2}| by default)|\? )/gm

const VERDICTS: Record<string, string> = {
  '✓ Allowed': 'allowed',
  '! Allowed': 'allowed',
  '? Allowed': 'allowed',
  '✗ Denied': 'denied',
  '? ': 'depends',
  true: 'allowed',
  false: 'denied',
  depends: 'depends',
}

export function parseExpectations(lines: readonly string[]): Expectations {
  const entries = lines.map(parseLine)
  const listValues = (keyword: string): string[] =>
    entries.filter(entry => entry.keyword === keyword).map(entry => entry.value)
  assert.match(listValues('status').join(), /^\d+$/, 'A command needs exactly one line "> status NUMBER".')
  assert.match(listValues('verdict').join(), /^(?:allowed|denied|depends|)$/, 'A command has at most one verdict.')
  return {
    status: Number(listValues('status')[0]),
    verdict: listValues('verdict')[0],
    stdout: listValues('stdout').map(toPattern),
    stderr: listValues('stderr').map(toPattern),
    not: listValues('not').map(toPattern),
    writes: parseWrites(entries),
  }
}

function parseLine(line: string): { keyword: string; value: string } {
  const [, keyword, value] = LINE.exec(line) ?? []
  assert(keyword !== undefined && value !== undefined, `"${line}" is not an expectation.`)
  return { keyword, value }
}

function parseWrites(entries: readonly { keyword: string; value: string }[]): ExpectedWrite[] {
  const writes: ExpectedWrite[] = []
  for (const { keyword, value } of entries) {
    if (keyword === 'writes') writes.push({ place: value, adds: [], omits: [] })
    if (keyword !== 'adds' && keyword !== 'omits') continue
    const write = writes.at(-1)
    assert(write, `"> ${keyword}" needs a line "> writes PATH" above it.`)
    write[keyword].push(toPattern(value))
  }
  return writes
}

const toPattern = (source: string): RegExp => new RegExp(source, 'm')

/** Returns one sentence for each expectation that a command did not meet. */
export function listFailures(expected: Expectations, result: CommandResult, edits: readonly Edit[]): string[] {
  const { status, stdout, stderr } = result
  return [
    ...(status === expected.status ? [] : [`the status is ${status}, not ${expected.status}`]),
    ...checkVerdict(stdout, expected.verdict),
    ...checkRequired('standard output', stdout, expected.stdout),
    ...checkRequired('standard error', stderr, expected.stderr),
    ...checkForbidden('the output', `${stdout}\n${stderr}`, expected.not),
    ...checkEdits(edits, expected.writes),
  ]
}

const checkRequired = (subject: string, text: string, patterns: RegExp[]): string[] =>
  patterns.filter(pattern => !pattern.test(text)).map(pattern => `${subject} lacks ${pattern}`)

const checkForbidden = (subject: string, text: string, patterns: RegExp[]): string[] =>
  patterns.filter(pattern => pattern.test(text)).map(pattern => `${subject} has ${pattern}`)

function checkVerdict(stdout: string, expected: string | undefined): string[] {
  if (expected === undefined) return []
  const verdicts = listVerdicts(stdout).join(' and ')
  return verdicts === expected ? [] : [`the verdict is ${verdicts || 'missing'}, not ${expected}`]
}

/** Reads the distinct verdicts of `explain` from the headlines of its text, or from `outcome.allowed` in its JSON. */
export function listVerdicts(stdout: string): string[] {
  const answers = parseAnswers(stdout) ?? stdout.split('\n').flatMap(line => parseAnswers(line) ?? [])
  const outcomes = answers
    .flatMap(({ explanations = [] }) => explanations)
    .flatMap(({ outcome }) => outcome?.allowed ?? [])
  const words = [...outcomes, ...(stdout.match(HEADLINE) ?? [])]
  return [...new Set(words.flatMap(word => VERDICTS[String(word)] ?? []))]
}

function parseAnswers(text: string): Answer[] | undefined {
  try {
    return [JSON.parse(text)].flat()
  } catch {
    return undefined
  }
}

function checkEdits(edits: readonly Edit[], writes: ExpectedWrite[]): string[] {
  const unexpectedEdits = edits.filter(({ path }) => !writes.some(({ place }) => isAt(place, path)))
  const patternFailures = writes.flatMap(({ place, adds, omits }) => {
    const addedText = edits
      .filter(({ path }) => isAt(place, path))
      .flatMap(listAddedLines)
      .join('\n')
    const subject = `the edit of ${place}`
    return [...checkRequired(subject, addedText, adds), ...checkForbidden(subject, addedText, omits)]
  })
  return [...unexpectedEdits.map(({ path }) => `${path} was written`), ...patternFailures]
}

const isAt = (place: string, path: string): boolean => (place.endsWith('/') ? path.startsWith(place) : path === place)

/** A line that only moves is not added, but a further copy of a line is. */
function listAddedLines({ before = '', after = '' }: Edit): string[] {
  const addedLines = after.split('\n')
  for (const line of before.split('\n')) {
    const index = addedLines.indexOf(line)
    if (index >= 0) addedLines.splice(index, 1)
  }
  return addedLines
}
