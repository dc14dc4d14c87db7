import type { ApiRequest } from '../../../api/request.ts'
import { checkedBody, isBody } from '../../../request/body.ts'
import { authorizedRequest, type RequestAttributes } from '../../../request/normalize.ts'
import type { CheckContext } from '../../context.ts'
import { signerPermissions } from '../evaluate/admission.ts'
import { authorize } from '../evaluate/decide.ts'
import { checkEscalation } from '../evaluate/escalation.ts'
import { furtherOf, impersonationOf } from '../evaluate/required.ts'
import type { RbacIndex } from '../rbac-index.ts'

/**
 * The permissions that a request needs, and that its users lack. To write a role, these are the role's own permissions, because
 * the verb escalate would allow all.
 */
export function missingPermissions(request: ApiRequest, index: RbacIndex, context: CheckContext): RequestAttributes[] {
  const isHeld = (permission: RequestAttributes) => authorize(permission, index).allowed
  const neededFor = (verb: string) => {
    const sent = authorizedRequest({ ...request, verb })
    return [sent, ...[furtherOf(sent, context) ?? []].flat().map(({ asked }) => asked)]
  }
  const first = neededFor(request.verb)
  const neededPermissions =
    request.fallbackVerb === undefined || first.every(isHeld) ? first : neededFor(request.fallbackVerb)
  const impersonation = impersonationOf(request, index, context).map(({ asked }) => asked)
  const body = isBody(request.body) ? request.body : undefined
  const missing = [...impersonation, ...(body?.isAuthorized ? [] : neededPermissions)].filter(
    permission => !isHeld(permission),
  )
  const sent = authorizedRequest(request)
  if (!body || !checkedBody(sent)) return missing
  if (checkedBody(sent) === 'approval') {
    const either = signerPermissions(sent, body.signerName)
    return body.signerName && !either.some(isHeld) ? [...missing, either[0]] : missing
  }
  const escalation = checkEscalation(sent, body, index)
  return typeof escalation === 'string' ? missing : [...missing, ...escalation.missing]
}
