/**
 * Parses versions and version constraints like Masterminds/semver 3.5, the library that Helm uses. npm's semver package
 * has a different grammar.
 */
import type { Minor } from './version.ts'

interface SemanticVersion {
  numbers: readonly [major: number, minor: number, patch: number]
  prerelease: string
  metadata: string
}

const SUFFIXES = '(?:-([0-9A-Za-z.-]+))?(?:\\+([0-9A-Za-z.-]+))?$'
const VERSION = new RegExp(`^v?(\\d{1,19})(?:\\.(\\d{1,19}))?(?:\\.(\\d{1,19}))?${SUFFIXES}`)
const PART = '(\\d{1,19}|[xX*])'
const COMPARATOR = new RegExp(`^(>=|=>|<=|=<|!=|>|<|=|~>|~|\\^)?v?${PART}(?:\\.${PART})?(?:\\.${PART})?${SUFFIXES}`)

export function parseSemanticVersion(text: string): SemanticVersion | undefined {
  const [match, major, minor = 0, patch = 0, prerelease = '', metadata = ''] = VERSION.exec(text) ?? []
  return match ? { numbers: [Number(major), Number(minor), Number(patch)], prerelease, metadata } : undefined
}

function comparePrereleases(a: string, b: string): number {
  if (a === b || a === '' || b === '') return Number(a === '') - Number(b === '')
  const left = a.split('.')
  const right = b.split('.')
  const at = left.findIndex((part, i) => part !== right[i])
  const x = left[at]
  const y = right[at]
  if (x === undefined || y === undefined) return left.length - right.length
  const isNumber = /^\d+$/.test(x)
  const isOtherNumber = /^\d+$/.test(y)
  if (isNumber && isOtherNumber) return Number(x) - Number(y)
  return Number(isOtherNumber) - Number(isNumber) || (x < y ? -1 : 1)
}

/** Compares only the first `count` of major, minor and patch. */
const compareNumbers = (a: SemanticVersion, b: SemanticVersion, count: number): number =>
  a.numbers.map((number, i) => (i < count ? number - (b.numbers[i] ?? 0) : 0)).find(Boolean) ?? 0

/** -1, 0 or 1. */
export const compareSemanticVersions = (a: SemanticVersion, b: SemanticVersion): number =>
  Math.sign(compareNumbers(a, b, 3) || comparePrereleases(a.prerelease, b.prerelease))

interface Comparator extends SemanticVersion {
  sign: string
  /** How many numbers are before the first wildcard, or the end. */
  specifiedParts: number
}

function parseComparator(word: string): Comparator | undefined {
  const [match, sign = '=', major, minor, patch, prerelease = ''] = COMPARATOR.exec(word) ?? []
  const parts = [major, minor, patch, undefined].map(Number)
  const specifiedParts = parts.findIndex(Number.isNaN)
  const [a = 0, b = 0, c = 0] = parts.slice(0, specifiedParts)
  return match ? { sign, specifiedParts, numbers: [a, b, c], prerelease, metadata: '' } : undefined
}

/**
 * Checks a version against one term such as ">=1.25" or "^1.2.3", like Masterminds/semver. `specifiedParts` is 3 for
 * "1.2.3", 2 for "1.2.x", and 0 for "*". The default case handles "~".
 */
function satisfiesComparator(version: SemanticVersion, comparator: Comparator): boolean {
  const { sign, specifiedParts, numbers } = comparator
  const order = compareSemanticVersions(version, comparator)
  const orderOfSpecifiedParts =
    specifiedParts === 3 || specifiedParts === 0 ? order : compareNumbers(version, comparator, specifiedParts)
  const isAtLeastWithSamePrefix = (prefixParts: number) =>
    order >= 0 && compareNumbers(version, comparator, Math.min(prefixParts, specifiedParts)) === 0
  switch (sign) {
    case '>=':
    case '=>':
      return order >= 0
    case '<=':
    case '=<':
      return orderOfSpecifiedParts <= 0
    case '>':
      return orderOfSpecifiedParts > 0
    case '<':
      return order < 0
    case '!=':
      return orderOfSpecifiedParts !== 0
    case '^':
      return isAtLeastWithSamePrefix(numbers.findIndex(Boolean) + 1 || 3)
    case '=':
      return specifiedParts === 3 ? order === 0 : isAtLeastWithSamePrefix(2)
    default:
      return isAtLeastWithSamePrefix(specifiedParts === 3 && !numbers.some(Boolean) ? 0 : 2)
  }
}

/**
 * Checks a version against a constraint such as ">=1.25.0-0 <1.40.0", "^1.24 || ~1.20" or "1.2 - 1.4". Returns
 * undefined if the constraint is invalid.
 */
export function satisfiesConstraint(version: SemanticVersion, constraint: string): boolean | undefined {
  const alternatives = constraint.split('||').map(part => {
    // There can be spaces between the operator and its version.
    const words = part
      .replace(/([<>=~^!])\s+/g, '$1')
      .split(/[\s,]+/)
      .filter(Boolean)
    const comparators = words.flatMap((word, i) =>
      word === '-' ? [] : [parseComparator(rangeOperatorAt(words, i) + word)],
    )
    if (comparators.length === 0 || !comparators.every(comparator => comparator !== undefined)) return undefined
    // A pre-release only meets a constraint that names one.
    return (
      (!version.prerelease || comparators.some(comparator => comparator.prerelease)) &&
      comparators.every(comparator => satisfiesComparator(version, comparator))
    )
  })
  return alternatives.includes(undefined) ? undefined : alternatives.includes(true)
}

/** Returns the operator that a hyphen range implies for a word: "1.2 - 1.4" means ">=1.2 <=1.4". */
function rangeOperatorAt(words: readonly string[], index: number): string {
  if (words[index + 1] === '-') return '>='
  return words[index - 1] === '-' ? '<=' : ''
}

/** Whether a patch release of 1.MINOR meets a constraint. undefined: the constraint is invalid. */
export function minorMeetsConstraint(minor: Minor, constraint: string): boolean | undefined {
  const results = Array.from({ length: 40 }, (_, patch) =>
    satisfiesConstraint({ numbers: [1, minor, patch], prerelease: '', metadata: '' }, constraint),
  )
  return results.includes(true) || results[0]
}
