import type { ApiServerVerdict } from '../../../api/problem.ts'
import { isFieldServed, type Serving } from '../model/gated-fields.ts'
import type { CsiDriver, TokenRequest } from '../model/model.ts'
import { specFields } from '../model/schema.ts'

const FIELD = 'serviceAccountTokenInSecrets'

/** The server has the field, and its feature gate is on. */
export const supportsTokensInSecrets = (serving: Serving): boolean => isFieldServed(specFields[FIELD], serving)

/**
 * Returns kube-apiserver's warning about an unset serviceAccountTokenInSecrets
 * (pkg/registry/storage/csidriver/strategy.go). An update warns only if tokenRequests changed. `kept` is the driver
 * without the fields of disabled feature gates.
 */
export function driverWarnings(kept: CsiDriver, serving: Serving): ApiServerVerdict[] {
  const { tokenRequests, given, incomplete } = kept
  if (!supportsTokensInSecrets(serving) || tokenRequests.length === 0 || given.has(FIELD) || incomplete) return []
  const { old } = serving
  return old && tokensOf(old.tokenRequests) === tokensOf(tokenRequests) ? [] : [UNSET]
}

const tokensOf = (requests: readonly TokenRequest[]): string =>
  JSON.stringify(requests.map(({ audience = '', expirationSeconds }) => [audience, expirationSeconds ?? null]))

const UNSET: ApiServerVerdict = {
  type: 'Warning',
  path: `spec.${FIELD}`,
  stage: 'accepted',
  message:
    'spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent possible logging of tokens in volume attributes',
  fatal: false,
  warningKind: 'unset',
}
