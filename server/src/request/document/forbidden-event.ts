/**
 * kube-apiserver can answer 403 after it has authorized a request. For example, a server-side apply that creates an
 * object also needs "create", and a new role must not grant more than its author has. The audit event then has the
 * decision "allow", and only its message names the missing permission.
 */
import type { ApiRequest, RequestBody } from '../../api/request.ts'
import {
  describeUnusableError,
  LABEL_WEBHOOK,
  NOT_UNDERSTOOD,
  parseEscalationErrors,
  parseForbiddenErrors,
} from '../errors/forbidden.ts'
import { findBodyCheck, isRequestBody } from '../kubectl/body.ts'
import { formatVerbAndTarget } from '../line/format-request.ts'
import { toAuthorizationAttributes } from '../model/normalize.ts'
import { type JsonObject, type Misread, readObjectField, readTextField } from '../model/value.ts'
import { readAuditEventRequest } from './audit-event.ts'

/**
 * Returns the request to explain for an audit event. For a 403 after authorization, that is the request that the error
 * message describes. Audit policies are still evaluated on the recorded request.
 */
export function requestToAnswerForEvent(event: JsonObject): ApiRequest | Misread {
  const recordedRequest = readAuditEventRequest(event)
  const status = readObjectField(event, 'responseStatus')
  if ('misread' in recordedRequest || recordedRequest.wasDenied) return recordedRequest
  const body = readWrittenGrants(event)
  if (status.code !== 403) return body ? { ...recordedRequest, body } : recordedRequest
  const message = readTextField(status, 'message')
  const [deniedRequest] = parseForbiddenErrors([message])
  if (deniedRequest) return withSender(deniedRequest, recordedRequest)
  const [escalation] = parseEscalationErrors(message, '')
  if (escalation) return { ...recordedRequest, body: escalation.body }
  // If the event has the object's labels, the label webhook's decision can be evaluated.
  if (LABEL_WEBHOOK.test(message) && recordedRequest.labels) return recordedRequest
  return { ...recordedRequest, rejection: describeUnusableError(message)?.problem.message ?? NOT_UNDERSTOOD }
}

/** Reads what escalation prevention has checked in a successful write of a role or binding. */
export function readWrittenGrants(event: JsonObject): RequestBody | undefined {
  const ref = readObjectField(event, 'objectRef')
  if (ref.apiGroup !== 'rbac.authorization.k8s.io') return undefined
  const verb = readTextField(event, 'verb')
  const check = findBodyCheck({ verb, apiGroup: ref.apiGroup, resource: readTextField(ref, 'resource') })
  const { code } = readObjectField(event, 'responseStatus')
  // The check runs before a conflict is found.
  if (!check || typeof code !== 'number' || (code >= 300 && code !== 409)) return undefined
  const { metadata, rules, roleRef, aggregationRule } = readObjectField(event, 'requestObject')
  const name = readTextField(ref, 'name')
  const grants = check === 'role' ? { rules: rules ?? [], isAggregated: Boolean(aggregationRule) } : { roleRef }
  // An update is not checked if it only changes finalizers or ownerReferences, which its event does not show.
  const body = { name, ...grants, ...(verb !== 'create' && code !== 201 && { change: 'unknown' }) }
  return metadata && verb !== 'patch' && isRequestBody(body) ? body : { name, change: 'unknown' }
}

/** A webhook controls its message, so the message is not trusted to choose which user an edit grants permissions to. */
const ABOUT_ANOTHER_USER = 'Its message is about another user. To ask about that user, paste only the message.'

/** Combines the request from the error message with the event's groups, which the message lacks. */
function withSender(denied: ApiRequest, sent: ApiRequest): ApiRequest {
  const authorized = toAuthorizationAttributes(sent)
  if (denied.user !== authorized.user) return { ...sent, rejection: ABOUT_ANOTHER_USER }
  if (formatVerbAndTarget(toAuthorizationAttributes(denied)) === formatVerbAndTarget(authorized))
    return { ...sent, wasDenied: true }
  const { hasUnknownGroups, ...request } = denied
  return { ...request, groups: [...authorized.groups], sentAs: sent }
}
