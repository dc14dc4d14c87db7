import { isGateEnabled } from '../../../kubernetes/feature-gates.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import { isFieldInVersion, type Schema } from '../../../objects/schema-terms.ts'
import type { CsiDriver, SpecField } from './model.ts'
import { specFields } from './schema.ts'

/** The version, the feature gates that were set, and the object before the change. */
export interface Serving {
  version: Minor
  gates: Readonly<Record<string, boolean>>
  old: CsiDriver | undefined
}

const FIELDS = Object.entries(specFields) as [SpecField, Schema][]

/** Whether the version has the field, and its feature gate is on (pkg/registry/storage/csidriver/strategy.go). */
export const isFieldServed = (field: Schema, { version, gates }: Omit<Serving, 'old'>): boolean =>
  isFieldInVersion(version, field) && (field['x-gate'] === undefined || isGateEnabled(field['x-gate'], version, gates))

/** The fields that are not stored: this version does not have them, or their gate is off and the old object has no value. */
export const listClearedFields = (serving: Serving): SpecField[] =>
  FIELDS.filter(
    ([name, field]) =>
      !isFieldServed(field, serving) &&
      (!isFieldInVersion(serving.version, field) || serving.old?.[name] === undefined),
  ).map(([name]) => name)

/** Returns the driver without the fields from `listClearedFields`. */
export function withoutClearedFields(driver: CsiDriver, serving: Serving): CsiDriver {
  const cleared = listClearedFields(serving).filter(field => driver.given.has(field))
  if (cleared.length === 0) return driver
  const none = Object.fromEntries(cleared.map(field => [field, undefined]))
  const names = new Set<string>(cleared)
  return { ...driver, ...none, given: new Set([...driver.given].filter(field => !names.has(field))) }
}
