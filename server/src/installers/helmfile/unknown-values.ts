/** Unknown values in a helmfile. They are placeholders, and those of `env` also remember their default. */

import { applySetArgument } from '../../helm/model/read-values.ts'
import type { Dict, Value } from '../../helm/model/value.ts'
import { collapsePlaceholders, hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { attempt } from '../attempt.ts'

/** A default has to survive printing and parsing, so its ASCII characters follow the placeholder as private ones. */
const MARK_OFFSET = 0xe100

/** The result of `env`. */
export const UNKNOWN_VARIABLE = `${PLACEHOLDER}\ue100`

const shiftCharacters = (text: string, by: number): string =>
  text.replace(/./gs, char => String.fromCharCode(char.charCodeAt(0) + by))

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
    text.replace(/\ue000\ue100([\ue120-\ue17e]+)/g, (_, marks: string) => shiftCharacters(marks, -MARK_OFFSET)),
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

export const maskSecretReference = (text: string): string => (hasSecretReference(text) ? PLACEHOLDER : text)

/** Whether nothing is known about a value, not even its type, or that it is not empty. */
export const isWhollyUnknown = (value: Value | undefined): boolean =>
  typeof value === 'string' && dropDefaults(value) === PLACEHOLDER
