/** Terraform's functions for lists, sets and maps. */

import { failAsUnsupported, failRendering, spendSteps } from '../../../helm/model/failure.ts'
import { type HclFunction, listCharacters } from './text-functions.ts'
import {
  findConversion,
  listItemsAndSamples,
  sampleOfItems,
  toUnifiedSet,
  unifyItems,
  unifyMap,
  withItemType,
} from './unify.ts'
import {
  compareTexts,
  deriveUnknown,
  fingerprintOf,
  type HclList,
  type HclValue,
  isCollectionValue,
  isHclList,
  isHclMap,
  isHclSet,
  isUnknown,
  listHclEntries,
  requireBinaryNumber,
  toBoolean,
  toHclList,
  toHclMap,
  toInteger,
  toNumber,
  toText,
} from './values.ts'

const listKeys = (map: HclValue | undefined): HclList => listHclEntries(toHclMap(map)).map(([key]) => key)
const listValues = (map: HclValue | undefined): HclList => listHclEntries(toHclMap(map)).map(([, item]) => item)

const toOrderedList = (value: HclValue | undefined): HclList =>
  isHclSet(value) ? failRendering('a set has no order') : toHclList(value)

/** A part of a list is also a list, and a part of a tuple is a tuple. */
const withTypeOf = <T extends HclValue>(source: HclValue | undefined, result: T): T =>
  sampleOfItems(source) === undefined && !isHclSet(source) ? result : withItemType(result, sampleOfItems(source))

/** Only true lists are converted to one type. */
function concat(lists: HclList): HclList {
  const items = lists.flatMap(toOrderedList)
  const samples = lists.flatMap(list => (sampleOfItems(list) === undefined ? [] : [sampleOfItems(list) ?? null]))
  if (samples.length < lists.length) return items
  const convert = findConversion([...items, ...samples])
  return withItemType(items.map(convert), convert(samples.find(sample => sample !== null) ?? null))
}

function merge(args: HclList): HclValue {
  const maps = args.filter(map => map !== null)
  // Next to null, Terraform accepts some other types.
  if (maps.length < args.length && !maps.every(isHclMap)) failAsUnsupported('this argument')
  const merged = new Map(maps.flatMap(map => listHclEntries(toHclMap(map)).map(toMapEntry)))
  return args.length > 0 && args.every(map => typeof sampleOfItems(map) === 'string')
    ? withItemType(merged, '')
    : merged
}

function coalesceLists(lists: HclList): HclValue {
  if (lists.includes(null)) failAsUnsupported('null')
  return lists[lists.map(toOrderedList).findIndex(({ length }) => length > 0)] ?? failRendering('all lists are empty')
}

function sum([list]: HclList): number {
  const numbers = toHclList(list).map(toNumber).map(requireBinaryNumber)
  return numbers.length === 0
    ? failRendering('the list is empty')
    : numbers.reduce((a, b) => requireBinaryNumber(a + b))
}

/** An unknown item may be a list, unless it is a string. */
function flatten(list: HclValue | undefined): HclList {
  return toHclList(list).flatMap(item => {
    if (isUnknown(item) && item.pattern === undefined) failAsUnsupported('an unknown item')
    return isHclList(item) || isHclSet(item) ? flatten(item) : [item]
  })
}

function element([list, index]: HclList): HclValue {
  const items = toOrderedList(list)
  const item = items.at(toInteger(index) % items.length)
  return item === undefined ? failRendering('the list is empty') : item
}

/** A true map converts the default to the type of its items. */
function convertDefault(fallback: HclValue, sample: HclValue): HclValue | undefined {
  if (sample === null || fallback === null) return fallback
  if (isUnknown(fallback))
    return fallback.pattern === undefined ? deriveUnknown(`a conversion to ${typeof sample}`, [fallback]) : fallback
  if (typeof sample === 'string') return toText(fallback)
  if (isUnknown(sample)) return undefined
  return typeof sample === typeof fallback
    ? findConversion([fallback, sample])(fallback)
    : failAsUnsupported('this default')
}

function lookUp([map, key, fallback]: HclList): HclValue {
  const item = toHclMap(map).get(toText(key))
  if (fallback === undefined) return item === undefined ? failRendering('the key is missing') : item
  if (item !== undefined && typeof item === 'object') return item
  const converted = convertDefault(fallback, sampleOfItems(map) ?? null)
  return item ?? (converted === undefined ? failAsUnsupported('this default') : converted)
}

function slice([list, start, end]: HclList): HclValue {
  const [items, from, to] = [toOrderedList(list), toInteger(start), toInteger(end)]
  return from < 0 || from > to || to > items.length
    ? failRendering('an index is invalid')
    : withTypeOf(list, items.slice(from, to))
}

