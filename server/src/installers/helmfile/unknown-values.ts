/** Unknown values in a helmfile. They are placeholders, and those of `env` also remember their default. */

import { spendSteps } from '../../helm/model/failure.ts'
import { isDict, isList, type Value } from '../../helm/model/value.ts'
import { collapsePlaceholders, hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'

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

/** helmfile resolves references such as ref+vault://a/b with the library vals. */
export const hasSecretReference = (text: string): boolean => /ref\+[a-z\d]{1,30}:\/\//.test(text)

export const maskSecretReference = (text: string): string => (hasSecretReference(text) ? PLACEHOLDER : text)

/** Whether nothing is known about a value, not even its type, or that it is not empty. */
export const isWhollyUnknown = (value: Value | undefined): boolean =>
  typeof value === 'string' && dropDefaults(value) === PLACEHOLDER

function containsText(value: Value, test: (text: string) => boolean): boolean {
  spendSteps(1)
  if (isDict(value) || isList(value)) return [...value.values()].some(item => containsText(item.value, test))
  return typeof value === 'string' && test(value)
}

export const containsUnknown = (value: Value): boolean => containsText(value, hasPlaceholder)

export const containsDefault = (value: Value): boolean =>
  containsText(value, text => applyDefaults(text) !== dropDefaults(text))
