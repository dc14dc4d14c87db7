/** Reads the values of a release, in helmfile's order: valuesTemplate, values, secrets, set and setString. */

import { RenderError } from '../../helm/model/failure.ts'
import { readHelmValues } from '../../helm/model/read-values.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { type Dict, type Item, isDict } from '../../helm/model/value.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { SOPS_FIELD } from '../../yaml/sops.ts'
import { attempt } from '../attempt.ts'
import { exploreOutcomes, formatKeys, listDifferences, listOpenMaps } from '../outcomes.ts'
import type { ValuesSource } from '../values-sources.ts'
import { isAbort } from './functions.ts'
import { listSetKeys } from './passed-values.ts'
import { renderFile, type Scope } from './render.ts'
import { applyDefaults, dropDefaults, hasSecretReference, isWhollyUnknown } from './unknown-values.ts'
import { findValuesFiles, isTemplateFile } from './values-files.ts'
import { asDict, itemsAt, readChartValuesFile, textAt, textOf, toLayer } from './yaml-values.ts'

const failed = (file: ChartFile): ValuesSource => ({
  unknown: { title: `${file.path}, which cannot be evaluated`, text: file.text() },
})

function readInline(values: Dict, title: string, text: string, differences: (readonly string[])[] = []): ValuesSource {
  const paths = [...differences, ...listOpenMaps(values)]
  return {
    layer: toLayer(values),
    values,
    ...(paths.length > 0 && { unknown: { title, text, keys: formatKeys(paths) } }),
  }
}

function readTemplate(scope: Scope, file: ChartFile, data: Dict): ValuesSource {
  const { outcomes, isComplete } = exploreOutcomes(decide =>
    attempt(() => {
      const rendered = renderFile({ ...scope, decide }, file, data)
      return readHelmValues(rendered.text, rendered)
    }),
  )
  const [first, ...others] = outcomes.filter(isDict)
  if (!first) return failed(file)
  const isKnown = isComplete && outcomes.every(outcome => isDict(outcome) || isAbort(outcome))
  const differences = isKnown ? others.flatMap(outcome => listDifferences(first, outcome)) : [[]]
  return readInline(first, `an unknown value in ${file.path}`, file.text(), differences)
}

function readFile(scope: Scope, file: ChartFile, data: Dict, isSecret: boolean): ValuesSource {
  if (isTemplateFile(file)) return readTemplate(scope, file, data)
  const values = attempt(() => readChartValuesFile(file))
  if (values instanceof RenderError || hasSecretReference(file.text())) scope.inputs.add(file)
  if (values instanceof RenderError) return failed(file)
  const isEditable = !isSecret && !values.has(SOPS_FIELD) && /\.ya?ml$/.test(file.path)
  const layer = hasSecretReference(file.text()) ? toLayer(values) : { file }
  return { layer, values, ...(isEditable && { editableFile: file.path }) }
}

/** helmfile does not escape backslashes, so that a name can have "\.". */
const escapeArgument = (text: string, readText = dropDefaults): string => readText(text).replace(/[{},]/g, '\\$&')

function readSet(scope: Scope, item: Item, isString: boolean): ValuesSource {
  const entry = asDict(item.value)
  const [name, value, path] = [textAt(entry, 'name'), textAt(entry, 'value'), textAt(entry, 'file')]
  if (name === '' || hasPlaceholder(name)) return { unknown: { title: 'an unknown item of "set"', text: name + value } }
  const assign = (text: string) => ({ set: `${escapeArgument(name)}=${text}`, isString })
  const [plain, withDefaults] = [escapeArgument(value), escapeArgument(value, applyDefaults)]
  if (value !== '')
    return { layer: { ...assign(plain), withDefaults: withDefaults === plain ? undefined : assign(withDefaults) } }
  if (path !== '') {
    // It wins over each value for its key, even a later one.
    const file = scope.lookup.fileAt(scope.lookup.join(scope.folder, path))
    if (file) scope.inputs.add(file)
    return { unknown: { title: 'a file of "set"', text: file?.text() ?? path, keys: listSetKeys(`${name}=`) } }
  }
  if (isWhollyUnknown(entry.get('values')?.value)) return { layer: assign(PLACEHOLDER) }
  const list = itemsAt(entry, 'values').map(element => escapeArgument(textOf(element)))
  return list.length > 0 ? { layer: assign(`{${list.join(',')}}`) } : {}
}

export function readHelmfileValues(scope: Scope, release: Dict, data: Dict, skipsMissing: boolean): ValuesSource[] {
  const readItems = (key: string) =>
    itemsAt(release, key).flatMap((item): ValuesSource | ValuesSource[] => {
      if (item.value === null) return []
      if (isDict(item.value)) return readInline(item.value, 'an unknown key in inline values', '')
      const files = findValuesFiles(scope, textOf(item), skipsMissing)
      return Array.isArray(files)
        ? files.map(file => readFile(scope, file, data, key === 'secrets'))
        : { unknown: files }
    })
  const readSets = (key: string) => itemsAt(release, key).map(item => readSet(scope, item, key === 'setString'))
  return [
    ...['valuesTemplate', 'values', 'secrets'].flatMap(readItems),
    ...['setTemplate', 'set', 'setString'].flatMap(readSets),
  ]
}
