import { editDistance } from '../../../kubernetes/nearest.ts'

/** Shorter parts of a name usually distinguish different objects: team-a, team-b. */
const SHORTEST = 3

/** Whether one name is the other with a typo. Names that differ in a number or a single letter are different objects. */
export function isNameTypo(writtenName: string, suggestion: string): boolean {
  if (
    writtenName === suggestion ||
    !sharesHalf(writtenName, suggestion) ||
    editDistance(writtenName, suggestion, 1) === undefined ||
    digits(writtenName) !== digits(suggestion)
  )
    return false
  const parts = writtenName.split(SEPARATOR)
  const suggestionParts = suggestion.split(SEPARATOR)
  const canBeTypo = (part: string, otherPart: string | undefined) =>
    part === otherPart || (part.length >= SHORTEST && (otherPart ?? '').length >= SHORTEST)
  return parts.length !== suggestionParts.length || parts.every((part, i) => canBeTypo(part, suggestionParts[i]))
}

/** A fast prefilter for the edit distance: a single typo leaves the first or the second half intact. */
function sharesHalf(a: string, b: string): boolean {
  const half = Math.max(0, Math.min(a.length, b.length) - 1) >> 1
  return b.startsWith(a.slice(0, half)) || b.endsWith(a.slice(a.length - half))
}

const SEPARATOR = /[-_.:]/

const digits = (text: string): string => text.replaceAll(/[^0-9]/g, '')

/**
 * Whether one name is the other with a prefix or suffix, as after a renaming. Unrelated objects also share words, so this
 * only means something within one target.
 */
export const isNameVariant = (written: string, name: string): boolean =>
  extendsName(name, written) || extendsName(written, name)

const extendsName = (long: string, short: string): boolean =>
  (long.startsWith(short) && SEPARATOR.test(long.charAt(short.length))) ||
  (long.endsWith(short) && SEPARATOR.test(long.charAt(long.length - short.length - 1)))
