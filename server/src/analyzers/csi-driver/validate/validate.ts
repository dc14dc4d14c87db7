import { invalidValueError, notSupportedError } from '../../../kubernetes/field-error.ts'
import { goQuote } from '../../../kubernetes/go-text.ts'
import { atEntry, atKey, atValue } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { type Serving, withoutClearedFields } from '../model/gated-fields.ts'
import { type CsiDriver, driverFieldPath, type TokenRequest } from '../model/model.ts'
import {
  FS_GROUP_POLICIES,
  LIFECYCLE_MODES,
  LONGEST_TOKEN,
  SHORTEST_TOKEN,
  SHORTEST_UPDATE_PERIOD,
} from '../model/words.ts'
import type { DriverError, ErrorOf } from './faults.ts'
import { validateDriverUpdate } from './validate-changes.ts'

/**
 * validateCSIDriverSpec and ValidateCSIDriverUpdate of pkg/apis/storage/validation/validation.go, after the strategy
 * cleared the fields whose feature gate is off.
 */
export function validateDriver(submittedDriver: CsiDriver, serving: Serving): DriverError[] {
  const driver = withoutClearedFields(submittedDriver, serving)
  return [
    ...modeErrors(driver),
    ...fsGroupErrors(driver),
    ...tokenErrors(driver),
    ...updatePeriodErrors(driver),
    ...inSecretsErrors(driver),
    ...(serving.old ? validateDriverUpdate(driver, serving.old, serving.version) : []),
  ]
}

/** Reports unknown lifecycle modes. As in kube-apiserver, the error's path names the list, not the item. */
function modeErrors(driver: CsiDriver): ErrorOf<'mode-unknown'>[] {
  const at = driverFieldPath(driver, 'volumeLifecycleModes')
  return driver.volumeLifecycleModes.flatMap((mode, i) =>
    LIFECYCLE_MODES.includes(mode) || hasPlaceholder(mode)
      ? []
      : [
          {
            fault: 'mode-unknown',
            mode,
            ...notSupportedError('spec.volumeLifecycleModes', atValue([...at, i]), mode, LIFECYCLE_MODES),
          },
        ],
  )
}

function fsGroupErrors(driver: CsiDriver): ErrorOf<'fs-group-unknown'>[] {
  const { fsGroupPolicy: written } = driver
  if (written === undefined || FS_GROUP_POLICIES.includes(written) || hasPlaceholder(written)) return []
  const at = atValue(driverFieldPath(driver, 'fsGroupPolicy'))
  return [
    { fault: 'fs-group-unknown', written, ...notSupportedError('spec.fsGroupPolicy', at, written, FS_GROUP_POLICIES) },
  ]
}

/** Reports duplicate audiences and invalid lifetimes. As in kube-apiserver, a duplicate's lifetime is not checked. */
function tokenErrors({ tokenRequests }: CsiDriver): DriverError[] {
  const firstRequestByAudience = new Map<string, TokenRequest>()
  return tokenRequests.flatMap((request): DriverError[] => {
    const { audience, index } = request
    if ((audience === undefined && request.incomplete) || hasPlaceholder(audience ?? '')) return []
    const first = firstRequestByAudience.get(audience ?? '')
    if (!first) {
      firstRequestByAudience.set(audience ?? '', request)
      return expirationErrors(request)
    }
    const at = audience === undefined ? atEntry(request.path) : atValue([...request.path, 'audience'])
    const message = `Duplicate value: ${goQuote(audience ?? '')}`
    const path = `spec.tokenRequests[${index}].audience`
    return [{ fault: 'audience-duplicate', request, first, type: 'Duplicate', path, message, at }]
  })
}

function expirationErrors(request: TokenRequest): ErrorOf<'expiration-range'>[] {
  const { expirationSeconds: seconds, index } = request
  if (seconds === undefined || (seconds >= SHORTEST_TOKEN && seconds <= LONGEST_TOKEN)) return []
  const detail =
    seconds < SHORTEST_TOKEN
      ? 'may not specify a duration less than 10 minutes'
      : 'may not specify a duration larger than 2^32 seconds'
  const at = atValue([...request.path, 'expirationSeconds'])
  const error = invalidValueError(`spec.tokenRequests[${index}].expirationSeconds`, at, seconds, detail)
  return [{ fault: 'expiration-range', request, seconds, ...error }]
}

function updatePeriodErrors(driver: CsiDriver): ErrorOf<'update-period'>[] {
  const { nodeAllocatableUpdatePeriodSeconds: seconds } = driver
  if (seconds === undefined || seconds >= SHORTEST_UPDATE_PERIOD) return []
  const field = 'nodeAllocatableUpdatePeriodSeconds'
  const detail = `must be greater than or equal to ${SHORTEST_UPDATE_PERIOD} seconds`
  return [
    {
      fault: 'update-period',
      seconds,
      ...invalidValueError(`spec.${field}`, atValue(driverFieldPath(driver, field)), seconds, detail),
    },
  ]
}

/** Reports serviceAccountTokenInSecrets without tokenRequests, which is an error even if the value is false. */
function inSecretsErrors(driver: CsiDriver): ErrorOf<'in-secrets-without-requests'>[] {
  const { serviceAccountTokenInSecrets: value, tokenRequests, incomplete } = driver
  if (value === undefined || tokenRequests.length > 0 || incomplete) return []
  const field = 'serviceAccountTokenInSecrets'
  const detail = 'serviceAccountTokenInSecrets is set but no tokenRequests are specified'
  const error = invalidValueError(`spec.${field}`, atKey(driverFieldPath(driver, field)), value, detail)
  return [{ fault: 'in-secrets-without-requests', value, ...error }]
}
