import type { Schema } from '../../objects/schema-terms.ts'
import { deref, fieldsOf } from '../../yaml/fields.ts'
import type { Node } from '../../yaml/tree.ts'

/** An object, or a part of one, as plain values. */
export type DecodedObject = Record<string, unknown>

type Decoded = string | number | boolean | null | Decoded[] | { [key: string]: Decoded }

/**
 * The value after decoding into Go structs, as JSON: without unknown fields, null, empty lists and empty maps, and
 * without what only the server sets. A null item of a list becomes an empty one. Only for values that can be decoded;
 * undefined for null.
 */
export function toDecodedJson(node: Node | undefined, schema: Schema): Decoded | undefined {
  const resolved = deref(node)
  const [type] = schema.type
  if (resolved?.type === 'sequence') {
    const { items } = schema
    if (!items || resolved.items.length === 0) return undefined
    return resolved.items.map(item => toDecodedJson(item.value, items) ?? zero(items))
  }
  if (resolved?.type !== 'mapping') return type === 'object' || type === 'array' ? undefined : scalarOf(resolved?.value)
  const { properties, additionalProperties: values } = schema
  const entries = fieldsOf(resolved).all.flatMap(({ key, value }): [string, Decoded][] => {
    const field = properties ? (Object.hasOwn(properties, key) ? properties[key] : undefined) : values || undefined
    if (!field || field.readOnly) return []
    const decodedValue = toDecodedJson(value, field)
    return decodedValue === undefined ? (properties ? [] : [[key, zero(field)]]) : [[key, decodedValue]]
  })
  return properties || entries.length > 0 ? Object.fromEntries(entries) : undefined
}

const scalarOf = (value: string | number | boolean | null | undefined): Decoded | undefined => value ?? undefined

const zero = ({ type: [type] }: Schema): Decoded => (type === 'object' ? {} : type === 'array' ? [] : '')
