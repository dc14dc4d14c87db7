import type { Schema } from '../../../objects/schema-terms.ts'
import { isFieldServed, type Serving, withoutClearedFields } from './gated-fields.ts'
import type { CsiDriver, SpecField, SpecValues } from './model.ts'
import { specFields } from './schema.ts'
import { DEFAULT_TOKEN } from './words.ts'

type Spec = typeof specFields

/** Fields that always have a value, because no feature gate controls their default. */
type AlwaysSet = {
  [Field in SpecField]: Spec[Field] extends { default: unknown }
    ? Spec[Field] extends { 'x-gate': unknown }
      ? never
      : Field
    : never
}[SpecField]

/** What the API server stores: a CSIDriver with defaults, without the fields of disabled feature gates. */
export type StoredDriver = Omit<SpecValues, AlwaysSet> & {
  [Field in AlwaysSet & keyof SpecValues]: NonNullable<SpecValues[Field]>
} & {
  name: string
  volumeLifecycleModes: readonly string[]
  tokenRequests: readonly { audience: string; expirationSeconds: number | undefined }[]
}

/** Returns the CSIDriver as kube-apiserver stores it: with defaults, and without fields whose feature gate is off. */
export function toStoredDriver(submittedDriver: CsiDriver, serving: Serving): StoredDriver {
  const driver = withoutClearedFields(submittedDriver, serving)
  const values = (Object.entries(specFields) as [SpecField, Schema][]).map(([name, field]) => {
    const value = driver[name]
    const isUnset = value === undefined || (Array.isArray(value) && value.length === 0)
    return [name, isUnset && isFieldServed(field, serving) ? (field.default ?? value) : value]
  })
  const tokenRequests = driver.tokenRequests.map(({ audience = '', expirationSeconds }) => ({
    audience,
    expirationSeconds,
  }))
  return { ...Object.fromEntries(values), name: driver.metadata.name, tokenRequests }
}

/** How many seconds a token is valid. */
export const tokenLifetimeSeconds = ({ expirationSeconds }: { expirationSeconds: number | undefined }): number =>
  expirationSeconds ?? DEFAULT_TOKEN
