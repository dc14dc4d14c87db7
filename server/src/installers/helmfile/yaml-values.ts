/** Converts between YAML and the values of templates. Each item keeps the place where it is written. */

import { memoizeByObject } from '../../base/memoize.ts'
import {
  attemptWithBudget,
  createBudgetForText,
  failRendering,
  RenderError,
  spendSteps,
} from '../../helm/model/failure.ts'
import { formatGoValue, toJson } from '../../helm/model/format.ts'
import { mergeValueLayers, readHelmValues } from '../../helm/model/read-values.ts'
import { type Source, sourceOfChartFile } from '../../helm/model/trace.ts'
import type { ChartFile, Origin, ValuesLayer } from '../../helm/model/types.ts'
import { type Dict, type Item, isDict, isList, type Value } from '../../helm/model/value.ts'
import { deref } from '../../yaml/fields.ts'
import { cutDocuments } from '../../yaml/parse/cut.ts'
import { parseDocument } from '../../yaml/parse/parse-document.ts'
import type { Path } from '../../yaml/path.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { isMergeKey } from '../../yaml/resolve.ts'
import type { Node, ScalarNode, Span } from '../../yaml/tree.ts'
import { applyDefaults, dropDefaults, maskSecretReference } from './unknown-values.ts'

/** `text` is a scalar as it is written. A field of type string gets "1.10", not 1.1. */
type WrittenItem = Item & { text?: string }

/** helmfile's parser keeps integers apart from floats, and reads "yes" and "on" as strings, unlike Helm's. */
function readScalar({ value, text }: ScalarNode): Value {
  if (typeof value === 'boolean') return /^(?:true|false)$/i.test(text) ? value : text
  if (typeof value === 'number') return Number.isInteger(value) && !text.includes('.') ? BigInt(value) : value
  return typeof value === 'string' ? maskSecretReference(value) : value
}

function readNode(written: Node, source: Source, offset: number, key?: Node): WrittenItem {
  spendSteps(1)
  const shift = ({ start, end }: Span): Span => ({ start: start + offset, end: end + offset })
  const place = { source, key: key && shift(key), value: shift(written) }
  const node = deref(written)
  if (!node) throw new RenderError('an alias has no anchor', 'failure', source.locate(place.value))
  if (node.type === 'scalar') return { value: readScalar(node), text: node.text, place }
  if (node.type === 'sequence') return { value: node.items.map(({ value }) => readNode(value, source, offset)), place }
  const merged: [string, Item][] = []
  const explicit: [string, Item][] = []
  for (const entry of node.entries) {
    const keyNode = deref(entry.key)
    // An unquoted "{{ … }}" is a map with a map as its key.
    if (keyNode?.type !== 'scalar')
      throw new RenderError('a key is not a scalar', 'failure', source.locate(place.value))
    const item = readNode(entry.value, source, offset, entry.key)
    if (isMergeKey(keyNode)) merged.push(...listMergedEntries(item))
    else explicit.push([keyNode.text, item])
  }
  // Unlike in Helm's parser, a key also wins over a "<<" that follows it.
  return { value: new Map([...merged, ...explicit]), place }
}

/** The entries that "<<" adds, in ascending precedence. */
const listMergedEntries = (item: Item): [string, Item][] =>
  (isList(item.value) ? item.value.toReversed() : [item]).flatMap(({ value }) =>
    isDict(value) ? [...value] : failRendering('"<<" needs a map'),
  )

/** An unknown value in the line may be what makes it valid. */
function toYamlError(message: string | undefined, text: string, at: number, origin: Origin | undefined): RenderError {
  const [line = ''] = text.slice(text.lastIndexOf('\n', at - 1) + 1).split('\n', 1)
  if (hasPlaceholder(line) && !line.includes('\t'))
    return new RenderError('the YAML depends on an unknown value', 'unsupported', origin)
  return new RenderError(message || 'it is not YAML', 'failure', origin)
}

