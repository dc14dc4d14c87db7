/** Unknown values in a helmfile. They are placeholders that remember their source, and those of `env` also their default. */

import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { memoizeLast } from '../../base/memoize.ts'
import { sha256Hex } from '../../helm/functions/encodings.ts'
import { spendCharacters } from '../../helm/model/failure.ts'
import { toJson } from '../../helm/model/format.ts'
import { applySetArgument } from '../../helm/model/read-values.ts'
import { createList, type Dict, type Value } from '../../helm/model/value.ts'
import { collapsePlaceholders, hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { attempt } from '../attempt.ts'

/** A default has to survive printing and parsing, so its ASCII characters follow the placeholder as private ones. */
const MARK_OFFSET = 0xe100

/** The result of `env`. */
export const UNKNOWN_VARIABLE = `${PLACEHOLDER}\ue100`

const shiftCharacters = (text: string, by: number): string =>
  text.replace(/./gs, char => String.fromCharCode(char.charCodeAt(0) + by))

/** The source follows the default. It is a hash and the names of variables, with two private characters for each character. */
const SOURCE_MARK = /\ue101[\ue110-\ue11f]*/g
const DIGIT_OFFSET = 0xe110

const encodeSource = (text: string): string =>
  `\ue101${text.replace(/./gs, char => String.fromCharCode(DIGIT_OFFSET + (char.charCodeAt(0) >> 4), DIGIT_OFFSET + (char.charCodeAt(0) & 15)))}`

const decodeSource = (mark: string): string =>
  mark
    .slice(1)
    .replace(/../g, pair => String.fromCharCode(((pair.charCodeAt(0) & 15) << 4) | (pair.charCodeAt(1) & 15)))

export const dropSources = (text: string): string => text.replace(SOURCE_MARK, '')

/** The environment variables that the unknown parts of a text are computed from, as "$NAME". */
export const listVariables = (text: string): string[] => [
  ...new Set(text.match(SOURCE_MARK)?.flatMap(mark => listVariablesOfMark(mark))),
]

const listVariablesOfMark = memoizeLast(mark => decodeSource(mark).split(' ').slice(1), 1_000)

/** Leaves only the sources of a text's unknown parts. */
export const listUnknownSources = (text: string): string[] => text.match(SOURCE_MARK) ?? []

/** Marks an unknown value as the result of an operation, so that a diff sees a change to any of its inputs. */
export function markSource(operation: string, inputs: readonly Value[], unknown = PLACEHOLDER): string {
  const text = toJson(createList([operation, ...inputs]))
  spendCharacters(text.length)
  const [name] = inputs
  const isVariable = /^(?:env|requiredEnv)$/.test(operation) && typeof name === 'string' && /^\w{1,80}$/.test(name)
  if (isVariable) return dropSources(unknown) + createMark(text, [`$${name}`])
  return dropSources(unknown) + (text.length < 1_000 ? markRecentResult : markResult)(text)
}

const createMark = (text: string, names: readonly string[]): string =>
  encodeSource([sha256Hex(text).slice(0, 12), ...names].join(' '))

const markResult = (text: string): string => createMark(text, listVariables(text).slice(0, DISPLAY_LIMITS.variables))

/** Each outcome of a template computes nearly the same unknown values. */
const markRecentResult = memoizeLast(markResult, 1_000)

/** The result of `env "X" | default FALLBACK`. */
export function markDefault(fallback: string): string {
  if (fallback.startsWith(UNKNOWN_VARIABLE)) return fallback
  return /^[ -~]+$/.test(fallback) ? UNKNOWN_VARIABLE + shiftCharacters(fallback, MARK_OFFSET) : PLACEHOLDER
}

/** Leaves only plain placeholders. */
export const dropDefaults = (text: string): string =>
  hasPlaceholder(text) ? collapsePlaceholders(text.replace(/[\ue100-\ue17f]/g, '')) : text

/** Assumes that no variable with a default is set. */
export const applyDefaults = (text: string): string =>
  dropDefaults(
    text.replace(/\ue000\ue100([\ue120-\ue17e]+)[\ue101-\ue11f]*/g, (_, marks: string) =>
      shiftCharacters(marks, -MARK_OFFSET),
    ),
  )

/** Values with a placeholder at each of these keys, such as "image.tag". A key wins over the keys below it. */
export function toPlaceholderValues(keys: readonly string[]): Dict {
  const values: Dict = new Map()
  for (const key of keys.toSorted((a, b) => b.length - a.length))
    attempt(() => applySetArgument(values, `${key.replace(/[,=[\\]/g, '\\$&')}=${PLACEHOLDER}`, true))
  return values
}

/** helmfile resolves references such as ref+vault://a/b with the library vals. */
export const hasSecretReference = (text: string): boolean => /ref\+[a-z\d]{1,30}:\/\//.test(text)

export const maskSecretReference = (text: string): string =>
  hasSecretReference(text) ? markSource('vals', [text]) : text

/** Whether nothing is known about a value, not even its type, or that it is not empty. */
export const isWhollyUnknown = (value: Value | undefined): boolean =>
  typeof value === 'string' && dropDefaults(value) === PLACEHOLDER
