/** Writes the files of a case into a folder, and finds what a command has changed in them. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, relative, sep } from 'node:path'
import type { Case, Contents } from './case-file.ts'
import { ENVIRONMENT, splitArguments } from './shell.ts'

/** The text of each file, by its path from the repository. */
export type Texts = Map<string, string>

/** A file that a command has changed, created or deleted. */
export interface Edit {
  path: string
  before: string | undefined
  after: string | undefined
}

const REPEATED_BLOCK = /^# repeat (\d+) times\r?\n(.*?)^# end repeat\r?\n/gms

/** Writes the files of a case into `repo/` below an empty folder, and returns the path of that repository. */
export function unpackCase(testCase: Case, folder: string): string {
  const { setup, files, changedFiles } = testCase
  const repository = join(folder, 'repo')
  mkdirSync(repository, { recursive: true })
  writeFiles(repository, files)
  for (const path of setup.expanded) expandRepeatedBlocks(join(repository, path))
  createRepository(repository, testCase)
  for (const path of setup.deleted) rmSync(join(repository, path), { recursive: true })
  writeFiles(repository, changedFiles)
  return repository
}

function writeFiles(repository: string, files: Contents): void {
  for (const [path, content] of files) {
    mkdirSync(dirname(join(repository, path)), { recursive: true })
    writeFileSync(join(repository, path), content)
  }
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

/** If no command reads commits, the repository is only an empty folder .git, because starting Git takes longer than most cases. */
function createRepository(repository: string, { steps }: Case): void {
  const args = steps.flatMap(({ command }) => splitArguments(command))
  if (args.some(arg => arg === 'diff' || arg.startsWith('--base'))) commitAll(repository)
  else mkdirSync(join(repository, '.git'))
}

export function commitAll(repository: string): void {
  runGit(repository, 'init', '--template=')
  runGit(repository, 'add', '--all', '--force')
  runGit(repository, '-c', 'maintenance.auto=false', 'commit', '--allow-empty', '--message', 'before')
}

/** Restores the files of the commit, and deletes all others. */
export function discardChanges(repository: string): void {
  runGit(repository, 'reset', '--hard')
  runGit(repository, 'clean', '-fdx')
}

function runGit(repository: string, ...args: string[]): void {
  execFileSync('git', args, { cwd: repository, env: ENVIRONMENT, stdio: 'pipe' })
}

/** Reads the files of an unpacked case, including those next to its repository. */
export function readTexts(repository: string): Texts {
  const paths = listFiles(dirname(repository))
  return new Map(paths.map(path => [relative(repository, path).replaceAll(sep, '/'), readFileSync(path, 'utf8')]))
}

function listFiles(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap(entry => {
    const path = join(folder, entry.name)
    if (entry.isDirectory() && entry.name !== '.git') return listFiles(path)
    return entry.isFile() ? path : []
  })
}

export function findEdits(before: Texts, after: Texts): Edit[] {
  const paths = [...new Set([...before.keys(), ...after.keys()])].sort()
  const pairs = paths.map(path => ({ path, before: before.get(path), after: after.get(path) }))
  return pairs.filter(pair => pair.before !== pair.after)
}
