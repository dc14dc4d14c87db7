import { type FieldError, invalidValueError, requiredError } from '../kubernetes/field-error.ts'
import type { Minor } from '../kubernetes/version.ts'
import { atEntry, atKey, atValue } from '../yaml/path.ts'
import { hasPlaceholder } from '../yaml/placeholder.ts'
import type { ObjectMeta, OwnerReference } from './object-meta.ts'

export type OwnerFault =
  | { fault: 'owner-field-missing'; field: string }
  | { fault: 'owner-version-invalid'; apiVersion: string }
  | { fault: 'owner-is-event' }
  | { fault: 'two-controllers' }

type OwnerError = FieldError & OwnerFault

const OWNERS = 'metadata.ownerReferences'
const FIELDS = ['apiVersion', 'kind', 'name', 'uid'] as const

/** In this version and later, a missing field is Required, and the path has the number of the owner. */
const WITH_INDEX: Minor = 37

/** In this version and later, the message does not repeat the name of the field. */
const WITHOUT_FIELD: Minor = 34

/** ValidateOwnerReferences of apimachinery, pkg/api/validation/objectmeta.go. */
export function validateOwnerReferences({ ownerReferences }: ObjectMeta, version: Minor): OwnerError[] {
  const controllers = ownerReferences.filter(({ controller }) => controller)
  return [
    ...ownerReferences.flatMap(owner => [...fieldErrors(owner, version), ...eventErrors(owner)]),
    ...controllers.slice(1).map(
      (owner): OwnerError => ({
        fault: 'two-controllers',
        type: 'Invalid',
        path: OWNERS,
        at: atKey([...owner.path, 'controller']),
      }),
    ),
  ]
}

/**
 * Validates the required fields and the apiVersion of an owner reference, with the messages of this Kubernetes version.
 */
function fieldErrors(owner: OwnerReference, version: Minor): OwnerError[] {
  const prefix = version >= WITH_INDEX ? `${OWNERS}[${owner.index}]` : OWNERS
  const missingFieldErrors = FIELDS.filter(field => owner[field] === '' && !owner.incomplete).map(
    (field): OwnerError => {
      const at = atEntry(owner.path)
      const error =
        version >= WITH_INDEX
          ? requiredError(`${prefix}.${field}`, at)
          : invalidValueError(`${prefix}.${field}`, at, '', describeEmpty(field, version))
      return { fault: 'owner-field-missing', field, ...error }
    },
  )
  const { apiVersion } = owner
  if (apiVersion === '' || hasPlaceholder(apiVersion) || isGroupVersion(apiVersion)) return missingFieldErrors
  const at = atValue([...owner.path, 'apiVersion'])
  const error = invalidValueError(`${prefix}.apiVersion`, at, apiVersion, 'version must not be empty')
  return [...missingFieldErrors, { fault: 'owner-version-invalid', apiVersion, ...error }]
}

function describeEmpty(field: string, version: Minor): string {
  if (field === 'apiVersion') return 'version must not be empty'
  return version < WITHOUT_FIELD ? `${field} must not be empty` : 'must not be empty'
}

/** ParseGroupVersion of apimachinery, for a non-empty version. */
const isGroupVersion = (text: string): boolean => text.split('/').length <= 2 && !text.endsWith('/')

function eventErrors({ apiVersion, kind, path }: OwnerReference): OwnerError[] {
  if (apiVersion !== 'v1' || kind !== 'Event') return []
  return [{ fault: 'owner-is-event', type: 'Invalid', path: OWNERS, at: atValue([...path, 'kind']) }]
}
