/** Reads .helmignore, like Helm's ignore/rules.go. */

import { fileNameOfPath, folderOfPath } from '../../base/file-names.ts'
import { memoize, memoizeByObject } from '../../base/memoize.ts'
import { createRenderBudget, RenderError } from '../model/failure.ts'
import { attemptWithinRepository, type RepositoryBudget } from '../model/repository-budget.ts'
import type { ChartFile } from '../model/types.ts'
import { type FilePattern, matchFilePattern, parseFilePattern } from './file-pattern.ts'

interface HelmIgnore {
  /** Whether it excludes a path in its chart, or a folder above it. */
  isIgnored(path: string): boolean
  /** Helm rejects the file, and with it the chart. */
  error: RenderError | undefined
}

interface IgnoreRule {
  isNegated: boolean
  isForFolders: boolean
  isForPath: boolean
  pattern: FilePattern
}

export const createHelmIgnoreReader = memoizeByObject((repository: RepositoryBudget) =>
  memoizeByObject((file: ChartFile) => readHelmIgnore(file, repository)),
)

/** A line without what Go counts as white space around it. */
const TRIMMED = /\P{White_Space}(?:.*\P{White_Space})?/su

/** Compiles a .helmignore file to a path filter. If a pattern is invalid, it returns an error and ignores nothing. */
function readHelmIgnore(file: ChartFile, repositoryBudget: RepositoryBudget): HelmIgnore {
  const lines = file
    .text()
    .replace(/^\ufeff/, '')
    .split('\n')
    .flatMap(line => TRIMMED.exec(line)?.[0] ?? [])
    .filter(line => !line.startsWith('#'))
  const budget = createRenderBudget()
  const testWithinBudget = (test: () => boolean) => attemptWithinRepository(repositoryBudget, budget, test) === true
  const invalidLine = lines.find(line => testWithinBudget(() => isInvalidRule(line)))
  if (invalidLine !== undefined) {
    const start = file.text().indexOf(invalidLine)
    const origin = { file, start, end: start + invalidLine.length }
    return {
      isIgnored: () => false,
      error: new RenderError(`Helm rejects the pattern ${invalidLine}`, 'failure', origin),
    }
  }
  const rules = lines.map(parseRule)
  const excludes = (path: string, isFolder: boolean) => rules.some(rule => isExcludedBy(rule, path, isFolder))
  const isInExcludedFolder = (path: string): boolean => path.includes('/') && excludesFolder(folderOfPath(path))
  const excludesFolder = memoize((path: string): boolean => isInExcludedFolder(path) || excludes(path, true))
  return {
    isIgnored: memoize(path => testWithinBudget(() => isInExcludedFolder(path) || excludes(path, false))),
    error: undefined,
  }
}

/** Helm rejects `**`, and validates each pattern by matching it against "abc". */
const isInvalidRule = (line: string): boolean =>
  line.includes('**') || matchFilePattern(parseFilePattern(line), 'abc') === 'malformed'

function parseRule(line: string): IgnoreRule {
  const pattern = line.replace(/^!/, '').replace(/\/$/, '')
  return {
    isNegated: line.startsWith('!'),
    isForFolders: line.endsWith('/'),
    isForPath: pattern.includes('/'),
    pattern: parseFilePattern(pattern.replace(/^\//, '')),
  }
}

/** Unlike in Git, "!" excludes everything that does not match. */
function isExcludedBy(
  { isNegated, isForFolders, isForPath, pattern }: IgnoreRule,
  path: string,
  isFolder: boolean,
): boolean {
  const name = isForPath ? path : fileNameOfPath(path)
  return isNegated !== ((isFolder || !isForFolders) && matchFilePattern(pattern, name) === true)
}
