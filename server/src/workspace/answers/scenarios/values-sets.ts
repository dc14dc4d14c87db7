/** Renders a chart with several of its values files, such as one that enables a policy and one that has its rules. */

import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import { memoizeByObject } from '../../../base/memoize.ts'
import type { Task } from '../../../base/task.ts'
import { shortenList } from '../../../base/wording.ts'
import { deref, type Field, fieldsOf } from '../../../yaml/fields.ts'
import { parseStream } from '../../../yaml/parse/stream.ts'
import { flattenTree } from '../../../yaml/same-content.ts'
import { relativePath } from '../../files/paths.ts'
import type { SourceFile } from '../../files/source-file.ts'
import type { QueryContext } from '../context.ts'
import type { Row } from '../rows.ts'
import type { Trial } from './trials.ts'
import { listVariantsOfRows, listWithValues, nameValuesFile, type ValuesSet, type Variant } from './values-files.ts'

export function* guessValuesSets<T>(context: QueryContext<T>, rows: readonly Row<T>[]): Task<Trial[]> {
  const byRelease = Map.groupBy(yield* listVariantsOfRows(context.snapshot, rows), ({ target }) => target)
  return [...byRelease.values()]
    .flatMap(variants => [...Map.groupBy(variants, ({ chart }) => chart).values()])
    .flatMap(variants => [...listValuesSets(variants), ...listOverCommonFiles(variants)])
    .map(set => () => {
      const names = set.map(variant => nameValuesFile(variant, context.snapshot))
      return listWithValues(context, rows, [set], shortenList(names, { most: DISPLAY_LIMITS.names }).join(' + '))
    })
}

/** Each file that is in no set yet starts one, and takes along the files that complement it. */
function listValuesSets(variants: readonly Variant[]): ValuesSet[] {
  const remaining = new Set(variants.length > 1 ? variants : [])
  const sets: ValuesSet[] = []
  for (const first of remaining) {
    const settings = new Map(readSettings(first.file))
    const set: ValuesSet = [first, ...variants.filter(({ file }) => tryToAdd(settings, readSettings(file)))]
    for (const variant of set) remaining.delete(variant)
    if (set.length > 1) sets.push(set)
  }
  return sets
}

const COMMON_FILE = /(?<![a-z])(?:common|base|shared|global|defaults?)(?![a-z])/i

/** A file that is called common is there to be overridden. */
function listOverCommonFiles(variants: readonly Variant[]): ValuesSet[] {
  const isCommon = ({ chart, file }: Variant) => COMMON_FILE.test(relativePath(chart.folder, file.path))
  const [first, ...others] = variants.filter(isCommon)
  return first ? variants.filter(variant => !isCommon(variant)).map(variant => [first, ...others, variant]) : []
}

/** A serialized value, and its path. */
type Setting = [path: string, value: string]

/** A file has to add a value. Two files that disagree about one are usually for two environments. */
function tryToAdd(settings: Map<string, string>, added: readonly Setting[]): boolean {
  const fits =
    added.every(([path, value]) => (settings.get(path) ?? value) === value) &&
    added.some(([path]) => !settings.has(path))
  if (fits) for (const [path, value] of added) settings.set(path, value)
  return fits
}

const readSettings = memoizeByObject((file: SourceFile): Setting[] =>
  parseStream(file.text()).documents.flatMap(({ document }) => {
    const root = deref(document.root)
    return root?.type === 'mapping' ? fieldsOf(root).all.flatMap(field => listLeaves(field)) : []
  }),
)

/** Helm merges mappings, and replaces everything else. Aliases and "<<" are not followed, because they can repeat a mapping without end. */
function listLeaves({ key, value, merged }: Field, parentPath = ''): Setting[] {
  const path = `${parentPath}\0${key}`
  if (value.type !== 'mapping' || merged) return [[path, flattenTree(value).join('\0')]]
  return fieldsOf(value).all.flatMap(field => listLeaves(field, path))
}
