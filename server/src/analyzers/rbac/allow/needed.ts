import type { ApiRequest } from '../../../api/request.ts'
import { findBodyCheck, isRequestBody } from '../../../request/kubectl/body.ts'
import { type RequestAttributes, toAuthorizationAttributes } from '../../../request/model/normalize.ts'
import type { CheckContext } from '../../contract/context.ts'
import { listSignerPermissions } from '../evaluate/admission.ts'
import { authorize } from '../evaluate/decide.ts'
import { checkEscalation } from '../evaluate/escalation.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'
import { findAdditionalPermission, listImpersonationPermissions } from '../evaluate/required.ts'

/**
 * Returns the permissions that a request needs and that its sender or the impersonated user lacks. For a request that
 * writes a role, it returns that role's permissions instead of the verb "escalate", which would allow everything.
 */
export function findMissingPermissions(
  request: ApiRequest,
  index: RbacIndex,
  context: CheckContext,
): RequestAttributes[] {
  const isHeld = (permission: RequestAttributes) => authorize(permission, index).allowed
  const { fallbackSubresource: subresource } = request
  if (subresource !== undefined && isHeld(toAuthorizationAttributes({ ...request, subresource }))) return []
  const listPermissionsForVerb = (verb: string) => {
    // "pods/*" asks about all pods, and resourceNames has no wildcard.
    const attributes = toAuthorizationAttributes({ ...request, verb, ...(request.name === '*' && { name: '' }) })
    return [attributes, ...[findAdditionalPermission(attributes, context) ?? []].flat().map(({ asked }) => asked)]
  }
  const primaryPermissions = listPermissionsForVerb(request.verb)
  const neededPermissions =
    request.fallbackVerb === undefined || primaryPermissions.every(isHeld)
      ? primaryPermissions
      : listPermissionsForVerb(request.fallbackVerb)
  const impersonation = listImpersonationPermissions(request, index, context).map(({ asked }) => asked)
  const body = isRequestBody(request.body) ? request.body : undefined
  const missingPermissions = [...impersonation, ...(body?.isAuthorized ? [] : neededPermissions)].filter(
    permission => !isHeld(permission),
  )
  const attributes = toAuthorizationAttributes(request)
  // Some writes need further permissions that depend on the body: approving a CSR, or writing a role or binding.
  if (!body || !findBodyCheck(attributes)) return missingPermissions
  if (findBodyCheck(attributes) === 'approval') {
    const signerPermissions = listSignerPermissions(attributes, body.signerName)
    return body.signerName && !signerPermissions.some(isHeld)
      ? [...missingPermissions, signerPermissions[0]]
      : missingPermissions
  }
  const escalation = checkEscalation(attributes, body, index)
  // A string is "passes" or "unknown", and neither adds a permission.
  return typeof escalation === 'string' ? missingPermissions : [...missingPermissions, ...escalation.missing]
}
