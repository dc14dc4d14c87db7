import type { ObjectMeta } from '../../../objects/object-meta.ts'
import type { SchemaOf } from '../../../objects/schema-terms.ts'
import type { Change } from '../../../yaml/change.ts'
import type { Path } from '../../../yaml/path.ts'
import type { specFields } from './schema.ts'

export type SpecField = keyof typeof specFields

/** The spec fields whose values have this type. */
type FieldsOf<Value> = {
  [Field in SpecField]: (typeof specFields)[Field] extends SchemaOf<Value> ? Field : never
}[SpecField]

export type BooleanSpecField = FieldsOf<boolean>

/** The scalar spec fields; undefined if unset. */
export type SpecValues = {
  [Field in FieldsOf<boolean> | FieldsOf<string> | FieldsOf<number>]: (typeof specFields)[Field]['value']
}

/**
 * A CSIDriver after decoding, before the server sets defaults and clears the fields of disabled feature gates: unset and null
 * are undefined. Paths start at the root of the document. `served.ts` has the defaults.
 */
export interface CsiDriver extends SpecValues {
  /** The path of the object in its document; [] if it is the whole document. */
  path: Path
  metadata: ObjectMeta
  /** [] if unset or null. */
  volumeLifecycleModes: string[]
  tokenRequests: TokenRequest[]
  /** Spec fields with a value, even if a template fills it in; not null. */
  given: ReadonlySet<string>
  /** A template may add or remove spec fields, or a part could not be read. */
  incomplete: boolean
}

export interface TokenRequest {
  index: number
  path: Path
  /** undefined: unset or null, which means "". */
  audience: string | undefined
  /** undefined: the kubelet's default applies. */
  expirationSeconds: number | undefined
  incomplete: boolean
}

export const driverSpecPath = ({ path }: CsiDriver): Path => [...path, 'spec']

/** The path of a spec field. */
export const driverFieldPath = ({ path }: CsiDriver, field: string): Path => [...path, 'spec', field]

/** Sets the field, or adds it. */
export const setDriverField = (
  driver: CsiDriver,
  field: SpecField,
  value: Extract<Change, { op: 'set' }>['value'],
): Change =>
  driver.given.has(field)
    ? { op: 'set', path: driverFieldPath(driver, field), value }
    : { op: 'insert', path: driverSpecPath(driver), key: field, value }
