/** Compares what a test found with known-differences.yaml, which also describes the form of a row. */
import { readFileSync } from 'node:fs'
import { parse } from 'yaml'
import { type Minor, parseVersionRange } from '../../server/src/kubernetes/version.ts'

/** A case in which Whichrule and the real programs disagree. The first three fields are one short line each. */
export interface Difference {
  /** What was tried. It does not depend on the seed, as far as that is possible. */
  readonly case: string
  readonly whichrule: string
  readonly real: string
  /** What is needed to try it again by hand. */
  readonly input?: string
}

export interface Row {
  readonly cases: readonly string[]
  readonly whichrule: string
  readonly real: string
  readonly versions?: string
  readonly reason: string
}

/** The rows of each comparison. */
export const knownDifferences: Readonly<Record<string, readonly Row[]>> = parse(
  readFileSync(new URL('known-differences.yaml', import.meta.url), 'utf8'),
  // Every scalar is a string, also the version 1.30.
  { schema: 'failsafe' },
)

/** A message for each difference without a row, and for each case of a row that no longer differs. */
export function findSurprises(differences: readonly Difference[], rows: readonly Row[], minor: Minor): string[] {
  const known = rows
    .filter(row => appliesTo(row, minor))
    .flatMap(({ cases, whichrule, real }) => cases.map(one => ({ case: one, whichrule, real })))
  const added = differences.filter(difference => !known.some(pattern => matches(pattern, difference)))
  const gone = known.filter(pattern => !differences.some(difference => matches(pattern, difference)))
  return [
    ...added.map(difference => `A new difference:\n${formatDifference(difference)}`),
    ...gone.map(
      pattern => `This no longer differs. Remove it from the known differences:\n${formatDifference(pattern)}`,
    ),
  ]
}

function appliesTo({ versions }: Row, minor: Minor): boolean {
  if (versions === undefined) return true
  const range = parseVersionRange(versions)
  if (!range) throw new Error(`known-differences.yaml: "${versions}" is not a version or a range such as 1.24-1.29.`)
  return range.from <= minor && minor <= range.to
}

const FIELDS = ['case', 'whichrule', 'real'] as const

const matches = (pattern: Difference, difference: Difference): boolean =>
  FIELDS.every(field => toRegExp(pattern[field]).test(difference[field]))

/** Not "*", which is a usual value in roles and audit policies. */
const WILDCARD = '...'

function toRegExp(pattern: string): RegExp {
  const literals = pattern.split(WILDCARD).map(literal => literal.replace(/[^\w\s]/g, '\\$&'))
  return new RegExp(`^${literals.join('.*')}$`, 's')
}

export const formatDifference = (difference: Difference): string =>
  ([...FIELDS, 'input'] as const)
    .flatMap(field =>
      difference[field] === undefined ? [] : `  ${field}: ${difference[field].replaceAll('\n', '\n    ')}`,
    )
    .join('\n')
