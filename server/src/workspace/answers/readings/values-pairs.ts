/** Renders a chart with two of its values files, such as one that enables a policy and one that has its rules. */

import { groupBy } from '../../../base/group-by.ts'
import { memoizeByObject } from '../../../base/memoize.ts'
import type { Task } from '../../../base/task.ts'
import { deref, type Field, fieldsOf } from '../../../yaml/fields.ts'
import { parseStream } from '../../../yaml/parse/stream.ts'
import { flattenTree } from '../../../yaml/same-content.ts'
import { listKeysOfTemplates } from '../../charts/values-files.ts'
import type { SourceFile } from '../../files/source-file.ts'
import { listPolicyKinds } from '../../target-selection/contents.ts'
import type { QueryContext } from '../context.ts'
import type { Row } from '../rows.ts'
import type { Guess } from './reading.ts'
import { listVariantsOfRows, nameValuesFile, readWithVariants, type Variant } from './values-files.ts'

export function* guessValuesPairs<T>(context: QueryContext<T>, rows: readonly Row<T>[]): Task<Guess[]> {
  const { snapshot, query } = context
  const byRelease = groupBy(yield* listVariantsOfRows(context, rows), ({ release }) => release)
  return [...byRelease.values()]
    .flatMap(variants => [...groupBy(variants, ({ chart }) => chart)])
    .filter(([, variants]) => variants.length > 1)
    .flatMap(([chart, variants]) => listPairs(variants, listKeysOfTemplates(chart, listPolicyKinds(query.analyzer.id))))
    .map(([first, second]) => () => {
      const name = [first, second].map(variant => nameValuesFile(variant, snapshot)).join(' + ')
      return readWithVariants(context, rows, [{ ...first, deploy: () => first.deploy([second.file]) }], name)
    })
}

/** The serialized values of a file, by their paths. */
type Settings = ReadonlyMap<string, string>

/** Lists the pairs of files that both set values below these top-level keys, and complement each other. */
function listPairs(variants: readonly Variant[], keys: readonly string[]): [Variant, Variant][] {
  const candidates = variants
    .map(variant => ({ variant, settings: readSettings(variant.file, keys) }))
    .filter(({ settings }) => settings.size > 0)
  return candidates.flatMap((first, i) =>
    candidates
      .slice(i + 1)
      .filter(second => addsTo(first.settings, second.settings) && addsTo(second.settings, first.settings))
      .map((second): [Variant, Variant] => [first.variant, second.variant]),
  )
}

/** Two files that disagree about a value are usually for two environments. */
const addsTo = (added: Settings, base: Settings): boolean =>
  [...added].some(([path]) => !base.has(path)) &&
  [...added].every(([path, value]) => (base.get(path) ?? value) === value)

const readSettings = (file: SourceFile, keys: readonly string[]): Settings =>
  new Map(
    listTopFields(file)
      .filter(({ key }) => keys.includes(key))
      .flatMap(field => listLeaves(field)),
  )

const listTopFields = memoizeByObject((file: SourceFile) =>
  parseStream(file.text()).documents.flatMap(({ document }) => {
    const root = deref(document.root)
    return root?.type === 'mapping' ? fieldsOf(root).all : []
  }),
)

/** Helm merges mappings, and replaces everything else. Aliases and "<<" are not followed, because they can repeat a mapping without end. */
function listLeaves({ key, value, merged }: Field, parentPath = ''): [path: string, value: string][] {
  const path = `${parentPath}\0${key}`
  if (value.type !== 'mapping' || merged) return [[path, flattenTree(value).join('\0')]]
  return fieldsOf(value).all.flatMap(field => listLeaves(field, path))
}
