/** Reads and writes the files of test/cases/commands, whose README describes the format. */
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../../../scripts/paths.ts'
import { type Expectations, parseExpectations } from './expectations.ts'

export type Contents = Map<string, string | Buffer>

export interface Case {
  reason: string
  setup: Setup
  steps: Step[]
  /** The files before the first command, including those of the base. */
  files: Contents
  /** The files that are written after the commit. */
  changedFiles: Contents
  /** The sections with these files, as they are written. */
  inputText: string
}

interface Setup {
  deleted: string[]
  expanded: string[]
  /** What Whichrule still gets wrong, if the expectations are not met yet. */
  knownFailure: string | undefined
}

export interface Step {
  command: string
  stdin: string
  expectations: Expectations
  recordedStdout: string
  /** The lines that a person wrote, as they are written. */
  handWrittenText: string
}

interface Section {
  /** The first word of the title. The text before the first title is a "then". */
  kind: string
  path: string
  content: string | Buffer
  text: string
}

export const CASES = join(root, 'test/cases/commands')

const TITLE = /^-- (.+) --\n/m
const TITLE_PARTS = /^(\w+)(?: (.+?))??(?: \((base64|quoted|no last line break)\))?$/
const SECTION_KINDS = ['then', 'stdin', 'stdout', 'stderr', 'edit', 'file', 'changed']
const SETUP_LINE = /^> (?:base|delete|expand|known failure:) .+$/

/** Lists the ids of all cases, such as "diff/manifests/binding-defined-twice". */
export const listCases = (): string[] =>
  readdirSync(CASES, { recursive: true, encoding: 'utf8' })
    .filter(path => path.endsWith('.case'))
    .map(path => path.replaceAll('\\', '/').replace(/\.case$/, ''))
    .sort()

export const isSlowCase = (id: string): boolean => id.endsWith('.slow')

/** Such a case runs in its own process, with limits on time and memory. */
export const isHostileCase = (id: string): boolean => id.includes('/hostile-input/')

export const getCasePath = (id: string): string => join(CASES, `${id}.case`)

export const readCase = (id: string): Case => parseCase(readFileSync(getCasePath(id), 'utf8'))

/** Throws if a line or a section is not part of the format, so that a typo cannot disable an expectation. */
export function parseCase(text: string): Case {
  const sections = splitSections(text)
  const inputSections = sections.filter(({ kind }) => kind === 'file' || kind === 'changed')
  const introduction = text.slice(0, text.search(/^\$ /m)).split('\n')
  const setupLines = introduction.filter(line => line.startsWith('> '))
  for (const line of setupLines) assert.match(line, SETUP_LINE)
  const readSetup = (keyword: string): string[] =>
    setupLines.filter(line => line.startsWith(`> ${keyword} `)).map(line => line.slice(`> ${keyword} `.length))
  return {
    reason: introduction
      .filter(line => !line.startsWith('> '))
      .join('\n')
      .trim(),
    setup: {
      deleted: readSetup('delete'),
      expanded: readSetup('expand'),
      knownFailure: readSetup('known failure:')[0],
    },
    steps: sections.flatMap((section, index) =>
      section.kind === 'then' ? parseStep(section, sections.slice(index + 1)) : [],
    ),
    files: listContents([...readSetup('base').flatMap(readBase), ...sections], 'file'),
    changedFiles: listContents(sections, 'changed'),
    inputText: inputSections.map(section => section.text).join(''),
  }
}

const readBase = (name: string): Section[] => splitSections(readFileSync(join(CASES, 'bases', `${name}.txt`), 'utf8'))

const listContents = (sections: Section[], kind: string): Contents =>
  new Map(sections.filter(section => section.kind === kind).map(({ path, content }) => [path, content]))

function parseStep({ text }: Section, laterSections: Section[]): Step {
  const start = text.search(/^\$ /m)
  assert(start >= 0, `A line that starts with "$ " is missing in:\n${text}`)
  const [command = '', ...expectationLines] = text
    .slice(start + '$ '.length)
    .trimEnd()
    .split('\n')
  const stdin = laterSections[0]?.kind === 'stdin' ? laterSections[0] : undefined
  const output = laterSections[stdin ? 1 : 0]
  return {
    command,
    stdin: stdin?.content.toString() ?? '',
    expectations: parseExpectations(expectationLines),
    recordedStdout: output?.kind === 'stdout' ? output.content.toString() : '',
    handWrittenText: text + (stdin?.text ?? ''),
  }
}

function splitSections(text: string): Section[] {
  const [head = '', ...titlesAndBodies] = text.split(TITLE)
  const sections: Section[] = [{ kind: 'then', path: '', content: head, text: head }]
  for (let index = 0; index < titlesAndBodies.length; index += 2) {
    const [title = '', body = ''] = titlesAndBodies.slice(index, index + 2)
    const [, kind = '', path = '', encoding] = TITLE_PARTS.exec(title) ?? []
    assert(SECTION_KINDS.includes(kind), `"-- ${title} --" is not a known section.`)
    sections.push({ kind, path, content: decodeBody(body, encoding), text: `-- ${title} --\n${body}` })
  }
  return sections
}

function decodeBody(body: string, encoding: string | undefined): string | Buffer {
  switch (encoding) {
    case 'base64':
      return Buffer.from(body, 'base64')
    case 'quoted':
      return body.replace(/.+\n/g, line => JSON.parse(line))
    case 'no last line break':
      return body.slice(0, -1)
    default:
      return body
  }
}

/** Formats a section. Its lines are quoted if they have a carriage return, or look like the title of a section. */
export function formatSection(title: string, text: string): string {
  if (text.includes('\r') || TITLE.test(text)) {
    const quotedLines = text.split(/(?<=\n)/).map(line => `${JSON.stringify(line)}\n`)
    return `-- ${title} (quoted) --\n${quotedLines.join('')}`
  }
  if (text === '' || text.endsWith('\n')) return `-- ${title} --\n${text}`
  return `-- ${title} (no last line break) --\n${text}\n`
}

/** Returns the text of a case with a new recording for each step. Everything else keeps its text. */
export const formatCase = ({ steps, inputText }: Case, recordings: readonly string[]): string =>
  steps.map((step, index) => step.handWrittenText + recordings[index]).join('') + inputText
