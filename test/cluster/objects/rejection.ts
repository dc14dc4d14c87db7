/** Compares the fields in an error of kubectl or kube-apiserver with those that Whichrule reports. */
import { isDeepStrictEqual } from 'node:util'
import type { ApiServerVerdict } from '../../../server/src/api/problem.ts'

const FIELD_ERROR =
  /(?:is invalid: \[?|, )([a-z][\w.[\]/-]*): (?:Required value|Invalid value|Unsupported value|Forbidden|Duplicate value|Too long|Too many)/g

/** How the stages before validation name a field: the decoder, the check for unknown fields, and kubectl's schema. */
const EARLY_ERRORS = [
  /Go struct field \w*\.(\S+) of type/g,
  /(?:decoding error:|,) unknown field "([^"]+)"/g,
  /ValidationError\(\w+\.?([^)]*)\): (?:unknown field "([^"]+)"|invalid type)/g,
]

/** Whether Whichrule's paths are the fields of the error. True for an error that names no field. */
export function hasSameFields(error: string, paths: readonly string[]): boolean {
  // A patch that cannot be decoded is reported at the pseudo-field "patch".
  const invalid = findFields(error, FIELD_ERROR).filter(field => field !== 'patch')
  if (invalid.length > 0) return isDeepStrictEqual(new Set(invalid), new Set(paths))
  // These stages stop early, so Whichrule can report more. The decoder omits indexes and the keys of maps.
  return EARLY_ERRORS.flatMap(form => findFields(error, form)).every(field =>
    paths.some(path => removeIndexes(path).startsWith(removeIndexes(field))),
  )
}

/** The messages that Whichrule quotes for the fields of a validation error, and that the error does not contain. */
export function findMisquoted(error: string, verdicts: readonly ApiServerVerdict[]): string[] {
  const invalid = findFields(error, FIELD_ERROR)
  return verdicts.flatMap(({ path, message }) =>
    message !== undefined && invalid.includes(path) && !error.includes(message) ? [message] : [],
  )
}

const findFields = (error: string, form: RegExp): string[] =>
  [...error.matchAll(form)].map(([, ...parts]) => parts.filter(Boolean).join('.'))

const removeIndexes = (path: string): string => `${path.replace(/\[\d+\]/g, '').replace(/\['?(.*?)'?\]/g, '.$1')}.`
