/** Reads Chart.yaml. */

import { memoizeByObject } from '../../base/memoize.ts'
import type { Span } from '../../yaml/tree.ts'
import { attemptWithBudget, createBudgetForText, RenderError } from '../model/failure.ts'
import { formatGoValue } from '../model/format.ts'
import { readHelmValues } from '../model/read-values.ts'
import { sourceOfChartFile } from '../model/trace.ts'
import type { ChartFile } from '../model/types.ts'
import { type Dict, helmValueAt, isDict, isList, type Value } from '../model/value.ts'

export interface Dependency {
  name: string
  /** The alias, or else the name. */
  key: string
  version: string
  repository: string
  fields: Dict
  /** The location of the dependency's name in Chart.yaml or requirements.yaml. */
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

/**
 * Adds a lowercase copy of each key, because Go matches struct fields case-insensitively. Of several spellings, the
 * last in sort order wins.
 */
function withLowercaseKeys(fields: Dict): Dict {
  const sorted = [...fields].sort(([a], [b]) => (a < b ? -1 : 1))
  return new Map([...fields, ...sorted.map(([key, item]) => [key.toLowerCase(), item] as const)])
}

export const readChartMetadata = memoizeByObject((file: ChartFile): Metadata => {
  const read = attemptWithBudget(createBudgetForText(file.text()), () =>
    readHelmValues(file.text(), sourceOfChartFile(file)),
  )
  const [fields, error] = read instanceof RenderError ? [new Map(), read] : [withLowercaseKeys(read), undefined]
  const dependencies = readListValue(fields, 'dependencies')
    .filter(isDict)
    .map(withLowercaseKeys)
    .map(fields => {
      const name = readTextValue(fields, 'name')
      const span = fields.get('name')?.place?.value ?? { start: 0, end: 0 }
      const version = readTextValue(fields, 'version')
      const repository = readTextValue(fields, 'repository')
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

/** Helm reads requirements.yaml into the same struct as Chart.yaml, so it can replace any field. */
export function withRequirements(chart: Metadata, requirements: Metadata): Metadata {
  const fields: Dict = new Map([...chart.fields, ...requirements.fields])
  return {
    name: readTextValue(fields, 'name'),
    version: readTextValue(fields, 'version'),
    isLibrary: readTextValue(fields, 'type') === 'library',
    dependencies: requirements.dependencies.length > 0 ? requirements.dependencies : chart.dependencies,
    fields,
    error: chart.error,
  }
}