function range(args: HclList): HclList {
  const [start = 0, end = 0, step = end < start ? -1 : 1] = (args.length === 1 ? [0, ...args] : args)
    .map(toNumber)
    .map(requireBinaryNumber)
  const length = Math.ceil((end - start) / step)
  if (step === 0) failAsUnsupported('this step')
  // Terraform has the same limit.
  if (!((end - start) * step >= 0 && length <= 1024)) failRendering('the range is invalid')
  spendSteps(length)
  return withItemType(
    Array.from({ length }, (_, i) => start + i * step),
    0,
  )
}

function zipMap([keys, items]: HclList): HclValue {
  const [names, values] = [toHclList(keys), toOrderedList(items)]
  if (names.some(isUnknown)) return deriveUnknown('zipmap', [names, values])
  if (names.length !== values.length) failRendering('the lists differ in length')
  return withTypeOf(items, new Map(names.map((name, i) => [toText(name), values[i] ?? null])))
}

function multiplySets(sets: HclList): HclValue {
  const product = sets
    .map(toHclList)
    .map(unifyItems)
    .reduce<HclList[]>(
      (rows, items) => {
        spendSteps(rows.length * items.length * sets.length)
        return rows.flatMap(row => items.map(item => [...row, item]))
      },
      [[]],
    )
  return sets.some(isHclSet) ? toUnifiedSet(product) : product
}

function keepItems(sets: HclList, isKept: (isInOther: boolean) => boolean): HclValue {
  const lists = sets.map(set => unifyItems(toHclList(set)))
  const convert = findConversion(listItemsAndSamples(sets))
  const [first = [], ...others] = lists.map(list => list.map(convert))
  const fingerprints = others.map(list => new Set(list.map(fingerprintOf)))
  spendSteps(first.length * others.length)
  return toUnifiedSet(
    first.filter(item => fingerprints.every(members => isKept(members.has(fingerprintOf(item))))),
    sets,
  )
}

/** These only need to know their arguments' keys or length, and pass unknown items on. */
export const SHALLOW_FUNCTIONS: Readonly<Record<string, HclFunction>> = {
  coalescelist: coalesceLists,
  concat,
  element,
  flatten: ([list]) => flatten(list),
  keys: ([map]) => (sampleOfItems(map) === undefined ? listKeys(map) : withItemType(listKeys(map), '')),
  length: ([value]) => (typeof value === 'string' ? listCharacters(toText(value)) : listHclEntries(value)).length,
  lookup: lookUp,
  merge,
  one: ([list]) => (toHclList(list).length > 1 ? failRendering('the list is too long') : (toHclList(list)[0] ?? null)),
  reverse: ([list]) => withTypeOf(list, toHclList(list).toReversed()),
  slice,
  tolist: ([list]) => (list === null ? null : withTypeOf(list, unifyItems(toHclList(list)))),
  tomap: ([map]) => (map === null ? null : unifyMap(toHclMap(map))),
  values: ([map]) => withTypeOf(map, listValues(map)),
  zipmap: zipMap,
}

const toMapEntry = ([key, item]: readonly [HclValue, HclValue]) => [toText(key), item] as const

/** Equal collections also need equal types, which are not tracked. */
function findIndex([list, item = null]: HclList): number {
  const index = toHclList(list).map(fingerprintOf).indexOf(fingerprintOf(item))
  return item === null || (index >= 0 && isCollectionValue(item)) ? failAsUnsupported('this item') : index
}

const listTexts = (list: HclList): string[] => withItemType(list.map(toText), '')

export const COLLECTION_FUNCTIONS: Readonly<Record<string, HclFunction>> = {
  alltrue: ([list]) => toHclList(list).every(item => item !== null && toBoolean(item)),
  anytrue: ([list]) => toHclList(list).some(item => item !== null && toBoolean(item)),
  compact: ([list]) => listTexts(toHclList(list).filter(item => item !== null && item !== '')),
  contains: args => findIndex(args) >= 0,
  distinct: ([list]) =>
    withItemType([...new Map(unifyItems(toHclList(list)).map(item => [fingerprintOf(item), item])).values()]),
  index: args => (isHclSet(args[0]) || findIndex(args) < 0 ? failRendering('the item is missing') : findIndex(args)),
  range,
  setintersection: sets => keepItems(sets, isInOther => isInOther),
  setproduct: multiplySets,
  setsubtract: sets => keepItems(sets, isInOther => !isInOther),
  setunion: sets =>
    toUnifiedSet(
      sets.flatMap(set => unifyItems(toHclList(set))),
      sets,
    ),
  sort: ([list]) => listTexts(toHclList(list)).sort(compareTexts),
  sum,
  toset: ([list]) => (list === null ? null : toUnifiedSet(toHclList(list), [list ?? null])),
}
