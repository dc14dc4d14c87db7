import type { FieldErrorType } from '../api/problem.ts'
import type { Place } from '../yaml/path.ts'
import { goJson, goQuote } from './go-text.ts'

/**
 * One error of the API server's validation: k8s.io/apimachinery/pkg/util/validation/field. `path` and `message` are
 * those of the server (`message` only if it is the same in every version), `at` is the place of the cause.
 */
export interface FieldError {
  type: Extract<FieldErrorType, 'Required' | 'Invalid' | 'NotSupported' | 'Forbidden' | 'Duplicate' | 'TooLong'>
  path: string
  message?: string
  at: Place
}

export const requiredError = (path: string, at: Place, detail = ''): FieldError => ({
  type: 'Required',
  path,
  message: detail === '' ? 'Required value' : `Required value: ${detail}`,
  at,
})

/** The message for strings, numbers and booleans is the same in every version. */
export const invalidValueError = (
  path: string,
  at: Place,
  value: string | number | boolean,
  detail: string,
): FieldError => ({
  type: 'Invalid',
  path,
  message: `Invalid value: ${typeof value === 'string' ? goQuote(value) : value}: ${detail}`,
  at,
})

export const notSupportedError = (
  path: string,
  at: Place,
  value: string,
  supported: readonly string[],
): FieldError => ({
  type: 'NotSupported',
  path,
  message: `Unsupported value: ${goQuote(value)}: supported values: ${supported.map(supportedValue => goJson(supportedValue)).join(', ')}`,
  at,
})

export const forbiddenError = (path: string, at: Place, detail: string): FieldError => ({
  type: 'Forbidden',
  path,
  message: `Forbidden: ${detail}`,
  at,
})
