import { findNameOneEditAway } from '../functions/typos.ts'

/** The most letters of a key that often differs from another one on purpose: "hpa" and "vpa", "http" and "https". */
const SHORT_KEY_LENGTH = 5

const sortLetters = (word: string): string => [...word.toLowerCase()].sort().join('')

/** Finds the key of the values that `key` is a typo of. A short key must have the same letters, and each key the same digits. */
export function findMisspelledKey(key: string, keys: readonly string[]): string | undefined {
  const isShort = key.length <= SHORT_KEY_LENGTH
  const candidates = keys.filter(known =>
    isShort ? sortLetters(known) === sortLetters(key) : keepDigits(known) === keepDigits(key),
  )
  return findNameOneEditAway(key, candidates)
}

const keepDigits = (word: string): string => word.replace(/\D/g, '')
