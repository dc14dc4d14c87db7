import { ErrorCodes, ResponseError } from 'vscode-languageserver'
import type { Position, Range } from '../../api/text.ts'

/**
 * Unvalidated request parameters. Each function in this file reads and validates one member, and fails the request with
 * InvalidParams if it is missing or malformed.
 */
export type Params = Readonly<Record<string, unknown>>

export const isObject = (value: unknown): value is Params =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

const rejectParams = (name: string): never => {
  throw new ResponseError(ErrorCodes.InvalidParams, `${name} is missing or malformed.`)
}

export const readObjectParam = (value: unknown, name: string): Params => (isObject(value) ? value : rejectParams(name))

export function readTextParam(params: unknown, key: string): string {
  const value = readObjectParam(params, 'params')[key]
  return typeof value === 'string' ? value : rejectParams(key)
}

/** Returns undefined if the member is absent or null. */
export function readOptionalTextParam(params: unknown, key: string): string | undefined {
  const value = readObjectParam(params, 'params')[key]
  if (value === undefined || value === null) return undefined
  return typeof value === 'string' ? value : rejectParams(key)
}

/** Reads a list of texts. Returns undefined if the member is absent or null. */
export function readOptionalTextsParam(params: unknown, key: string): string[] | undefined {
  const value = readObjectParam(params, 'params')[key]
  if (value === undefined || value === null) return undefined
  return Array.isArray(value) && value.every(item => typeof item === 'string') ? value : rejectParams(key)
}

/** Reads `params.textDocument.uri`. */
export function readUriParam(params: unknown): string {
  const { textDocument } = readObjectParam(params, 'params')
  const uri = readObjectParam(textDocument, 'textDocument').uri
  return typeof uri === 'string' ? uri : rejectParams('textDocument.uri')
}

export const readPositionParam = (params: unknown): Position =>
  readPositionValue(readObjectParam(params, 'params').position, 'position')

export const readRangeParam = (params: unknown): Range =>
  readRangeValue(readObjectParam(params, 'params').range, 'range')

export function readRangeValue(value: unknown, name: string): Range {
  const { start, end } = readObjectParam(value, name)
  return { start: readPositionValue(start, `${name}.start`), end: readPositionValue(end, `${name}.end`) }
}

function readPositionValue(value: unknown, name: string): Position {
  const { line, character } = readObjectParam(value, name)
  return isNonNegativeInteger(line) && isNonNegativeInteger(character) ? { line, character } : rejectParams(name)
}

export const isNonNegativeInteger = (value: unknown): value is number =>
  Number.isSafeInteger(value) && (value as number) >= 0

/** Reads the URIs of a list of files or folders, and skips items without one. */
export const readItemUris = (list: unknown): string[] =>
  Array.isArray(list) ? list.flatMap(item => (isObject(item) && typeof item.uri === 'string' ? [item.uri] : [])) : []
