import type { KubernetesObject } from '../../../objects/object.ts'
import { isFieldInVersion, type Schema } from '../../../objects/schema-terms.ts'
import { type DecodedObject, toDecodedJson } from '../../validation/to-decoded-json.ts'
import { listClearedFields, type Serving } from './gated-fields.ts'
import type { CsiDriver, SpecField } from './model.ts'
import { specFields } from './schema.ts'
import { toStoredDriver } from './served.ts'

/** The object as stored: with defaults, without the fields that the strategy clears, and without a namespace. */
export function applyDriverDefaults(
  object: KubernetesObject,
  driver: CsiDriver,
  schema: Schema,
  serving: Serving,
): DecodedObject {
  const value = (toDecodedJson(object.root, schema) ?? {}) as DecodedObject
  const { namespace: _, ...metadata } = (value.metadata ?? {}) as DecodedObject
  const { name: __, ...spec } = toStoredDriver(driver, serving)
  return { ...value, metadata, spec: omitUnsetFields(spec) }
}

/** Lists the fields that are set and exist in this version, but are dropped because their feature gate is disabled. */
export const listDroppedDriverFields = (driver: CsiDriver, serving: Serving): SpecField[] =>
  listClearedFields(serving).filter(
    field => isFieldInVersion(serving.version, specFields[field]) && driver.given.has(field),
  )

function omitUnsetFields({ tokenRequests, ...spec }: Omit<ReturnType<typeof toStoredDriver>, 'name'>): DecodedObject {
  const tokens = tokenRequests.map(({ audience, expirationSeconds }) => ({
    audience,
    ...(expirationSeconds !== undefined && { expirationSeconds }),
  }))
  const fields = Object.entries({ ...spec, ...(tokens.length > 0 && { tokenRequests: tokens }) })
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined))
}
