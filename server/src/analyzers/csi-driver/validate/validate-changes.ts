import type { Minor } from '../../../kubernetes/version.ts'
import { atEntry, atValue } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { type CsiDriver, driverFieldPath, driverSpecPath } from '../model/model.ts'
import type { ErrorOf, ImmutableField } from './faults.ts'

/** In this version and later, podInfoOnMount and fsGroupPolicy can be changed. Upstream's API reference says 1.29, but 1.29.4 rejects it. */
export const MUTABLE_SINCE: Minor = 30

interface Immutable {
  field: ImmutableField
  /** The path in the server's message, including its typo. */
  path: string
  until: Minor
}

/** The immutable fields, in the order of ValidateCSIDriverUpdate. */
const IMMUTABLE: readonly Immutable[] = [
  { field: 'attachRequired', path: 'spec.attachedRequired', until: Number.POSITIVE_INFINITY },
  { field: 'podInfoOnMount', path: 'spec.podInfoOnMount', until: MUTABLE_SINCE },
  { field: 'fsGroupPolicy', path: 'spec.fsGroupPolicy', until: MUTABLE_SINCE },
  { field: 'volumeLifecycleModes', path: 'spec.volumeLifecycleModes', until: Number.POSITIVE_INFINITY },
]

export const isImmutableDriverField = (field: string, version: Minor): boolean =>
  IMMUTABLE.some(immutableField => immutableField.field === field && version < immutableField.until)

/** Finds the field that a path in a message of kube-apiserver means. */
export const findImmutableFieldAt = (printedPath: string): ImmutableField | undefined =>
  IMMUTABLE.find(({ field, path }) => printedPath === path || printedPath === `spec.${field}`)?.field

export const validateDriverUpdate = (driver: CsiDriver, old: CsiDriver, version: Minor): ErrorOf<'changed'>[] =>
  IMMUTABLE.filter(({ until }) => version < until).flatMap(({ field, path }) => {
    const before = fieldValue(old, field)
    const after = fieldValue(driver, field)
    if (before === undefined || after === undefined || before === after) return []
    const at = driver.given.has(field) ? atValue(driverFieldPath(driver, field)) : atEntry(driverSpecPath(driver))
    const message =
      field === 'volumeLifecycleModes' ? {} : { message: `Invalid value: ${quoted(after)}: field is immutable` }
    return [{ fault: 'changed', field, before, after, type: 'Invalid', path, ...message, at }]
  })

const quoted = (value: string): string => (value === 'true' || value === 'false' ? value : `"${value}"`)

/** The value after defaulting, for messages: "true", "File", "[Persistent]"; undefined if a template decides. */
function fieldValue(driver: CsiDriver, field: ImmutableField): string | undefined {
  if (!driver.given.has(field) && driver.incomplete) return undefined
  const { volumeLifecycleModes: modes } = driver
  switch (field) {
    case 'attachRequired':
    case 'podInfoOnMount':
      return switchOf(driver, field)
    case 'fsGroupPolicy':
      return written(driver.fsGroupPolicy ?? 'ReadWriteOnceWithFSType')
    case 'volumeLifecycleModes':
      return modes.length === 0 && driver.given.has(field) && driver.incomplete
        ? undefined
        : written(`[${(modes.length > 0 ? modes : ['Persistent']).join(', ')}]`)
  }
}

const switchOf = (driver: CsiDriver, field: 'attachRequired' | 'podInfoOnMount'): string | undefined => {
  const value = driver[field]
  if (value === undefined) return driver.given.has(field) ? undefined : String(field === 'attachRequired')
  return String(value)
}

const written = (value: string): string | undefined => (hasPlaceholder(value) ? undefined : value)
