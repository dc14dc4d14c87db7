import type { ApiRequest } from '../../../api/request.ts'
import { findBodyCheck, isRequestBody } from '../../../request/body.ts'
import { type RequestAttributes, toAuthorizationAttributes } from '../../../request/normalize.ts'
import type { CheckContext } from '../../context.ts'
import { listSignerPermissions } from '../evaluate/admission.ts'
import { authorize } from '../evaluate/decide.ts'
import { checkEscalation } from '../evaluate/escalation.ts'
import { findAdditionalPermission, listImpersonationPermissions } from '../evaluate/required.ts'
import type { RbacIndex } from '../rbac-index.ts'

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
  const neededFor = (verb: string) => {
    const sent = toAuthorizationAttributes({ ...request, verb })
    return [sent, ...[findAdditionalPermission(sent, context) ?? []].flat().map(({ asked }) => asked)]
  }
  const first = neededFor(request.verb)
  const neededPermissions =
    request.fallbackVerb === undefined || first.every(isHeld) ? first : neededFor(request.fallbackVerb)
  const impersonation = listImpersonationPermissions(request, index, context).map(({ asked }) => asked)
  const body = isRequestBody(request.body) ? request.body : undefined
  const missing = [...impersonation, ...(body?.isAuthorized ? [] : neededPermissions)].filter(
    permission => !isHeld(permission),
  )
  const sent = toAuthorizationAttributes(request)
  if (!body || !findBodyCheck(sent)) return missing
  if (findBodyCheck(sent) === 'approval') {
    const either = listSignerPermissions(sent, body.signerName)
    return body.signerName && !either.some(isHeld) ? [...missing, either[0]] : missing
  }
  const escalation = checkEscalation(sent, body, index)
  return typeof escalation === 'string' ? missing : [...missing, ...escalation.missing]
}
