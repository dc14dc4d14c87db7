import type { Schema } from '../../objects/schema-terms.ts'
import { deref, fieldsOf } from '../../yaml/fields.ts'
import type { Node } from '../../yaml/tree.ts'

/** An object, or a part of one, as plain values. */
export type DecodedObject = Record<string, unknown>

type Decoded = string | number | boolean | null | Decoded[] | { [key: string]: Decoded }

/**
 * Returns the JSON that a value becomes after decoding into Go structs. Unknown fields, nulls, empty lists, empty maps
 * and server-set fields are dropped. A null list item becomes the zero value. The value must be decodable; null returns
 * undefined.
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
  // A schema with properties is a Go struct. Without them it is a map, which keeps a null as the zero value.
  const { properties } = schema
  const entries = fieldsOf(resolved).all.flatMap(({ key, value }): [string, Decoded][] => {
    const field = schemaOfField(schema, key)
    if (!field || field.readOnly) return []
    const decodedValue = toDecodedJson(value, field)
    if (decodedValue !== undefined) return [[key, decodedValue]]
    return properties ? [] : [[key, zero(field)]]
  })
  return properties || entries.length > 0 ? Object.fromEntries(entries) : undefined
}

function schemaOfField({ properties, additionalProperties }: Schema, key: string): Schema | undefined {
  if (!properties) return additionalProperties || undefined
  return Object.hasOwn(properties, key) ? properties[key] : undefined
}

const scalarOf = (value: string | number | boolean | null | undefined): Decoded | undefined => value ?? undefined

function zero({ type: [type] }: Schema): Decoded {
  if (type === 'object') return {}
  return type === 'array' ? [] : ''
}
