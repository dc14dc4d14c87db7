/**
 * kube-apiserver can answer 403 after it has authorized a request: an apply that creates also needs "create", and a role
 * must not escalate. The event then has the decision "allow", and only its message says what is missing.
 */
import type { ApiRequest } from '../../api/request.ts'
import {
  describeUnusableError,
  LABEL_WEBHOOK,
  NOT_UNDERSTOOD,
  parseEscalationErrors,
  parseForbiddenErrors,
} from '../forbidden.ts'
import { formatVerbAndTarget } from '../format-request.ts'
import { toAuthorizationAttributes } from '../normalize.ts'
import { readAuditEventRequest } from './audit-event.ts'
import { type JsonObject, type Misread, readObjectField, readTextField } from './value.ts'

/** The request to answer for an audit event. The audit policy always sees the one that the event records. */
export function requestToAnswerForEvent(event: JsonObject): ApiRequest | Misread {
  const sent = readAuditEventRequest(event)
  const status = readObjectField(event, 'responseStatus')
  if ('misread' in sent || sent.wasDenied || status.code !== 403) return sent
  const message = readTextField(status, 'message')
  const [denied] = parseForbiddenErrors([message])
  if (denied) return withSender(denied, sent)
  const [escalation] = parseEscalationErrors(message, '')
  if (escalation) return { ...sent, body: escalation.body }
  // With the labels of the object, the webhook's decision is evaluated.
  if (LABEL_WEBHOOK.test(message) && sent.labels) return sent
  return { ...sent, rejection: describeUnusableError(message)?.problem.message ?? NOT_UNDERSTOOD }
}

/** A webhook can write anything into its message, so no edit grants to a user that the event does not name. */
const ABOUT_ANOTHER_USER = 'Its message is about another user. To ask about that user, paste only the message.'

/** The message has no groups, but the event has those of its user. */
function withSender(denied: ApiRequest, sent: ApiRequest): ApiRequest {
  const authorized = toAuthorizationAttributes(sent)
  if (denied.user !== authorized.user) return { ...sent, rejection: ABOUT_ANOTHER_USER }
  if (formatVerbAndTarget(toAuthorizationAttributes(denied)) === formatVerbAndTarget(authorized))
    return { ...sent, wasDenied: true }
  const { hasUnknownGroups, ...request } = denied
  return { ...request, groups: [...authorized.groups], sentAs: sent }
}
