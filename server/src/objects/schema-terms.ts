import { memoize } from '../base/memoize.ts'
import type { FeatureGate } from '../kubernetes/feature-gates.ts'
import { type Minor, minorOfVersion } from '../kubernetes/version.ts'
import type { Path } from '../yaml/path.ts'

/**
 * JSON Schema for how the Go decoder of Kubernetes reads a struct: null means unset, strings are never converted, and
 * unknown fields are reported. One schema describes all versions. Compiled by ajv at build time
 * (scripts/compile-schemas.ts). `description` is what hover and completion show.
 */
export interface Schema {
  type: [SchemaType, 'null'] | ['string', 'integer', 'null']
  description: string
  /** The limits of the Go integer type, not those of the field. */
  minimum?: number
  maximum?: number
  /** The format of metav1.Time (scripts/compile-schemas.ts). */
  format?: 'date-time'
  /** In the usual order, which completion also uses. */
  properties?: Record<string, Schema>
  additionalProperties?: false | Schema
  items?: Schema
  /** Only the server sets it. */
  readOnly?: true
  /** What the server stores if the field is unset. */
  default?: string | number | boolean | readonly string[]
  /** The server drops the field while this feature gate is off. */
  'x-gate'?: FeatureGate
  /** The first minor version with the field ("1.23"), and the first one without it. */
  'x-since'?: string
  'x-until'?: string
  /** The valid values of a string with their descriptions. The kind checks them, not the decoder. */
  'x-values'?: Readonly<Record<string, string>>
  'x-constraints'?: Constraints
}

/** What the schema of a CustomResourceDefinition requires of a value, in addition to its type. */
interface Constraints {
  required?: readonly string[]
  /** Exactly one field must be set. */
  isUnion?: true
  /** Inclusive limits of a number, of the items of a list, or of the characters of a string. */
  bounds?: readonly [min: number, max: number]
  /** The items of the list must differ. */
  isSet?: true
  /** Only the `x-values` are accepted. */
  isEnum?: true
}

export type SchemaType = 'string' | 'boolean' | 'integer' | 'array' | 'object'

/** A schema whose values have this type in TypeScript. `value` only exists for the compiler. */
export type SchemaOf<Value> = Schema & { value?: Value }

export const textSchema = (description: string): SchemaOf<string> => ({ type: ['string', 'null'], description })

export const enumSchema = (description: string, values: Readonly<Record<string, string>>): SchemaOf<string> => ({
  ...textSchema(description),
  'x-values': values,
})

export const boolSchema = (description: string): SchemaOf<boolean> => ({ type: ['boolean', 'null'], description })

export const integerSchema = (description: string): SchemaOf<number> => ({ type: ['integer', 'null'], description })

const INT32 = { minimum: -(2 ** 31), maximum: 2 ** 31 - 1 }

export const int32Schema = (description: string): SchemaOf<number> => ({ ...integerSchema(description), ...INT32 })

/** intstr.IntOrString: a 32-bit number or a string. */
export const intOrStringSchema = (description: string): Schema => ({
  type: ['string', 'integer', 'null'],
  description,
  ...INT32,
})

export const timeSchema = (description: string): Schema => ({ ...textSchema(description), format: 'date-time' })

export const listSchema = <Value>(description: string, items: SchemaOf<Value>): SchemaOf<Value[]> => ({
  type: ['array', 'null'],
  description,
  items,
})

export const textListSchema = (description: string, item: string): SchemaOf<string[]> =>
  listSchema(description, textSchema(item))

export const structSchema = (description: string, properties: Record<string, Schema>): SchemaOf<object> => ({
  type: ['object', 'null'],
  description,
  properties,
  additionalProperties: false,
})

export const textMapSchema = (description: string, value: string): Schema => ({
  type: ['object', 'null'],
  description,
  additionalProperties: textSchema(value),
})

/** A mapping with any content. */
export const anyStructSchema = (description: string): Schema => ({ type: ['object', 'null'], description })

export const sinceVersion = <S extends Schema>(version: string, schema: S): S => ({ ...schema, 'x-since': version })

export const untilVersion = <S extends Schema>(version: string, schema: S): S => ({ ...schema, 'x-until': version })

/** `value` is what the server stores if the field is unset. */
export const withDefault = <S extends Schema, const Value extends Schema['default']>(value: Value, schema: S) => ({
  ...schema,
  default: value,
})

/** The server drops the field while the feature gate is off. */
export const withFeatureGate = <S extends Schema>(gate: FeatureGate, schema: S) => ({ ...schema, 'x-gate': gate })

export const withConstraints = (constraints: Constraints, schema: Schema): Schema => ({
  ...schema,
  'x-constraints': constraints,
})

/** A struct of a custom resource that must have exactly one field. */
export const unionSchema = (description: string, properties: Record<string, Schema>): Schema =>
  withConstraints({ isUnion: true }, structSchema(description, properties))

/** A struct of a custom resource that must have the `required` fields. */
export const requiredFieldsSchema = (
  required: readonly string[],
  description: string,
  properties: Record<string, Schema>,
): Schema => withConstraints({ required }, structSchema(description, properties))

/** A string of a custom resource that must be one of the values. */
export const strictEnumSchema = (description: string, values: Readonly<Record<string, string>>): Schema =>
  withConstraints({ isEnum: true }, enumSchema(description, values))

export const setByServer = (schema: Schema): Schema => ({ ...schema, readOnly: true })

/** The schema keywords that limit a field to a range of Kubernetes versions. */
export type FieldVersions = Pick<Schema, 'x-since' | 'x-until'>

/** Whether a version has a field. */
export const isFieldInVersion = (minor: Minor, { 'x-since': since, 'x-until': until }: FieldVersions): boolean =>
  (since === undefined || minorOfVersion(since) <= minor) && (until === undefined || minor < minorOfVersion(until))

/** The schema with the fields that a version has. */
export const schemaInVersion = (schema: Schema, minor: Minor): Schema => schemasOfVersion(minor)(schema)

const schemasOfVersion = memoize((minor: Minor) => memoize((schema: Schema) => dropMissingFields(schema, minor)))

function dropMissingFields(schema: Schema, minor: Minor): Schema {
  const { properties, items } = schema
  return {
    ...schema,
    ...(items && { items: dropMissingFields(items, minor) }),
    ...(properties && {
      properties: Object.fromEntries(
        Object.entries(properties)
          .filter(([, field]) => isFieldInVersion(minor, field))
          .map(([key, field]) => [key, dropMissingFields(field, minor)]),
      ),
    }),
  }
}

/** Whether a struct has a field, in any version. */
export const isFieldOf = ({ properties = {} }: Schema, key: string): boolean => Object.hasOwn(properties, key)

/** The schema for a path in an object; undefined for unknown fields. */
export function schemaAt(root: Schema | undefined, path: Path): Schema | undefined {
  let schema = root
  for (const step of path) {
    if (schema === undefined) return undefined
    schema = typeof step === 'number' ? schema.items : fieldIn(schema, step)
  }
  return schema
}

function fieldIn({ properties, additionalProperties }: Schema, key: string): Schema | undefined {
  if (properties && Object.hasOwn(properties, key)) return properties[key]
  return additionalProperties === false ? undefined : additionalProperties
}
