/** Reads the values of a release, in helmfile's order: valuesTemplate, values, secrets, set and setString. */

import { RenderError } from '../../helm/model/failure.ts'
import { readHelmValues } from '../../helm/model/read-values.ts'
import type { ChartFile, Origin } from '../../helm/model/types.ts'
import { type Dict, type Item, isDict, isList } from '../../helm/model/value.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { SOPS_FIELD } from '../../yaml/sops.ts'
import { attempt } from '../attempt.ts'
import {
  describeConditions,
  exploreOutcomes,
  formatKeys,
  listDifferences,
  listOpenMaps,
  printValuesAt,
} from '../outcomes.ts'
import type { Unknown } from '../plan.ts'
import { describeBrokenFile } from '../unknowns.ts'
import type { ValuesSource } from '../values-sources.ts'
import { isAbort } from './functions.ts'
import { listSetKeys } from './passed-values.ts'
import { addInput, renderFile, type Scope } from './render.ts'
import {
  applyDefaults,
  dropDefaults,
  hasSecretReference,
  isWhollyUnknown,
  listUnknownSources,
  listVariables,
} from './unknown-values.ts'
import { describePath, findValuesFiles, isTemplateFile } from './values-files.ts'
import { asDict, itemsAt, locateItem, readChartValuesFile, textAt, textOf, toLayer } from './yaml-values.ts'

/** Lists the unknown parts of the strings in a value. */
function listUses(item: Item, path: readonly (string | number)[]): Unknown[] {
  const { value } = item
  if (isDict(value) || isList(value))
    return [...value.entries()].flatMap(([key, child]) => listUses(child, [...path, key]))
  return (typeof value === 'string' ? listUnknownSources(value) : []).map((source, at) => ({
    title: listVariables(source)[0] ?? 'the result of a template function',
    origin: locateItem(item),
    text: JSON.stringify([path, at, source]),
    keys: formatKeys([path.map(step => (typeof step === 'string' ? step : '.'))]),
  }))
}

function readInline(values: Dict, origin: Origin | undefined): ValuesSource {
  const paths = listOpenMaps(values)
  const unknown = { title: 'a computed key', origin, text: printValuesAt(values, paths), keys: formatKeys(paths) }
  return {
    layer: toLayer(values),
    values,
    placeholders: listUses({ value: values }, []),
    ...(paths.length > 0 && { unknown }),
  }
}

function readTemplate(scope: Scope, file: ChartFile, data: Dict): ValuesSource[] {
  const explored = exploreOutcomes(decide =>
    attempt(() => {
      const rendered = renderFile({ ...scope, decide }, file, data)
      return readHelmValues(rendered.text, rendered)
    }),
  )
  const { outcomes, isComplete } = explored
  const errors = outcomes.filter(outcome => outcome instanceof RenderError)
  const [first, ...others] = outcomes.filter(isDict)
  const failures = (first ? errors.filter(error => !isAbort(error)) : errors).slice(0, 1)
  const broken = failures.map(error => ({ unknown: describeBrokenFile(file, error) }))
  if (!first) return broken
  const paths = isComplete ? others.flatMap(outcome => listDifferences(first, outcome)) : [[]]
  const results = outcomes.map(outcome => (isDict(outcome) ? printValuesAt(outcome, paths) : undefined))
  const condition = describeConditions(explored, results)
  const unknown = { ...condition, text: condition.text + (isComplete ? '' : file.text()), keys: formatKeys(paths) }
  return [readInline(first, { file, start: 0, end: 0 }), ...(paths.length > 0 ? [{ unknown }] : []), ...broken]
}

function readFile(scope: Scope, file: ChartFile, data: Dict, isSecret: boolean): ValuesSource | ValuesSource[] {
  if (isTemplateFile(file)) return readTemplate(scope, file, data)
  const values = attempt(() => readChartValuesFile(file))
  if (values instanceof RenderError || hasSecretReference(file.text())) addInput(scope, file)
  if (values instanceof RenderError) return { unknown: describeBrokenFile(file, values) }
  const isEditable = !isSecret && !values.has(SOPS_FIELD) && /\.ya?ml$/.test(file.path)
  const layer = hasSecretReference(file.text()) ? toLayer(values) : { file }
  return { layer, values, ...(isEditable && { editableFile: file.path }) }
}

/** helmfile does not escape backslashes, so that a name can have "\.". */
const escapeArgument = (text: string, readText = dropDefaults): string => readText(text).replace(/[{},]/g, '\\$&')

function readSet(scope: Scope, item: Item, isString: boolean): ValuesSource {
  const entry = asDict(item.value)
  const [name, value, path] = [textAt(entry, 'name'), textAt(entry, 'value'), textAt(entry, 'file')]
  const origin = locateItem(item)
  if (name === '' || hasPlaceholder(name))
    return { unknown: { title: 'a computed name in "set"', origin, text: name + value } }
  const assign = (text: string) => ({ set: `${escapeArgument(name)}=${text}`, isString })
  const [plain, withDefaults] = [escapeArgument(value), escapeArgument(value, applyDefaults)]
  if (value !== '')
    return { layer: { ...assign(plain), withDefaults: withDefaults === plain ? undefined : assign(withDefaults) } }
  if (path !== '') {
    // It wins over each value for its key, even a later one.
    const file = scope.lookup.fileAt(scope.lookup.join(scope.folder, path))
    if (file) addInput(scope, file)
    return {
      unknown: {
        title: describePath(path),
        origin,
        why: file ? 'not-evaluated' : 'missing',
        text: file?.text() ?? path,
        keys: listSetKeys(`${name}=`),
      },
    }
  }
  if (isWhollyUnknown(entry.get('values')?.value)) return { layer: assign(PLACEHOLDER) }
  const list = itemsAt(entry, 'values').map(element => escapeArgument(textOf(element)))
  return list.length > 0 ? { layer: assign(`{${list.join(',')}}`) } : {}
}

function listSetUses({ value }: Item): Unknown[] {
  const entry = asDict(value)
  const name = textAt(entry, 'name')
  const uses = [...itemsAt(entry, 'value'), ...itemsAt(entry, 'values')].flatMap((item, at) =>
    listUses(item, [name, at]),
  )
  return uses.map(use => ({ ...use, keys: listSetKeys(`${dropDefaults(name)}=`) }))
}

export function readHelmfileValues(scope: Scope, release: Dict, data: Dict, skipsMissing: boolean): ValuesSource[] {
  const readItems = (key: string) =>
    itemsAt(release, key).flatMap((item): ValuesSource | ValuesSource[] => {
      if (item.value === null) return []
      if (isDict(item.value)) return readInline(item.value, locateItem(item))
      const files = findValuesFiles(scope, item, skipsMissing)
      return Array.isArray(files)
        ? files.flatMap(file => readFile(scope, file, data, key === 'secrets'))
        : { unknown: files }
    })
  const readSets = (key: string) =>
    itemsAt(release, key).map(item => ({
      ...readSet(scope, item, key === 'setString'),
      placeholders: listSetUses(item),
    }))
  return [
    ...['valuesTemplate', 'values', 'secrets'].flatMap(readItems),
    ...['setTemplate', 'set', 'setString'].flatMap(readSets),
  ]
}
