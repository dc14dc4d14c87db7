/** Follows each unknown part of a string through templates and functions, so that a diff can ignore the text around it. */

import { spendSteps } from '../../../helm/model/failure.ts'
import { PLACEHOLDER } from '../../../yaml/placeholder.ts'
import { deriveUnknown, type HclValue, isHclList, isHclMap, isUnknown, toText, type UnknownValue } from './values.ts'

/** Returns one source for each placeholder in a value's text. */
export function listUnknownSections(value: HclValue): readonly UnknownValue[] {
  if (!isUnknown(value)) return []
  const count = toText(value).split(PLACEHOLDER).length - 1
  return value.parts?.length === count ? value.parts : Array.from({ length: count }, () => value)
}

/** A tag is a private character after a placeholder. It is an index into a list of sources. */
const FIRST_TAG = 0xe200
const LAST_TAG = 0xf8ff
const TAG = /(?<=\ue000)[\ue200-\uf8ff]/g

export const dropTags = (text: string): string => text.replace(TAG, '')

/** Tags each placeholder in a value, and appends its source to `sources`. Quotes count, because they decide a value's type. */
export function addTags(value: HclValue, operation: string, sources: UnknownValue[]): HclValue {
  spendSteps(1)
  if (isHclList(value)) return value.map(item => addTags(item, operation, sources))
  if (isHclMap(value)) return new Map([...value].map(([key, item]) => [key, addTags(item, operation, sources)]))
  if (!isUnknown(value)) return value
  const [text, parts] = [toText(value), listUnknownSections(value).values()]
  const pattern = text.replaceAll(PLACEHOLDER, (_, at: number) => {
    if (FIRST_TAG + sources.length > LAST_TAG) return PLACEHOLDER
    sources.push(deriveUnknown(operation, [parts.next().value ?? value, /["']/.test(text.charAt(at - 1))]))
    return PLACEHOLDER + String.fromCharCode(FIRST_TAG + sources.length - 1)
  })
  return { ...value, pattern }
}

/** Returns the source of each placeholder in a text. One without a tag gets `fallback`. */
export const readTags = (text: string, sources: readonly UnknownValue[], fallback: UnknownValue): UnknownValue[] =>
  text
    .split(PLACEHOLDER)
    .slice(1)
    .map(rest => sources[rest.charCodeAt(0) - FIRST_TAG] ?? fallback)

/** Gives the unknown values of `result` their parts. `tagged` is the result of the same function for tagged arguments. */
export function withTaggedParts(
  result: HclValue,
  tagged: HclValue | undefined,
  sources: readonly UnknownValue[],
): HclValue {
  if (isHclList(result) && isHclList(tagged)) return result.map((item, i) => withTaggedParts(item, tagged[i], sources))
  if (isHclMap(result) && isHclMap(tagged))
    return new Map([...result].map(([key, item]) => [key, withTaggedParts(item, tagged.get(key), sources)]))
  if (!isUnknown(result) || typeof tagged !== 'string' || dropTags(tagged) !== toText(result)) return result
  return { ...result, parts: readTags(tagged, sources, result) }
}
