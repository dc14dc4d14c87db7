import { findNameOneEditAway } from '../functions/typos.ts'

/** The most letters of a key that often differs from another one on purpose: "hpa" and "vpa", "http" and "https". */
const SHORT_KEY_LENGTH = 5

const sortLetters = (word: string): string => [...word.toLowerCase()].sort().join('')

/** Finds the key of the values that `key` is a typo of. A short key must have the same letters. */
export function findMisspelledKey(key: string, keys: readonly string[]): string | undefined {
  const isShort = key.length <= SHORT_KEY_LENGTH
  return findNameOneEditAway(key, isShort ? keys.filter(known => sortLetters(known) === sortLetters(key)) : keys)
}
