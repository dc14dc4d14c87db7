/** Converts an entry of Google's Cloud Logging to an audit event. */

import { hasFixedGroups, impliedGroups } from '../../kubernetes/identities.ts'
import { parseRequestInfo } from '../../kubernetes/request-info.ts'
import { isRequestMapping, type JsonObject, readObjectField, readTextField } from '../model/value.ts'
import { AUDIT_EVENT_HEADER } from './audit-event.ts'
import { DECISION_ANNOTATION, parseRbacReason, REASON_ANNOTATION } from './authorizer-reason.ts'

export const isGkeEntry = (json: JsonObject): boolean => readObjectField(json, 'protoPayload').serviceName === 'k8s.io'

/** The HTTP status for each code of google.rpc.Code that matters. Any other code is an error after authorization. */
const STATUS_CODES: ReadonlyMap<unknown, number> = new Map([
  [0, 200],
  [5, 404],
  [7, 403],
  [16, 401],
])

/** Returns undefined if the entry does not say what was requested. */
export function convertGkeEntry(entry: JsonObject): JsonObject | undefined {
  const payload = readObjectField(entry, 'protoPayload')
  const target = readTarget(readTextField(payload, 'methodName'), readTextField(payload, 'resourceName'))
  if (!target) return undefined
  const { id = entry.insertId, first, last } = readObjectField(entry, 'operation')
  const { code = 0, message } = readObjectField(payload, 'status')
  const labels = readObjectField(entry, 'labels')
  const reason = readTextField(labels, REASON_ANNOTATION)
  const status = STATUS_CODES.get(code) ?? 500
  const decision = labels[DECISION_ANNOTATION] ?? (status === 403 && !isGranted(payload) ? 'forbid' : 'allow')
  return {
    ...AUDIT_EVENT_HEADER,
    level: isRequestMapping(payload.request) ? 'Request' : 'Metadata',
    auditID: id,
    stage: first === true && last !== true ? 'ResponseStarted' : 'ResponseComplete',
    ...target,
    ...readSender(readTextField(readObjectField(payload, 'authenticationInfo'), 'principalEmail'), reason),
    responseStatus: { code: status, message },
    requestObject: payload.request,
    requestReceivedTimestamp: entry.timestamp,
    annotations: { [DECISION_ANNOTATION]: decision, [REASON_ANNOTATION]: reason },
  }
}

const isGranted = ({ authorizationInfo: checks }: JsonObject): boolean =>
  Array.isArray(checks) && checks.some(check => isRequestMapping(check) && check.granted === true)

/** An entry has no groups. The name implies some, and RBAC's reason can name one more. */
function readSender(username: string, reason: string): JsonObject {
  if (username === '') return { user: {} }
  const group = parseRbacReason(reason)?.group
  const groups = [...new Set([...impliedGroups(username), ...(group === undefined ? [] : [group])])]
  return { user: { username, groups }, ...(!hasFixedGroups(username) && { hasUnknownGroups: true }) }
}

/**
 * `method` is "io.k8s.core.v1.pods.get", and `name` is "core/v1/namespaces/shop/pods/web-0". A non-resource request has
 * a method such as "io.k8s.get", and its URL as the name.
 */
function readTarget(method: string, name: string): JsonObject | undefined {
  const verb = method.slice(method.lastIndexOf('.') + 1)
  if (verb === '') return undefined
  if (method === `io.k8s.${verb}`) return { requestURI: name.startsWith('/') ? name : `/${name}`, verb }
  const path = name.startsWith('core/') ? `/api${name.slice('core'.length)}` : `/apis/${name}`
  const named = readObjectRef(path)
  // The name of a new object is from the body, which the authorizer did not see.
  const hasNameOfBody = verb === 'create' && named?.name && !named.subresource
  const requestURI = hasNameOfBody ? path.slice(0, path.lastIndexOf('/')) : path
  return named && { requestURI, verb, objectRef: hasNameOfBody ? readObjectRef(requestURI) : named }
}

function readObjectRef(path: string): Record<string, string> | undefined {
  const info = parseRequestInfo('GET', path)
  if ('error' in info || !info.isResourceRequest) return undefined
  const { resource, namespace, name, apiGroup, apiVersion, subresource } = info
  return { resource, namespace, name, apiGroup, apiVersion, subresource }
}
