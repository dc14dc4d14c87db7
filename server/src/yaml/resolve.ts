import { parseYamlNumber } from './number.ts'
import type { Node } from './tree.ts'

export type ScalarValue = string | number | boolean | null

/** The words that go-yaml v2's resolve.go does not read as strings. */
const WORDS: ReadonlyMap<string, ScalarValue> = new Map<string, ScalarValue>([
  ...['y', 'Y', 'yes', 'Yes', 'YES', 'true', 'True', 'TRUE', 'on', 'On', 'ON'].map(w => [w, true] as const),
  ...['n', 'N', 'no', 'No', 'NO', 'false', 'False', 'FALSE', 'off', 'Off', 'OFF'].map(w => [w, false] as const),
  ...['', '~', 'null', 'Null', 'NULL'].map(w => [w, null] as const),
  ...['.nan', '.NaN', '.NAN'].map(w => [w, Number.NaN] as const),
  ...['.inf', '.Inf', '.INF', '+.inf', '+.Inf', '+.INF'].map(w => [w, Number.POSITIVE_INFINITY] as const),
  ...['-.inf', '-.Inf', '-.INF'].map(w => [w, Number.NEGATIVE_INFINITY] as const),
])

const MAX_WORD_LENGTH = 5

/** The first characters of words and numbers. All other plain scalars are strings. */
const HINTS = new Uint8Array(128)
for (const character of '+-.0123456789') HINTS[character.charCodeAt(0)] = 2
for (const character of 'yYnNtTfFoO~') HINTS[character.charCodeAt(0)] = 1

/** The value of a word; undefined for other texts. */
export const resolveKeyword = (text: string): ScalarValue | undefined =>
  text.length <= MAX_WORD_LENGTH ? WORDS.get(text) : undefined

/** Whether resolve.go tries to parse the text as a number. */
export const mayBeNumber = (text: string): boolean => HINTS[text.charCodeAt(0)] === 2

/**
 * The value of a plain scalar without a tag in go-yaml v2, as sigs.k8s.io/yaml returns it: timestamps are strings, and
 * base 60 numbers are not supported.
 */
export function resolvePlainScalar(text: string): ScalarValue {
  if (text === '') return null
  const hint = HINTS[text.charCodeAt(0)]
  if (hint === undefined || hint === 0) return text
  const word = resolveKeyword(text)
  if (word !== undefined) return word
  if (hint === 1) return text
  return parseYamlNumber(text) ?? text
}

/** "<<" without quotes, or with the merge tag or "!" (decode.go, isMerge). */
export const isMergeKey = (key: Node): boolean =>
  key.type === 'scalar' &&
  key.text === '<<' &&
  (key.tag === undefined ? key.style === 'plain' : key.tag === '!' || key.tag === '!!merge')
