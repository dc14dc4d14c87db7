/** Selects the tests for `npm test -- PATH`: each file with that path runs once, whichever suite it belongs to. */
import { readdirSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import { root } from './paths.ts'

/** The name of a Vitest project. Each test file is in exactly one of these. */
export type Suite = 'quick' | 'smoke' | 'slow' | 'editor' | 'cluster' | 'nightly' | 'nightly-editor'

const DEFAULT_SUITES: readonly Suite[] = ['quick', 'smoke']

interface TestSelection {
  /** The Vitest projects to run. It is empty if the paths match no file that `npm test` can run. */
  readonly projects: readonly Suite[]
  /** A message for each path without a file, and the command for matching files that need a cluster. */
  readonly notes: readonly string[]
}

/** Takes the paths after `npm test --`. */
export function selectTests(paths: readonly string[]): TestSelection {
  if (paths.length === 0) return { projects: DEFAULT_SUITES, notes: [] }
  const files = listTestFiles()
  const findFiles = (path: string): string[] => files.filter(file => matchesPath(file, path))
  const suites = new Set(paths.flatMap(findFiles).map(findSuite))
  return {
    projects: [...suites].filter(suite => suite !== 'cluster'),
    notes: paths.flatMap(path => describeNotRun(path, findFiles(path))),
  }
}

/** Lists all test files, relative to the repository's root. */
export const listTestFiles = (): string[] =>
  readdirSync(join(root, 'test'), { recursive: true, encoding: 'utf8' })
    .filter(name => name.endsWith('.test.ts'))
    .map(name => `test/${name.replaceAll('\\', '/')}`)

/** Returns the suite of a test file, such as "slow" for test/lsp/form.slow.test.ts. */
export function findSuite(file: string): Suite {
  if (file.endsWith('.nightly.test.ts')) return file.startsWith('test/editor/') ? 'nightly-editor' : 'nightly'
  if (file.endsWith('.slow.test.ts')) return 'slow'
  return (['smoke', 'editor', 'cluster'] as const).find(folder => file.startsWith(`test/${folder}/`)) ?? 'quick'
}

/** Matches as Vitest does: any part of the file's path, in any case, with an optional line number. */
function matchesPath(file: string, path: string): boolean {
  const relativePath = relative(root, resolve(root, path)) + (path.endsWith('/') ? '/' : '')
  return [path, relativePath].some(part => normalizePath(file).includes(normalizePath(part)))
}

const normalizePath = (path: string): string => path.replace(/:\d+$/, '').replaceAll('\\', '/').toLowerCase()

function describeNotRun(path: string, files: readonly string[]): string[] {
  if (files.length === 0) return [`No test file has "${path}" in its path.`]
  if (files.map(findSuite).includes('cluster'))
    return [`Not run: the tests that need a cluster. Use: npm run test:cluster -- ${path}`]
  return []
}
