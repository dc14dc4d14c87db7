/** Represents the Go values that templates work with, such as strings, numbers, lists and maps. */
import type { Span } from '../../yaml/tree.ts'
import { spendSteps } from './failure.ts'
import type { Source } from './trace.ts'

/** A number is a float64 and a bigint is an int. */
export type Value = null | boolean | string | number | bigint | Int64 | Bytes | List | Dict

interface Int64 {
  int64: bigint
}

/** The content of a file, which is only read if a template uses it. */
export interface Bytes {
  read(): string
  /** Go's encoding/json prints bytes as a base64 string. */
  toBase64(): string
  source: Source
}

/** A map entry or list item. It keeps its source location when it is moved to another collection. */
export interface Item {
  readonly value: Value
  readonly place?: { source: Source; key?: Span; value: Span }
}

/** `type` is Go's name, unless the items can be of any type. Maps with `isStruct` have a fixed set of keys. */
export type List = Item[] & { type?: string; asked?: string[] }
export type Dict = Map<string, Item> & { type?: string; isStruct?: boolean }

export const isDict = (value: unknown): value is Dict => value instanceof Map
export const isList = (value: unknown): value is List => Array.isArray(value)
export const isBytes = (value: unknown): value is Bytes => typeof value === 'object' && !!value && 'read' in value

export const int64 = (value: bigint): Int64 => ({ int64: BigInt.asIntN(64, value) })

/** The value of an int or an int64. */
export function integerOfValue(value: Value): bigint | undefined {
  if (typeof value === 'bigint') return value
  return typeof value === 'object' && value && 'int64' in value ? value.int64 : undefined
}

/** A list that is empty, but null in JSON and YAML. */
export const NIL_LIST: List = []

export function createList(values: readonly Value[], type?: string): List {
  const list: List = values.map(value => ({ value }))
  if (type) list.type = type
  return list
}

export const createStringList = (values: readonly string[]): List => createList(values, '[]string')

export function createDict(entries: Record<string, Value>, type?: string): Dict {
  const dict: Dict = new Map(Object.entries(entries).map(([key, value]) => [key, { value }]))
  if (type) dict.type = type
  return dict
}

export const createStruct = (type: string, fields: Record<string, Value>): Dict =>
  Object.assign(createDict(fields, type), { isStruct: true })

/** The value below some keys; undefined if one is missing. */
export function helmValueAt(root: Value | undefined, keys: readonly string[]): Value | undefined {
  return keys.reduce((value, key) => (isDict(value) ? value.get(key)?.value : undefined), root)
}

/** Looking up or sorting a key compares its characters, which is much faster than other work on them. */
export const spendKey = (key: string): void => spendSteps(key.length / 64)

export function spendEntries(dict: Dict): void {
  spendSteps(dict.size)
  for (const key of dict.keys()) spendKey(key)
}

export function sortedEntries(dict: Dict): [string, Item][] {
  spendEntries(dict)
  return [...dict].sort(([a], [b]) => (a < b ? -1 : 1))
}

/** reflect.Kind */
export function goKindOf(value: Value): string {
  if (value === null) return 'invalid'
  if (typeof value === 'string') return 'string'
  if (typeof value === 'boolean') return 'bool'
  if (typeof value === 'number') return 'float64'
  if (typeof value === 'bigint') return 'int'
  if (isDict(value)) return value.isStruct ? 'struct' : 'map'
  return 'int64' in value ? 'int64' : 'slice'
}

/** What %T prints. */
export function goTypeOf(value: Value): string {
  if (isDict(value)) return value.type ?? 'map[string]interface {}'
  if (isList(value)) return value.type ?? '[]interface {}'
  if (isBytes(value)) return '[]uint8'
  return value === null ? '<nil>' : goKindOf(value)
}

export function isTruthy(value: Value): boolean {
  if (typeof value !== 'object' || value === null) return Boolean(value)
  if (isDict(value)) return value.size > 0
  if (isList(value)) return value.length > 0
  return isBytes(value) ? value.read() !== '' : value.int64 !== 0n
}

/** reflect.DeepEqual */
export function isDeepEqual(a: Value, b: Value): boolean {
  spendSteps(typeof a === 'string' ? 1 + a.length / 256 : 1)
  if (a === b) return true
  if (typeof a !== 'object' || goTypeOf(a) !== goTypeOf(b)) return false
  if (isList(a) && isList(b))
    return a.length === b.length && a.every(({ value }, i) => isDeepEqual(value, b[i]?.value ?? null))
  if (isDict(a) && isDict(b)) return hasEqualEntries(a, b)
  return isBytes(a) && isBytes(b) ? isDeepEqual(a.read(), b.read()) : integerOfValue(a) === integerOfValue(b)
}

function hasEqualEntries(a: Dict, b: Dict): boolean {
  if (a.size !== b.size) return false
  for (const [key, { value }] of a) {
    spendKey(key)
    const counterpart = b.get(key)
    if (!counterpart || !isDeepEqual(value, counterpart.value)) return false
  }
  return true
}
