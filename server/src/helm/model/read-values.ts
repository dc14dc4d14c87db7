/** Parses chart values from YAML files and from --set arguments. */

import { memoizeLast } from '../../base/memoize.ts'
import { deref, fieldsOf } from '../../yaml/fields.ts'
import { cutDocuments } from '../../yaml/parse/cut.ts'
import { parseDocument } from '../../yaml/parse/parse-document.ts'
import type { Path } from '../../yaml/path.ts'
import type { Node, Span } from '../../yaml/tree.ts'
import { failRendering, RenderError, spendSteps } from './failure.ts'
import { parseSetArgument } from './set-argument.ts'
import type { Source } from './trace.ts'
import { type Dict, type Item, isDict, isList, type Value } from './value.ts'

/**
 * Converts a YAML tree to a Helm value with source locations. `sourceAt` provides the source of each entry and item,
 * and `offset` is the document's offset in its file.
 */
export function nodeToHelmValue(root: Node | undefined, sourceAt: (path: () => Path) => Source, offset = 0): Value {
  const spanOf = ({ start, end }: Span): Span => ({ start: start + offset, end: end + offset })
  const convertNode = (nodeOrAlias: Node | undefined, path: () => Path): Value => {
    spendSteps(1)
    const node = deref(nodeOrAlias)
    if (!node || node.type === 'scalar') return node?.value ?? null
    const itemOf = (step: string | number, value: Node, key?: Node): Item => {
      const childPath = () => [...path(), step]
      const place = { source: sourceAt(childPath), key: key && spanOf(key), value: spanOf(value) }
      return { value: convertNode(value, childPath), place }
    }
    if (node.type === 'sequence') return node.items.map(({ value }, i) => itemOf(i, value))
    return new Map(fieldsOf(node).all.map(({ key, value, entry }) => [key, itemOf(key, value, entry.key)]))
  }
  return convertNode(root, () => [])
}

/** Helpers pass the same labels through `fromYaml` again and again. */
const parseRecent = memoizeLast((text: string) => parseDocument(text), 256)

/** The value of each document. */
export function* readYamlValues(text: string, source: Source): Generator<Value, undefined> {
  for (const { start, end } of cutDocuments(text)) {
    const { root, problems } = (end - start < 5_000 ? parseRecent : parseDocument)(text.slice(start, end))
    const [problem] = problems
    if (problem) {
      const origin = source.locate({ start: start + problem.start, end: start + problem.end })
      throw new RenderError(`invalid YAML: ${problem.message}`, 'failure', origin)
    }
    if (root) yield nodeToHelmValue(root, () => source, start)
  }
}

/** Maps merge, and everything else in `upper` replaces what is in `lower`. Changes neither. */
export function mergeValueLayers(lower: Dict, upper: Dict): Dict {
  const merged = new Map(lower)
  for (const [key, item] of upper) {
    const lowerValue = lower.get(key)?.value
    merged.set(
      key,
      isDict(lowerValue) && isDict(item.value)
        ? { place: item.place, value: mergeValueLayers(lowerValue, item.value) }
        : item,
    )
  }
  return merged
}

export function readHelmValues(text: string, source: Source): Dict {
  let values: Dict = new Map()
  for (const value of readYamlValues(text, source)) {
    if (isDict(value)) values = mergeValueLayers(values, value)
    else if (value !== null)
      throw new RenderError('the file must contain a mapping', 'failure', source.locate({ start: 0, end: 0 }))
  }
  return values
}

/**
 * Sets the value at a path in place, and returns the container. Creates missing maps and lists, and pads lists with
 * nulls.
 */
function setAt(container: Value | undefined, [step, ...rest]: Path, value: Value): Value {
  if (step === undefined) return value
  if (typeof step === 'string') {
    const dict: Dict = isDict(container) ? container : new Map()
    return dict.set(step, { value: setAt(dict.get(step)?.value, rest, value) })
  }
  spendSteps(step)
  const list = isList(container) ? container : []
  while (list.length < step) list.push({ value: null })
  list[step] = { value: setAt(list[step]?.value, rest, value) }
  return list
}

/** Applies a --set argument to `values`. `isString` selects --set-string, which does not convert numbers and booleans. */
export function applySetArgument(values: Dict, text: string, isString: boolean): void {
  // The message omits the argument, because the part that is not a key can be the rest of a password.
  const assignments =
    parseSetArgument(text, isString) ?? failRendering('an argument of --set is not in the form KEY=VALUE')
  for (const { path, value } of assignments) setAt(values, path, value)
}
