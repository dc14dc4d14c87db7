/** Lays out the files of a case of test/cases/commands, and finds what a command has changed in them. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative, sep } from 'node:path'
import { onTestFinished } from 'vitest'
import { root } from '../../../scripts/paths.ts'
import { ENVIRONMENT } from './run-scenario.ts'

export interface CaseFolder {
  /** It contains the repository, and the files that the case has outside of it. */
  top: string
  repository: string
}

/** The text of each file and the target of each link, by the path from the repository. */
export type Texts = Map<string, string>

/** The keys of case.json that describe its files. */
export interface CaseSetup {
  base?: string
  deleted?: string[]
  links?: Record<string, string>
  expand?: string[]
}

export const CASES = `${root}/test/cases/commands`

const REPEATED_BLOCK = /^# repeat (\d+) times\r?\n(.*?)^# end repeat\r?\n/gms

/**
 * Copies a case into a temporary Git repository, which is deleted after the test. Without `needsCommit`, the repository
 * is only an empty folder .git, because starting Git takes longer than most cases.
 */
export function createCaseFolder(
  source: string,
  { base, deleted = [], links = {}, expand = [] }: CaseSetup,
  needsCommit: boolean,
): CaseFolder {
  const top = mkdtempSync(join(tmpdir(), 'whichrule-case-'))
  onTestFinished(() => rmSync(top, { recursive: true }))
  const repository = existsSync(join(source, 'repo')) ? join(top, 'repo') : top
  const [before, after] = [join(source, 'before'), join(source, 'after')]
  if (base) copyFiles(join(CASES, 'bases', base), repository)
  copyFiles(existsSync(before) ? before : source, top)
  for (const [path, target] of Object.entries(links)) symlinkSync(target, join(repository, path))
  for (const path of expand) expandRepeatedBlocks(join(repository, path))
  if (needsCommit) commitAll(repository)
  else mkdirSync(join(repository, '.git'))
  for (const path of deleted) rmSync(join(repository, path), { recursive: true })
  if (existsSync(after)) copyFiles(after, repository)
  return { top, repository }
}

function copyFiles(from: string, to: string): void {
  const skipped = [join(from, 'case.json'), join(from, 'after')]
  cpSync(from, to, { recursive: true, verbatimSymlinks: true, filter: path => !skipped.includes(path) })
}

/** Generates a large file from a short one, so that the large file does not have to be committed. */
function expandRepeatedBlocks(path: string): void {
  const template = readFileSync(path, 'utf8')
  const expanded = template.replace(REPEATED_BLOCK, (_, count: string, block: string) =>
    Array.from({ length: Number(count) }, (_, index) => block.replaceAll('$INDEX', String(index))).join(''),
  )
  assert(expanded !== template, `${path} has no block to repeat`)
  writeFileSync(path, expanded)
}

export function commitAll(repository: string): void {
  const git = (...args: string[]) => execFileSync('git', args, { cwd: repository, env: ENVIRONMENT, stdio: 'pipe' })
  git('init', '--template=')
  git('add', '--all', '--force')
  git('-c', 'maintenance.auto=false', 'commit', '--allow-empty', '--message', 'before')
}

/** Restores the files of the commit, and deletes all others. */
export function discardChanges(repository: string): void {
  for (const args of [
    ['reset', '--hard'],
    ['clean', '-fdx'],
  ])
    execFileSync('git', args, { cwd: repository, env: ENVIRONMENT, stdio: 'pipe' })
}

export function readTexts({ top, repository }: CaseFolder): Texts {
  return new Map([...walkFiles(top)].map(([path, text]) => [relative(repository, path).replaceAll(sep, '/'), text]))
}

function* walkFiles(folder: string): Generator<[path: string, text: string]> {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name)
    if (entry.isSymbolicLink()) yield [path, readlinkSync(path)]
    else if (entry.isFile()) yield [path, readFileSync(path, 'utf8')]
    else if (entry.name !== '.git') yield* walkFiles(path)
  }
}

/** Undoes the edits of a command, so that another command finds the same files at the same paths. */
export function restoreTexts({ repository }: CaseFolder, before: Texts, after: Texts): void {
  for (const path of findEdits(before, after).keys()) {
    const text = before.get(path)
    if (text === undefined) rmSync(join(repository, path))
    else writeFileSync(join(repository, path), text)
  }
}

/** The added lines of each file that has changed, appeared or vanished. */
export function findEdits(before: Texts, after: Texts): Map<string, string[]> {
  const paths = [...new Set([...before.keys(), ...after.keys()])]
  const changedPaths = paths.filter(path => before.get(path) !== after.get(path))
  return new Map(changedPaths.map(path => [path, findAddedLines(before.get(path), after.get(path))]))
}

/** A line that only moves is not added, but a further copy of a line is. */
function findAddedLines(before = '', after = ''): string[] {
  const addedLines = after.split('\n')
  for (const line of before.split('\n')) {
    const index = addedLines.indexOf(line)
    if (index >= 0) addedLines.splice(index, 1)
  }
  return addedLines
}
