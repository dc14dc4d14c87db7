import { atKey, atValue, type Path, type Place } from '../../yaml/path.ts'

/** Why a document is not a request, and where. */
export interface Misread {
  misread: { at: Place; message: string }
}

export const misreadKey = (path: Path, message: string): Misread => ({ misread: { at: atKey(path), message } })
export const misreadValue = (path: Path, message: string): Misread => ({ misread: { at: atValue(path), message } })

export type JsonObject = Readonly<Record<string, unknown>>

export const isRequestMapping = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

export const isText = (value: unknown): boolean => typeof value === 'string'
export const isTextMap = (value: unknown): boolean => isRequestMapping(value) && Object.values(value).every(isText)

/** The type of a request field, for validation and messages. */
export interface FieldType {
  what: string
  holds: (value: unknown) => boolean
}

/** The mapping below a key; an empty one if there is none. */
export const readObjectField = (value: unknown, key: string): JsonObject => {
  const inner = isRequestMapping(value) ? value[key] : undefined
  return isRequestMapping(inner) ? inner : {}
}

/** "" if it is not a string. */
export const readTextField = (fields: JsonObject, key: string): string => {
  const value = fields[key]
  return typeof value === 'string' ? value : ''
}

export const readTextListField = (fields: JsonObject, key: string): string[] => {
  const value = fields[key]
  return Array.isArray(value) ? value.filter(item => typeof item === 'string') : []
}

/** The string values of a mapping, such as labels; undefined if it is not a mapping. */
export function readTextMapField(fields: JsonObject, key: string): Record<string, string> | undefined {
  const value = fields[key]
  if (!isRequestMapping(value)) return undefined
  return Object.fromEntries(
    Object.entries(value).filter((entry): entry is [string, string] => typeof entry[1] === 'string'),
  )
}

/** All labels of an object: {} if it has none; undefined if there is no object. */
export const labelsOfJsonObject = (object: unknown): Record<string, string> | undefined =>
  isRequestMapping(object) ? (readTextMapField(readObjectField(object, 'metadata'), 'labels') ?? {}) : undefined
