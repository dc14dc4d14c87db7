/** The values of HCL. A list also stands for a tuple, and a map for an object. */

import { memoizeByObject } from '../../../base/memoize.ts'
import { sha256Hex } from '../../../helm/functions/encodings.ts'
import { failAsUnsupported, failRendering, spendCharacters, spendSteps } from '../../../helm/model/failure.ts'
import { PLACEHOLDER } from '../../../yaml/placeholder.ts'
import type { Unknown } from '../../plan.ts'

export type HclValue = null | boolean | number | string | HclList | HclSet | HclMap | UnknownValue
export type HclList = readonly HclValue[]
/** Its items are known and sorted. */
type HclSet = ReadonlySet<HclValue>
export type HclMap = ReadonlyMap<string, HclValue>

/** A value that the files do not decide, or that is sensitive. */
export interface UnknownValue {
  /** The reference that it comes from, such as "var.region". It is printed. */
  title: string
  /** It changes if anything changes that the value is computed from. It is never printed. */
  fingerprint: string
  /** For a string, its text with a placeholder for each unknown part. */
  pattern?: string | undefined
  /** The source of each placeholder in its text, without the text around them. Default: the value itself. */
  parts?: readonly UnknownValue[] | undefined
  /** Set if there is more to say than that the files do not decide it. */
  cause?: Pick<Unknown, 'why' | 'origin' | 'message'> | undefined
  /** For the ARN of an IAM role or user, the name that tells it from others. */
  principal?: string | undefined
  /** For a resource, a module or the like, returns a member if the files have it. */
  member?(name: string): HclValue | undefined
}

export const isHclList = (value: HclValue | undefined): value is HclList => Array.isArray(value)
export const isHclSet = (value: HclValue | undefined): value is HclSet => value instanceof Set
export const isHclMap = (value: HclValue | undefined): value is HclMap => value instanceof Map
export const isUnknown = (value: HclValue | undefined): value is UnknownValue =>
  typeof value === 'object' && value !== null && 'fingerprint' in value

export const isCollectionValue = (value: HclValue | undefined): value is HclList | HclSet | HclMap =>
  isHclList(value) || isHclSet(value) || isHclMap(value)

export const createUnknown = (title: string, fingerprint = title): UnknownValue => ({ title, fingerprint })

export const isBroken = (value: UnknownValue | undefined): boolean => value?.cause?.why === 'invalid'

/** Returns the first unknown value at any depth. One from a broken file wins, because the user can fix that. */
export function findUnknown(value: HclValue): UnknownValue | undefined {
  if (isUnknown(value)) return value
  return isCollectionValue(value) ? findUnknownItem(value).unknown : undefined
}

const findUnknownItem = memoizeByObject((collection: HclList | HclSet | HclMap) => {
  const unknowns = [...collection.values()].map(findUnknown)
  return { unknown: unknowns.find(isBroken) ?? unknowns.find(Boolean) }
})

const shorten = (text: string): string => {
  spendCharacters(text.length)
  return text.length > 200 ? sha256Hex(text) : text
}

/** Equal values have the same fingerprint. */
export function fingerprintOf(value: HclValue): string {
  if (isUnknown(value)) return `?${value.fingerprint}`
  return isCollectionValue(value) ? fingerprintOfItems(value) : shorten(JSON.stringify(value))
}

const fingerprintOfItems = memoizeByObject((collection: HclList | HclSet | HclMap): string =>
  isHclMap(collection)
    ? shorten(`{${listHclEntries(collection).map(entry => entry.map(fingerprintOf).join(':'))}}`)
    : shorten(`${isHclSet(collection) ? 'set' : ''}[${[...collection].map(fingerprintOf)}]`),
)

/** The result of an operation that cannot be computed from these inputs. */
export const deriveUnknown = (operation: string, inputs: HclList): UnknownValue => ({
  title: findUnknown(inputs)?.title ?? operation,
  cause: findUnknown(inputs)?.cause,
  fingerprint: shorten(operation + fingerprintOf(inputs)),
})

/** Names a value after a reference, unless it comes from a broken file. */
export const withTitle = (value: UnknownValue, title: string): UnknownValue =>
  isBroken(value) ? value : { ...value, title, cause: undefined }

/** Makes a value lead back to the file that could not be read. */
export const blameFile = (value: UnknownValue, { title, why, origin, message }: Unknown): UnknownValue => ({
  ...value,
  title,
  cause: { why, origin, message },
})

/** Go compares bytes, so a character above U+FFFF comes after all others. */
export function compareTexts(a: string, b: string): number {
  let at = 0
  while (at < a.length && a[at] === b[at]) at++
  spendCharacters(at)
  return (a.codePointAt(at) ?? -1) - (b.codePointAt(at) ?? -1)
}

/** Lists the keys and items in the order of a `for` expression. */
export function listHclEntries(collection: HclValue | undefined): (readonly [key: HclValue, item: HclValue])[] {
  if (!isCollectionValue(collection)) failRendering('a collection is required')
  spendSteps('size' in collection ? collection.size : collection.length)
  if (isHclMap(collection)) return [...collection].sort(([a], [b]) => compareTexts(a, b))
  return [...collection].map((item, i) => [isHclSet(collection) ? item : i, item])
}

