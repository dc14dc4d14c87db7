/** Reads the values of a helm_release in the provider's order (getValues in helm/resource_helm_release.go). */

import { RenderError, spendCharacters } from '../../helm/model/failure.ts'
import { readHelmValues } from '../../helm/model/read-values.ts'
import { NOWHERE } from '../../helm/model/trace.ts'
import type { Origin, ValuesLayer } from '../../helm/model/types.ts'
import { parseStream } from '../../yaml/parse/stream.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { SOPS_FIELD } from '../../yaml/sops.ts'
import type { Node } from '../../yaml/tree.ts'
import { attempt } from '../attempt.ts'
import { formatKeys, listOpenMaps } from '../outcomes.ts'
import type { Unknown } from '../plan.ts'
import type { ValuesSource } from '../values-sources.ts'
import { listNestedBlocks, readAttribute, readAttributes } from './blocks.ts'
import {
  deriveUnknown,
  findUnknown,
  fingerprintOf,
  type HclValue,
  isCollectionValue,
  isHclMap,
  toHclList,
  toText,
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
    const ofBlocks = listNestedBlocks(block, field, scope).map(nested => {
      const fields = readAttributes(nested.block, nested.scope)
      return nested.repeatedBy ? new Map(fields).set('repeatedBy', nested.repeatedBy) : fields
    })
    const items = [...ofBlocks, ...listItems(readAttribute(block, field, scope))]
    return field === 'set' || field === 'set_list' ? items : items.map(hideValue)
  })
  return { texts: listItems(readAttribute(block, 'values', scope)), sets }
}

const hideValue = (item: HclValue): HclValue =>
  isHclMap(item) ? new Map(item).set('value', deriveUnknown('a sensitive value', [item.get('value') ?? null])) : item

export const toUnknownSource = (value: HclValue, keys?: readonly string[], title?: string): Unknown => ({
  title: title ?? findUnknown(value)?.title ?? 'values that cannot be read',
  text: fingerprintOf(value),
  keys,
})

const toLayer = (root: Node, origin: Origin): ValuesLayer => ({ root, originOf: () => origin })

function readText(value: HclValue, { run, block, origin }: ResourceInstance): ValuesSource[] {
  const text = isCollectionValue(value) ? PLACEHOLDER : toText(value)
  spendCharacters(4 * text.length)
  const values = attempt(() => readHelmValues(text, NOWHERE))
  if (values instanceof RenderError) return [{ unknown: toUnknownSource(value) }]
  const roots = parseStream(text).documents.map(({ document }) => document.root)
  // The provider ignores all documents but the first, and Helm does not.
  const keys = formatKeys([...values.keys()].map(key => [key]))
  if (roots.slice(1).some(Boolean)) return [{ unknown: toUnknownSource(value, keys, 'a text with several documents') }]
  const file = run.filesByText.get(text)
  if (file && /\.ya?ml$/.test(file.path))
    return [{ layer: { file }, values, ...(!values.has(SOPS_FIELD) && { editableFile: file.path }) }]
  const { start, end } = block.attributes.get('values') ?? block
  const place = { ...origin, start, end }
  const layers = roots.flatMap(root => (root?.type === 'mapping' ? { layer: toLayer(root, place) } : []))
  const openMaps = listOpenMaps(values)
  return [...layers, { values, ...(openMaps.length > 0 && { unknown: toUnknownSource(value, formatKeys(openMaps)) }) }]
}

/** The provider passes "NAME=VALUE" to Helm's parser of --set, without escaping. The type "literal" has rules of its own. */
function readSet(item: HclValue): ValuesSource {
  const name = isHclMap(item) ? (item.get('name') ?? undefined) : undefined
  if (!isHclMap(item) || name === undefined || isCollectionValue(name)) return { unknown: toUnknownSource(item) }
  const [value, type] = [item.get('value') ?? '', item.get('type') ?? '']
  const key = toText(name)
  const text = attempt(() => (isCollectionValue(value) ? `{${toHclList(value).map(toText)}}` : toText(value)))
  const isParsedByHelm = type === '' || type === 'auto' || type === 'string'
  if (hasPlaceholder(key) || item.has('repeatedBy') || !isParsedByHelm || text instanceof RenderError) {
    const path = key.replace(/\[.*/s, '').replace(/\\.*/s, PLACEHOLDER).split('.')
    return { unknown: toUnknownSource(item, formatKeys([path]), type === 'literal' ? 'the type "literal"' : undefined) }
  }
  return { layer: { set: `${key}=${text}`, isString: type === 'string' } }
}

export const toValuesSources = ({ texts, sets }: WrittenValues, resource: ResourceInstance): ValuesSource[] => [
  ...texts.flatMap(text => readText(text, resource)),
  ...sets.map(readSet),
]
