/** Reads the values of a Flux HelmRelease, and finds those that are unknown. */

import { decodeBase64 } from '../../base/base64.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { GapInput } from '../../cluster/gap.ts'
import type { ChartFile, ValuesLayer } from '../../helm/model/types.ts'
import type { Chart } from '../../helm/render/chart.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader, readSpec, type StructReader, structAt } from '../../objects/struct-reader.ts'
import { keyName } from '../../yaml/key.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { parseDocument } from '../../yaml/parse/parse-document.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import type { Node } from '../../yaml/tree.ts'
import { readInlineValues } from '../charts/inline-values.ts'
import { resolvePath } from '../files/paths.ts'
import type { Project } from '../project/project.ts'
import { formatValuesSourceTitle, readConfigData } from './flux.ts'

/**
 * Layers the values of a HelmRelease as Flux does. `sources` has the object for each item of "valuesFrom". The items apply in
 * order, and one with "targetPath" (a `set` layer) also wins over the inline values. Unreadable items are listed in `unknownTexts` if a
 * placeholder can stand in for their single value, in `assumed` if they are optional and absent, and otherwise in
 * `unknown`.
 */
export function readReleaseValues(
  object: KubernetesObject,
  sources: readonly (KubernetesObject | undefined)[],
  chart: Chart,
  project: Project,
) {
  const spec = readSpec(object)
  const valuesPath = [...spec.path, 'values']
  const items = spec.structs('valuesFrom').map((item, i) => ({
    title: formatValuesSourceTitle(item, object),
    layer: readValuesLayer(item, sources[i], project),
    placeholder: isAbsent(item, sources[i]) ? undefined : toPlaceholderLayer(item, chart),
    readInput: () => inputOfValuesSource(item, sources[i]),
    isAbsent: isAbsent(item, sources[i]),
  }))
  const layers = items.flatMap(({ layer, placeholder }) => layer ?? placeholder ?? [])
  const unknownItems = items.filter(({ layer }) => !layer)
  const inlineValues = nodeAt(object.root, ['spec', 'values'])
  return {
    valuesPath,
    values: [
      ...layers,
      ...(inlineValues ? [readInlineValues(object, valuesPath, inlineValues, project)] : []),
      ...layers.filter((layer, i) => 'set' in layer && !layers.slice(i + 1).some(later => overrides(later, layer.set))),
    ],
    unknown: [
      ...unknownItems.flatMap(({ title, isAbsent, placeholder }) => (isAbsent || placeholder ? [] : title)),
      ...listUnknownToggles(inlineValues, [], chart).map(path => `the variable for ${path}`),
    ],
    unknownTexts: unknownItems.flatMap(({ title, placeholder }) => (placeholder ? title : [])),
    unknownInputs: unknownItems.map(({ readInput }) => readInput()),
    assumed: items.flatMap(({ title, isAbsent }) => (isAbsent ? `no optional ${title}` : [])),
  }
}

const overrides = (layer: ValuesLayer, setArgument: string): boolean =>
  'root' in layer && nodeAt(layer.root, setArgument.replace(/[=[].*/s, '').split('.')) !== undefined

/**
 * Checks whether a values source is assumed not to exist: an optional ConfigMap that no file defines. A missing Secret
 * stays unknown, because Secrets are often created by hand.
 */
const isAbsent = (item: StructReader, source: KubernetesObject | undefined): boolean =>
  !source && item.bool('optional') === true && item.text('kind') === 'ConfigMap'

/**
 * Sets the "targetPath" of an unknown source to a placeholder, so that only the fields that print this value are
 * unknown. Returns undefined without a targetPath, and for a boolean toggle, which can decide which objects exist.
 */
function toPlaceholderLayer(item: StructReader, chart: Chart): ValuesLayer | undefined {
  const targetPath = item.text('targetPath')
  if (targetPath === '' || isToggle(targetPath.split('.'), chart)) return undefined
  return { set: `${targetPath}=${PLACEHOLDER}`, isString: true }
}

/** A template would take a placeholder for true, so an unknown variable in a toggle makes all values unknown. */
function listUnknownToggles(node: Node | undefined, path: readonly string[], chart: Chart): string[] {
  if (node?.type === 'scalar') return node.text === PLACEHOLDER && isToggle(path, chart) ? [path.join('.')] : []
  if (node?.type !== 'mapping') return []
  return node.entries.flatMap(({ key, value }) => listUnknownToggles(value, [...path, keyName(key) ?? ''], chart))
}

/** Whether the chart's default for a value is a boolean. The values of a subchart are often not in its parent's defaults. */
function isToggle(path: readonly string[], chart: Chart): boolean {
  const defaults = chart.loaded.files.get('values.yaml')
  const defaultValue = defaults && nodeAt(parseDefaults(defaults), path)
  if (!defaultValue) return ['enabled', 'create'].includes(path.at(-1) ?? '')
  return defaultValue.type === 'scalar' && typeof defaultValue.value === 'boolean'
}

const parseDefaults = memoizeByObject((file: ChartFile) => parseDocument(file.text()).root)

/**
 * Reads the values of one item of "valuesFrom". Returns undefined if the values are missing or encrypted.
 */
function readValuesLayer(
  item: StructReader,
  source: KubernetesObject | undefined,
  project: Project,
): ValuesLayer | undefined {
  const key = item.text('valuesKey') || 'values.yaml'
  const targetPath = item.text('targetPath')
  const text = source && readValuesText(source, key)
  if (!source || text === undefined || hasPlaceholder(text)) return undefined
  const [, , quoted] = /^(["'])(.*)\1$/s.exec(text) ?? []
  if (targetPath !== '') return { set: `${targetPath}=${quoted ?? text}`, isString: quoted !== undefined }
  const { root, problems } = parseDocument(text)
  if (problems.length > 0) return undefined
  const field = nodeAt(source.root, ['stringData', key]) ? 'stringData' : 'data'
  return root ? readInlineValues(source, [...source.path, field, key], root, project) : { set: '' }
}

/** Reads one entry of a ConfigMap or Secret. An encrypted entry is a placeholder. */
function readValuesText(source: KubernetesObject, key: string): string | undefined {
  if (source.kind !== 'Secret') return source.memo(readConfigData).get(key)
  const fields = createReader(source.root, [])
  const encoded = fields.textMap('data').get(key)
  const text = fields.textMap('stringData').get(key) ?? (encoded && decodeBase64(encoded))
  return text?.includes('ENC[') ? PLACEHOLDER : text
}

/**
 * Returns the input that a diff compares for one item of "valuesFrom". Encrypted values are compared as opaque text.
 */
export function inputOfValuesSource(item: StructReader, source: KubernetesObject | undefined): GapInput {
  const key = item.text('valuesKey') || 'values.yaml'
  const targetPath = item.text('targetPath')
  const yaml = source && readValuesText(source, key)
  const path = source && resolvePath(source.uri)
  if (yaml !== undefined && !hasPlaceholder(yaml)) return { name: targetPath, yaml, path }
  const stored = ['data', 'stringData'].map(field => source && structAt(createReader(source.root, []), field).text(key))
  return {
    name: `${item.text('kind')} ${source ? '' : item.text('name')}`.trim(),
    title: `the values in ${item.text('kind')} ${item.text('name')}`,
    text: [key, targetPath, ...stored].join(),
    path,
  }
}
