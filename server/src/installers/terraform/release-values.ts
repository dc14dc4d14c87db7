/** Reads the values of a helm_release in the provider's order (getValues in helm/resource_helm_release.go). */

import { RenderError, spendCharacters } from '../../helm/model/failure.ts'
import { readHelmValues } from '../../helm/model/read-values.ts'
import { NOWHERE, sourceOfChartFile } from '../../helm/model/trace.ts'
import type { Origin, ValuesLayer } from '../../helm/model/types.ts'
import { isDict, isList, type Value } from '../../helm/model/value.ts'
import { parseStream } from '../../yaml/parse/stream.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { SOPS_FIELD } from '../../yaml/sops.ts'
import type { Node } from '../../yaml/tree.ts'
import { attempt } from '../attempt.ts'
import { formatKeys, listOpenMaps, printValuesAt } from '../outcomes.ts'
import type { Unknown } from '../plan.ts'
import { describeBrokenFile } from '../unknowns.ts'
import type { ValuesSource } from '../values-sources.ts'
import { listNestedBlocks, readAttribute, readAttributes, typeOfBlock } from './blocks.ts'
import { addTags, dropTags, listUnknownSections, readTags } from './hcl/parts.ts'
import {
  deriveUnknown,
  findUnknown,
  fingerprintOf,
  type HclValue,
  isCollectionValue,
  isHclMap,
  isUnknown,
  listParts,
  toHclList,
  toText,
  type UnknownValue,
} from './hcl/values.ts'
import type { ResourceInstance } from './resources.ts'

/** The values of any field but the first two are unknown. */
export const SET_FIELDS = ['set', 'set_list', 'set_string', 'set_sensitive', 'set_wo']

/** The values of a release as they are written. Each item of `sets` is a map, or unknown. */
interface WrittenValues {
  texts: readonly HclValue[]
  sets: readonly HclValue[]
}

const listItems = (list: HclValue): readonly HclValue[] =>
  (isCollectionValue(list) && !isHclMap(list) ? toHclList(list) : [list]).filter(item => item !== null)

/** Version 2 of the provider has blocks, and version 3 has lists. */
export function evaluateValues({ block, scope }: ResourceInstance): WrittenValues {
  const sets = SET_FIELDS.flatMap(field => {
    const hide = (item: HclValue) => (field === 'set' || field === 'set_list' ? item : hideValue(item))
    const ofBlocks = listNestedBlocks(block, field, scope).map(nested => {
      const fields = readAttributes(nested.block, nested.scope)
      const item = hide(nested.repeatedBy ? new Map(fields).set('repeatedBy', nested.repeatedBy) : fields)
      if (isHclMap(item)) scope.place(item, nested.block)
      return item
    })
    return [...ofBlocks, ...listItems(readAttribute(block, field, scope)).map(hide)]
  })
  return { texts: listItems(readAttribute(block, 'values', scope)), sets }
}

const hideValue = (item: HclValue): HclValue =>
  isHclMap(item) ? new Map(item).set('value', deriveUnknown('a sensitive value', [item.get('value') ?? null])) : item

export function toUnknownSource(value: HclValue, origin: Origin, keys?: readonly string[]): Unknown {
  const unknown = findUnknown(value)
  const common = { text: fingerprintOf(value), keys }
  if (!unknown) return { ...common, title: 'a value of the release', origin, why: 'not-evaluated' }
  return { ...common, title: unknown.title, ...unknown.cause, origin: unknown.cause?.origin ?? origin }
}

/** Lists the placeholders in a value. Each is compared by its source and its path, and not by the known text around it. */
export function listUses(
  value: HclValue,
  path: readonly string[],
  origin: Origin,
  keys: readonly string[] | undefined,
): Unknown[] {
  const parts = listParts(value).flatMap(listUnknownSections)
  return parts.map((part, at) => toUnknownSource([part, path, at], origin, keys))
}

/** Parses a text of YAML with a tag on each placeholder, to find the keys that each source reaches. */
function listUsesInYaml(value: HclValue, origin: Origin): Unknown[] {
  if (!isUnknown(value)) return []
  const sources: UnknownValue[] = []
  const tagged = attempt(() => readHelmValues(toText(addTags(value, 'values', sources)), NOWHERE))
  const placed = new Set<UnknownValue>()
  const visit = (item: Value, path: readonly (string | number)[]): Unknown[] => {
    const steps = path.map(step => dropTags(String(step)))
    const keys = formatKeys([path.map(step => (typeof step === 'string' ? step : '.'))])
    const parts = readTags(`${path.at(-1)}${typeof item === 'string' ? item : ''}`, sources, value)
    for (const part of parts) placed.add(part)
    const children = isDict(item) || isList(item) ? [...item.entries()] : []
    return [
      ...parts.map((part, at) => toUnknownSource([part, steps, at], origin, keys)),
      ...children.flatMap(([key, child]) => visit(child.value, [...path, key])),
    ]
  }
  if (tagged instanceof RenderError) return [toUnknownSource(value, origin)]
  const uses = visit(tagged, [])
  // Even in a comment, a value with a line break can set any key.
  return [...uses, ...sources.filter(source => !placed.has(source)).map(source => toUnknownSource(source, origin))]
}

