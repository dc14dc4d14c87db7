/** The functions of Go and Sprig 3.3 for lists and maps. */
import { fail } from '../failure.ts'
import { toText } from '../format.ts'
import {
  copyItem,
  type Dict,
  integerOf,
  isBytes,
  isDict,
  isEqual,
  isList,
  isTrue,
  type List,
  listOf,
  NIL_LIST,
  sortedEntries,
  spendEntries,
  spendKey,
  stringsOf,
  typeOf,
  type Value,
} from '../value.ts'
import { define, type Functions } from './signature.ts'
import { byteLength, sliceBytes } from './strings.ts'

function lengthOf(value: Value): number {
  if (typeof value === 'string' || isBytes(value)) return byteLength(toText(value))
  return isList(value) ? value.length : isDict(value) ? value.size : fail(`${typeOf(value)} has no length`)
}

function index(container: Value, key: Value): Value {
  if (isDict(container) && typeof key === 'string')
    return container.get(key)?.value ?? (container.type === 'map[string]string' ? '' : null)
  const position = integerOf(key)
  if (position === undefined || !(isList(container) || typeof container === 'string'))
    fail(`cannot index ${typeOf(container)} with ${typeOf(key)}`)
  const at = Number(position)
  if (at < 0 || at >= lengthOf(container)) fail(`index out of range: ${at}`)
  return isList(container) ? (container[at]?.value ?? null) : BigInt(sliceBytes(container, at, at + 1).charCodeAt(0))
}

function slice(list: List, [start = 0n, end = BigInt(list.length)]: readonly bigint[]): Value {
  if (list.length === 0) return null
  return start < 0 || start > end || end > list.length
    ? fail('slice is out of range')
    : list.slice(Number(start), Number(end))
}

/** mergo 1.0: without `overwrite`, only empty values are replaced. Maps of `source` are shared, not copied. */
function merge(target: Dict, source: Dict, overwrite: boolean): Dict {
  spendEntries(source)
  for (const [key, item] of source) {
    const targetValue = target.get(key)?.value ?? null
    if (isDict(targetValue) && isDict(item.value) && merge(targetValue, item.value, overwrite).size > 0) continue
    if (overwrite || (item.value !== null && !isTrue(targetValue))) target.set(key, item)
  }
  return target
}

function dict(values: readonly Value[]): Dict {
  const made: Dict = new Map()
  for (let i = 0; i < values.length; i += 2)
    made.set(toText(values[i] ?? null), { value: i + 1 < values.length ? (values[i + 1] ?? null) : '' })
  return made
}

function dig(args: readonly Value[]): Value {
  let value = args.at(-1) ?? null
  if (args.length < 3) fail('dig needs at least three arguments')
  for (const key of args.slice(0, -2)) {
    if (!isDict(value) || typeof key !== 'string') fail(`dig cannot look up ${typeOf(key)} in ${typeOf(value)}`)
    const item = value.get(key)
    if (!item) return args.at(-2) ?? null
    value = item.value
  }
  return value
}

function filterKeys(dict: Dict, keys: readonly string[], isKept: boolean): Dict {
  const named = new Set(keys)
  return new Map(sortedEntries(dict).filter(([key]) => named.has(key) === isKept))
}

function pluck(key: string, dicts: readonly Dict[]): List {
  return dicts.flatMap(dict => {
    spendKey(key)
    return dict.get(key) ?? []
  })
}

const has = (list: List, wanted: Value): boolean => list.some(({ value }) => isEqual(value, wanted))
const append = define('la', (list, value) => [...list, { value }])
const list = define('a*', values => listOf(values))

export const COLLECTION_FUNCTIONS: Functions = {
  len: define('a', value => BigInt(lengthOf(value))),
  index: define('aa*', (container, keys) => keys.reduce(index, container)),
  list,
  tuple: list,
  append,
  push: append,
  prepend: define('la', (list, value) => [{ value }, ...list]),
  concat: define('l*', lists => (lists.some(isTrue) ? lists.flat() : NIL_LIST)),
  first: define('l', list => list[0]?.value),
  last: define('l', list => list.at(-1)?.value),
  rest: define('l', list => (list.length > 0 ? list.slice(1) : NIL_LIST)),
  initial: define('l', list => (list.length > 0 ? list.slice(0, -1) : NIL_LIST)),
  reverse: define('l', list => list.toReversed()),
  slice: define('ln*', slice),
  compact: define('l', list => list.filter(({ value }) => isTrue(value))),
  uniq: define('l', list => list.filter((item, i) => list.findIndex(({ value }) => isEqual(value, item.value)) === i)),
  without: define('la*', (list, values) => list.filter(item => !values.some(value => isEqual(value, item.value)))),
  has: define(
    'aa',
    (value, list) => list !== null && has(isList(list) ? list : fail(`has cannot search ${typeOf(list)}`), value),
  ),
  dict: define('a*', dict),
  get: define('ds', (dict, key) => (dict.get(key) ?? { value: '' }).value),
  set: define('dsa', (dict, key, value) => dict.set(key, { value })),
  unset: define('ds', (dict, key) => {
    dict.delete(key)
    return dict
  }),
  hasKey: define('ds', (dict, key) => dict.has(key)),
  // Go's order is random.
  keys: define('d*', dicts => stringsOf(dicts.flatMap(dict => sortedEntries(dict).map(([key]) => key)))),
  values: define('d', dict => sortedEntries(dict).map(([, item]) => item)),
  pluck: define('sd*', pluck),
  pick: define('ds*', (dict, keys) => filterKeys(dict, keys, true)),
  omit: define('ds*', (dict, keys) => filterKeys(dict, keys, false)),
  dig: define('a*', dig),
  merge: define('dd*', (target, sources) => sources.reduce((merged, source) => merge(merged, source, false), target)),
  mergeOverwrite: define('dd*', (target, sources) =>
    sources.reduce((merged, source) => merge(merged, source, true), target),
  ),
  deepCopy: define('a', value => (value === null ? fail('deepCopy cannot copy nil') : copyItem({ value }).value)),
  deepEqual: define('aa', isEqual),
}
