import { ErrorCodes, ResponseError } from 'vscode-languageserver'
import type { Position, Range } from '../api/text.ts'

/**
 * A client can send any value. Each function reads one member. If a request's member is missing or malformed, the
 * answer is InvalidParams.
 */
export type Params = Readonly<Record<string, unknown>>

export const isObject = (value: unknown): value is Params =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

const rejectParams = (what: string): never => {
  throw new ResponseError(ErrorCodes.InvalidParams, `${what} is missing or malformed.`)
}

export const readObjectParam = (value: unknown, what: string): Params => (isObject(value) ? value : rejectParams(what))

export function readTextParam(params: unknown, key: string): string {
  const value = readObjectParam(params, 'params')[key]
  return typeof value === 'string' ? value : rejectParams(key)
}

/** undefined if it is absent. */
export function readOptionalTextParam(params: unknown, key: string): string | undefined {
  const value = readObjectParam(params, 'params')[key]
  return value === undefined || value === null || typeof value === 'string' ? (value ?? undefined) : rejectParams(key)
}

/** `params.textDocument.uri` */
export function readUriParam(params: unknown): string {
  const { textDocument } = readObjectParam(params, 'params')
  const uri = readObjectParam(textDocument, 'textDocument').uri
  return typeof uri === 'string' ? uri : rejectParams('textDocument.uri')
}

export const readPositionParam = (params: unknown): Position =>
  position(readObjectParam(params, 'params').position, 'position')

export const readRangeParam = (params: unknown): Range =>
  readRangeValue(readObjectParam(params, 'params').range, 'range')

export function readRangeValue(value: unknown, what: string): Range {
  const { start, end } = readObjectParam(value, what)
  return { start: position(start, `${what}.start`), end: position(end, `${what}.end`) }
}

function position(value: unknown, what: string): Position {
  const { line, character } = readObjectParam(value, what)
  return isNonNegativeInteger(line) && isNonNegativeInteger(character) ? { line, character } : rejectParams(what)
}

export const isNonNegativeInteger = (value: unknown): value is number =>
  Number.isSafeInteger(value) && (value as number) >= 0

/** The URIs of items that have one: files, folders. */
export const readItemUris = (list: unknown): string[] =>
  Array.isArray(list) ? list.flatMap(item => (isObject(item) && typeof item.uri === 'string' ? [item.uri] : [])) : []