/** The first of these arguments or blocks, or else the resource. */
export function locateArgument({ block, scope, origin }: ResourceInstance, ...names: string[]): Origin {
  const span = names.map(name => block.attributes.get(name) ?? block.blocks.find(each => typeOfBlock(each) === name))
  const [first] = span.filter(each => each !== undefined)
  return first ? scope.locate(first) : origin
}

const toLayer = (root: Node, origin: Origin): ValuesLayer => ({ root, originOf: () => origin })

function readText(value: HclValue, resource: ResourceInstance): ValuesSource[] {
  const origin = locateArgument(resource, 'values')
  const text = isCollectionValue(value) ? PLACEHOLDER : toText(value)
  spendCharacters(4 * text.length)
  const file = resource.run.filesByText.get(text)
  const values = attempt(() => readHelmValues(text, file ? sourceOfChartFile(file) : NOWHERE))
  if (values instanceof RenderError)
    return [{ unknown: file ? describeBrokenFile(file, values) : toUnknownSource(value, origin) }]
  const roots = parseStream(text).documents.map(({ document }) => document.root)
  // The provider ignores all documents but the first, and Helm does not.
  const keys = formatKeys([...values.keys()].map(key => [key]))
  if (roots.slice(1).some(Boolean))
    return [
      {
        unknown: {
          ...toUnknownSource(value, origin, keys),
          title: 'a text with several documents',
          why: 'not-evaluated',
        },
      },
    ]
  if (file && /\.ya?ml$/.test(file.path))
    return [{ layer: { file }, values, ...(!values.has(SOPS_FIELD) && { editableFile: file.path }) }]
  const layers = roots.flatMap(root => (root?.type === 'mapping' ? { layer: toLayer(root, origin) } : []))
  const openMaps = listOpenMaps(values)
  const placeholders = listUsesInYaml(value, origin)
  if (openMaps.length === 0) return [...layers, { values, placeholders }]
  const unknown = {
    ...toUnknownSource(value, origin, formatKeys(openMaps)),
    text: printValuesAt(values, openMaps) + placeholders.map(use => use.text).join(),
  }
  return [...layers, { values, placeholders, unknown }]
}

/** The provider passes "NAME=VALUE" to Helm's parser of --set, without escaping. The type "literal" has rules of its own. */
function readSet(item: HclValue, resource: ResourceInstance): ValuesSource {
  const origin = (isHclMap(item) && resource.run.origins.get(item)) || locateArgument(resource, ...SET_FIELDS)
  const name = isHclMap(item) ? (item.get('name') ?? undefined) : undefined
  if (!isHclMap(item) || name === undefined || isCollectionValue(name))
    return { unknown: toUnknownSource(item, origin) }
  const [value, type] = [item.get('value') ?? '', item.get('type') ?? '']
  const key = toText(name)
  const text = attempt(() => (isCollectionValue(value) ? `{${toHclList(value).map(toText)}}` : toText(value)))
  const isParsedByHelm = type === '' || type === 'auto' || type === 'string'
  const keys = formatKeys([key.replace(/\[.*/s, '').replace(/\\.*/s, PLACEHOLDER).split('.')])
  if (hasPlaceholder(key) || item.has('repeatedBy') || !isParsedByHelm || text instanceof RenderError) {
    const unknown = toUnknownSource(item, origin, keys)
    return { unknown: type === 'literal' ? { ...unknown, title: 'the type "literal"', why: 'not-evaluated' } : unknown }
  }
  // After a comma, Helm reads a further key.
  const placeholders = listUses(value, [key, type], origin, /,.*=/s.test(text) ? undefined : keys)
  return { layer: { set: `${key}=${text}`, isString: type === 'string' }, placeholders }
}

export const toValuesSources = ({ texts, sets }: WrittenValues, resource: ResourceInstance): ValuesSource[] => [
  ...texts.flatMap(text => readText(text, resource)),
  ...sets.map(item => readSet(item, resource)),
]
