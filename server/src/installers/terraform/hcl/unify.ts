/** Converts values to one type, as Terraform does for the items of a list and the branches of a conditional. */

import { failAsUnsupported, spendSteps } from '../../../helm/model/failure.ts'
import {
  deriveUnknown,
  fingerprintOf,
  type HclList,
  type HclMap,
  type HclValue,
  isCollectionValue,
  isHclMap,
  isHclSet,
  isUnknown,
  listHclEntries,
  toHclList,
  toHclSet,
  toText,
} from './values.ts'

/** An item for each true list or map, which stands for the type of its items. Tuples and objects have none. */
const samples = new WeakMap<object, HclValue>()

export const sampleOfItems = (value: HclValue | undefined): HclValue | undefined =>
  isCollectionValue(value) ? samples.get(value) : undefined

/** Marks a new collection as a list or map. */
export function withItemType<T extends HclValue>(collection: T, sample?: HclValue): T {
  if (isCollectionValue(collection))
    samples.set(collection, sample ?? collection.values().find(item => item !== null) ?? null)
  return collection
}

const isString = (value: HclValue) => typeof value === 'string' || (isUnknown(value) && value.pattern !== undefined)

type Conversion = (value: HclValue) => HclValue

/** Returns the conversion of any of these values to their common type. Types that do not fit are not supported. */
export function findConversion(values: HclList): Conversion {
  spendSteps(1 + values.length)
  const unknowns = values.filter(value => isUnknown(value) && !isString(value))
  const typed = values.filter(value => value !== null && (!isUnknown(value) || isString(value)))
  const collections = typed.filter(isCollectionValue)
  if (collections.length > 0) {
    const maps = collections.filter(isHclMap)
    if (collections.length < typed.length || maps.length % typed.length !== 0) failAsUnsupported('a mix of types')
    return values.length === 1 ? value => value : findItemConversion(collections, unknowns.slice(0, 1))
  }
  const hasString = typed.some(isString)
  if (!hasString && new Set(typed.map(value => typeof value)).size > 1) failAsUnsupported('a mix of types')
  return value => {
    if (typeof value !== 'number' && typeof value !== 'boolean') return value
    if (hasString) return toText(value)
    // The unknown value can be a string.
    return unknowns.length > 0 ? deriveUnknown('a conversion', [value, unknowns[0] ?? null]) : value
  }
}

/** Tuples or objects with the same keys get a type for each key. Any others become lists or maps. */
function findItemConversion(collections: HclList, unknowns: HclList): Conversion {
  const tables = collections.map(collection => new Map(listHclEntries(collection)))
  const keys = [...(tables[0]?.keys() ?? [])]
  const hasSet = collections.some(isHclSet)
  const hasList = collections.some(collection => !isHclSet(collection) && sampleOfItems(collection) !== undefined)
  const hasSameKeys =
    !hasSet &&
    collections.every(collection => sampleOfItems(collection) === undefined) &&
    tables.every(table => table.size === keys.length && keys.every(key => table.has(key)))
  const items = listItemsAndSamples(collections)
  if (hasSet && new Set(items.flatMap(item => (item === null ? [] : typeof item))).size > 1)
    failAsUnsupported('a set next to other types')
  const common = hasSameKeys ? undefined : findConversion([...items, ...unknowns])
  const byKey = new Map(
    keys.map(key => [key, common ?? findConversion([...tables.map(table => table.get(key) ?? null), ...unknowns])]),
  )
  const sample = common?.(items.find(item => item !== null) ?? null) ?? null
  return value => {
    if (!isCollectionValue(value)) return value
    const entries = listHclEntries(value)
    const converted = entries.map(([key, item]) => (common ?? byKey.get(key))?.(item) ?? null)
    if (hasSet) return hasList ? withItemType(converted, sample) : toSetOfSameOrder(value, converted)
    // The place of a map in its file is recorded for the object itself, so it is only copied if that matters.
    if (typeof sample === 'object' && entries.every(([, item], i) => item === converted[i])) return value
    const copy = isHclMap(value) ? new Map(entries.map(([key], i) => [toText(key), converted[i] ?? null])) : converted
    return common ? withItemType(copy, sample) : copy
  }
}

/** Next to a set, a tuple becomes a set. But this value can also be a list whose type is not tracked, and that stays one. */
function toSetOfSameOrder(original: HclValue, items: HclList): HclValue {
  const set = toUnifiedSet(items)
  const isSame = isHclSet(original) || (isHclSet(set) && fingerprintOf(toHclList(set)) === fingerprintOf(items))
  return isSame ? set : failAsUnsupported('a list next to a set')
}

export const unifyItems = (items: HclList): HclList => withItemType(items.map(findConversion(items)))

export function unifyMap(map: HclMap): HclMap {
  const convert = findConversion([...map.values()])
  return withItemType(new Map([...map].map(([key, item]) => [key, convert(item)])))
}

/** The items of collections, and a sample for each, so that an empty list of strings also counts. */
export const listItemsAndSamples = (collections: HclList): HclList =>
  collections.flatMap(collection => [
    ...listHclEntries(collection).map(([, item]) => item),
    sampleOfItems(collection) ?? null,
  ])

/** The set also gets the type of the collections that its items come from. */
export function toUnifiedSet(items: HclList, sources: HclList = []): HclValue {
  const examples = [...items, ...listItemsAndSamples(sources)]
  const convert = findConversion(examples)
  return withItemType(toHclSet(items.map(convert)), convert(examples.find(item => item !== null) ?? null))
}
