/** Chart.yaml and .helmignore. */

import { memoize, memoizeByObject } from '../base/memoize.ts'
import type { Span } from '../yaml/tree.ts'
import { attemptWithBudget, createBudgetForText, createRenderBudget, RenderError } from './failure.ts'
import { formatGoValue } from './format.ts'
import { matchesGlob } from './pattern.ts'
import { readHelmValues } from './read-values.ts'
import { attemptWithinRepository, type RepositoryBudget } from './repository-budget.ts'
import { sourceOfChartFile } from './trace.ts'
import type { ChartFile } from './types.ts'
import { type Dict, helmValueAt, isDict, isList, type Value } from './value.ts'

export interface Dependency {
  name: string
  /** The alias, or else the name. */
  key: string
  version: string
  repository: string
  fields: Dict
  /** Its name in Chart.yaml or requirements.yaml. */
  file: ChartFile
  span: Span
}

export interface Metadata {
  name: string
  version: string
  isLibrary: boolean
  dependencies: readonly Dependency[]
  fields: Dict
  error: RenderError | undefined
}

/** A number is accepted for a string: `version: 1.2`. */
export function readTextValue(fields: Value, key: string): string {
  const value = helmValueAt(fields, [key]) ?? ''
  return isDict(value) || isList(value) ? '' : formatGoValue(value)
}

export function readListValue(fields: Value, key: string): Value[] {
  const list = helmValueAt(fields, [key])
  return isList(list) ? list.map(({ value }) => value) : []
}

export const readChartMetadata = memoizeByObject((file: ChartFile): Metadata => {
  const read = attemptWithBudget(createBudgetForText(file.text()), () =>
    readHelmValues(file.text(), sourceOfChartFile(file)),
  )
  const [fields, error] = read instanceof RenderError ? [new Map(), read] : [read, undefined]
  const dependencies = readListValue(fields, 'dependencies')
    .filter(isDict)
    .map(fields => {
      const name = readTextValue(fields, 'name')
      const span = fields.get('name')?.place?.value ?? { start: 0, end: 0 }
      const [version, repository] = [readTextValue(fields, 'version'), readTextValue(fields, 'repository')]
      return { name, key: readTextValue(fields, 'alias') || name, version, repository, fields, file, span }
    })
  const isLibrary = readTextValue(fields, 'type') === 'library'
  return {
    name: readTextValue(fields, 'name'),
    version: readTextValue(fields, 'version'),
    isLibrary,
    dependencies,
    fields,
    error,
  }
})

/** Whether a .helmignore excludes a path in its chart, or a folder above it (Helm's ignore/rules.go). */
export const createHelmIgnoreReader = memoizeByObject((repository: RepositoryBudget) =>
  memoizeByObject((file: ChartFile) => readIgnoreRules(file, repository)),
)

function readIgnoreRules(file: ChartFile, repository: RepositoryBudget): (path: string) => boolean {
  const lines = file
    .text()
    .split('\n')
    .map(line => line.trim())
  const rules = lines
    .filter(line => line !== '' && !line.startsWith('#'))
    .map(line => {
      const glob = line.replace(/^!/, '').replace(/\/$/, '')
      return {
        isNegated: line.startsWith('!'),
        isForFolders: line.endsWith('/'),
        isForPath: glob.includes('/'),
        glob: glob.replace(/^\//, ''),
      }
    })
  // Unlike in Git, "!" excludes everything that does not match.
  const excludes = (path: string, isFolder: boolean): boolean =>
    rules.some(
      ({ isNegated, isForFolders, isForPath, glob }) =>
        isNegated !==
        ((isFolder || !isForFolders) && matchesGlob(glob, isForPath ? path : path.slice(path.lastIndexOf('/') + 1))),
    )
  const isInExcluded = (path: string): boolean =>
    path.includes('/') && excludesFolder(path.slice(0, path.lastIndexOf('/')))
  const excludesFolder = memoize((path: string): boolean => isInExcluded(path) || excludes(path, true))
  const budget = createRenderBudget()
  return memoize(
    (path: string) =>
      attemptWithinRepository(repository, budget, () => isInExcluded(path) || excludes(path, false)) === true,
  )
}