export function toHclList(value: HclValue | undefined): HclList {
  if (!isHclList(value) && !isHclSet(value)) failRendering('a list is required')
  spendSteps(isHclList(value) ? value.length : value.size)
  return [...value]
}

export const toHclMap = (value: HclValue | undefined): HclMap =>
  isHclMap(value) ? value : failRendering('a map is required')

/** The items must have one type. */
export function toHclSet(items: HclList): HclValue {
  if (findUnknown(items)) return deriveUnknown('toset', items)
  const distinct = [...new Map(items.map(item => [fingerprintOf(item), item])).values()]
  if (distinct.length > 1 && distinct.some(item => typeof item === 'object')) return sortStructures(distinct)
  const compare = (a: HclValue, b: HclValue) =>
    typeof a === 'string' && typeof b === 'string' ? compareTexts(a, b) : Number(a) - Number(b)
  return new Set(distinct.sort(compare))
}

/** Terraform sorts other items by an internal text, which this only imitates for collections of plain strings. */
function sortStructures(items: HclList): HclValue {
  const sortKeyOf = (item: HclValue): string | undefined => {
    const parts = isCollectionValue(item) ? listHclEntries(item).map(([, part]) => toSortablePart(part)) : [undefined]
    return parts.includes(undefined) || parts.length === 0 ? undefined : parts.join(';')
  }
  const keyed = items.map(item => ({ item, key: sortKeyOf(item) ?? '' }))
  const shapes = new Set(
    items.map(item =>
      isCollectionValue(item)
        ? listHclEntries(item)
            .map(([key]) => key)
            .join()
        : '',
    ),
  )
  if (shapes.size > 1 || keyed.some(({ key }) => key === '')) return deriveUnknown('toset', items)
  return new Set(keyed.sort((a, b) => compareTexts(a.key, b.key)).map(({ item }) => item))
}

const toSortablePart = (part: HclValue): string | undefined =>
  typeof part === 'string' && /^[ -~]*$/.test(toText(part)) ? JSON.stringify(part) : undefined

/** An unknown value gives its pattern. */
export function toText(value: HclValue | undefined): string {
  if (isUnknown(value)) return value.pattern ?? PLACEHOLDER
  if (value === undefined || typeof value === 'object') failRendering('a string is required')
  spendCharacters(String(value).length)
  return String(value)
}

/** Terraform computes with 512 bits, and prints no exponent. So only a short number is certain to be the same. */
export const isExactNumber = (text: string): boolean =>
  /^-?[\d.]{1,15}$/.test(String(Number(text))) &&
  !/[\d.]{17}/.test(text) &&
  (Number(text) !== 0 || /^[0.]+$/.test(text))

export function toNumber(value: HclValue | undefined): number {
  if (typeof value === 'number') return value
  const text = typeof value === 'string' ? toText(value) : ''
  if (!/^[-+]?(?:(?:\d+(?:\.\d*)?|\.\d+)(?:[ep][-+]?\d+)?|inf)$/i.test(text)) failRendering('a number is required')
  return isExactNumber(text) ? Number(text) : failAsUnsupported('this number')
}

/** A sum or product is exact if all of its numbers are such binary fractions. 0.1 is not one. */
export const requireBinaryNumber = (number: number): number =>
  Number.isInteger(number * 1024) && isExactNumber(String(number)) && !Object.is(number, -0)
    ? number
    : failAsUnsupported('this number')

export const toInteger = (value: HclValue | undefined): number =>
  Number.isInteger(toNumber(value)) ? toNumber(value) : failRendering('a whole number is required')

export function toBoolean(value: HclValue | undefined): boolean {
  if (value === true || value === 'true' || value === '1') return true
  return value === false || value === 'false' || value === '0' ? false : failRendering('a boolean is required')
}

/** Converts the result of JSON.parse. */
export function fromJson(json: unknown): HclValue {
  spendSteps(1)
  if (Array.isArray(json)) return json.map(fromJson)
  if (typeof json === 'object' && json !== null)
    return new Map(Object.entries(json).map(([key, item]) => [key.normalize(), fromJson(item)]))
  if (typeof json === 'string') return toText(json).normalize()
  if (typeof json === 'number' && !isExactNumber(String(json))) failAsUnsupported('this number')
  return typeof json === 'number' || typeof json === 'boolean' ? json : null
}

/** Terraform normalizes each string to NFC. That is slow, and most texts have no character that it can change. */
export const normalizeText = (text: string): string => (/[^\0-\u02ff\ue000]/.test(text) ? text.normalize() : text)

/** Lists a value and the values in it, the outermost first. */
export function listParts(value: HclValue): HclValue[] {
  const values = new Set([value])
  // The loop also visits the values that it adds.
  for (const each of values) if (isCollectionValue(each)) for (const item of each.values()) values.add(item)
  return [...values]
}