/** Reads the documents of a text as helmfile does. */
export function readDocuments(text: string, source: Source): Value[] {
  spendSteps(text.length / 8)
  return cutDocuments(text).flatMap(({ start, end }) => {
    const { root, problems, unread } = parseDocument(text.slice(start, end))
    const problem = problems[0] ?? unread
    const origin = problem && source.locate({ start: start + problem.start, end: start + problem.end })
    if (problem) throw toYamlError(problems[0]?.message, text, start + problem.start, origin)
    return root ? [readNode(root, source, start).value] : []
  })
}

export function readMap(text: string, source: Source): Dict {
  return readDocuments(text, source).reduce<Dict>((merged, value) => {
    if (value !== null && !isDict(value)) throw new RenderError('the text is not a map')
    return value ? mergeValueLayers(merged, value) : merged
  }, new Map())
}

/** Caches a parser's result or error by file. The result is shared, and must not be changed. */
export function parseOnce<T>(parse: (text: string, source: Source, path: string) => T): (file: ChartFile) => T {
  const attempt = memoizeByObject((file: ChartFile) =>
    attemptWithBudget(createBudgetForText(file.text()), () => parse(file.text(), sourceOfChartFile(file), file.path)),
  )
  return file => {
    const result = file.unreadReason === undefined ? attempt(file) : new RenderError('the file is not read')
    if (result instanceof RenderError)
      // The limit of one file does not end the evaluation of the others.
      throw new RenderError(result.message, result.kind === 'failure' ? 'failure' : 'unsupported', result.origin)
    return result
  }
}

export const readStateValuesFile = parseOnce(readMap)
export const readChartValuesFile = parseOnce(readHelmValues)

export function textOf(item: WrittenItem | undefined): string {
  if (!item || item.value === null) return ''
  return typeof item.value === 'string' ? item.value : (item.text ?? formatGoValue(item.value))
}

export const textAt = (dict: Dict, key: string): string => textOf(dict.get(key))

export const asDict = (value: Value | undefined): Dict => (isDict(value) ? value : new Map())

export const dictAt = (dict: Dict, key: string): Dict => asDict(dict.get(key)?.value)

/** Anything other than a list, such as a placeholder, counts as a single item, so that it is not silently lost. */
export function itemsAt(dict: Dict, key: string): readonly Item[] {
  const item = dict.get(key)
  if (!item || item.value === null) return []
  return isList(item.value) ? item.value : [item]
}

export function locateItem(item: Item | undefined): Origin | undefined {
  const place = item?.place
  const origin = place && attemptWithBudget({ steps: 10_000 }, () => place.source.locate(place.value))
  return origin instanceof RenderError ? undefined : origin
}

export function mapTexts(item: Item, change: (text: string) => string): Item {
  spendSteps(1)
  const { value, place } = item
  if (isList(value)) return { place, value: value.map(child => mapTexts(child, change)) }
  if (isDict(value))
    return { place, value: new Map([...value].map(([key, child]) => [change(key), mapTexts(child, change)])) }
  return typeof value === 'string' ? { place, value: change(value) } : item
}

function findOrigin({ value }: Item, [step, ...rest]: Path): Origin | undefined {
  const inList = isList(value) && typeof step === 'number' ? value[step] : undefined
  const child = isDict(value) && typeof step === 'string' ? value.get(step) : inList
  return child && (findOrigin(child, rest) ?? locateItem(child))
}

export const toLayer = memoizeByObject((values: Dict): ValuesLayer => {
  const originOf = (at: Path) => findOrigin({ value: values }, at)
  const print = (readText: typeof dropDefaults) =>
    toJson(mapTexts({ value: values }, text => readText(maskSecretReference(text))).value)
  const parse = (json: string) => ({ root: parseDocument(json).root ?? failRendering('invalid values'), originOf })
  const [plain, withDefaults] = [print(dropDefaults), print(applyDefaults)]
  return { ...parse(plain), withDefaults: withDefaults === plain ? undefined : parse(withDefaults) }
})
