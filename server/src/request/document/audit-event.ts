import type { ApiRequest } from '../../api/request.ts'
import { parseRequestInfo } from '../../kubernetes/request-info.ts'
import { parseRequestUrl } from '../../kubernetes/url.ts'
import { NO_USER, type User } from '../model/user.ts'
import {
  isRequestMapping,
  type JsonObject,
  labelsOfJsonObject,
  type Misread,
  misreadKey,
  readObjectField,
  readTextField,
  readTextListField,
  readTextMapField,
} from '../model/value.ts'
import { DECISION_ANNOTATION } from './authorizer-reason.ts'

export const AUDIT_EVENT_HEADER = { kind: 'Event', apiVersion: 'audit.k8s.io/v1' } as const

/** The items of an EventList have no apiVersion and kind, so they are recognized by their fields. */
export const isAuditEvent = (json: JsonObject): boolean =>
  json.kind === undefined
    ? typeof json.requestURI === 'string' && typeof json.verb === 'string' && isRequestMapping(json.user)
    : json.kind === 'Event' && readTextField(json, 'apiVersion').startsWith('audit.k8s.io/')

/** The request that an audit.k8s.io Event records. */
export function readAuditEventRequest(event: JsonObject): ApiRequest | Misread {
  const verb = readTextField(event, 'verb')
  const uri = readTextField(event, 'requestURI')
  if (verb === '' && uri === '') return misreadKey(['verb'], 'The event has neither a verb nor a requestURI.')
  const user = userOf(readObjectField(event, 'user'))
  const url = parseRequestUrl(uri)
  const path = 'error' in url ? uri : url.path
  const labels = labelsSent(event, verb)
  const eventObject = isRequestMapping(event.objectRef)
    ? readEventObject(event.objectRef, verb, uri)
    : { isResourceRequest: false }
  const impersonatedUser = readObjectField(event, 'impersonatedUser')
  const name = readTextField(impersonatedUser, 'username')
  const actingAs = name === '' ? {} : { actingAs: { name, groups: readTextListField(impersonatedUser, 'groups') } }
  const wasDenied = isForbidden(event)
  const outcome = { ...(wasDenied && { wasDenied }), ...(!wasDenied && hasPassed(event) && { wasAllowed: true }) }
  // This can run for each event of a log, and spreading these objects takes longer than parsing the event.
  return Object.assign({}, user, actingAs, { verb, path }, eventObject, labels && { labels }, outcome)
}

/** Checks whether the authorizer denied the request. */
export const isForbidden = (event: JsonObject): boolean =>
  readTextField(readObjectField(event, 'annotations'), DECISION_ANNOTATION) === 'forbid'

/** Checks that the response code is neither 401 nor 403. False for stage RequestReceived, which has no code yet. */
export function hasPassed(event: JsonObject): boolean {
  const { code } = readObjectField(event, 'responseStatus')
  return typeof code === 'number' && code !== 401 && code !== 403
}

/** A patch contains only the labels that it changes, a create or update all of them. */
const labelsSent = ({ requestObject }: JsonObject, verb: string): Record<string, string> | undefined =>
  verb === 'create' || verb === 'update'
    ? labelsOfJsonObject(requestObject)
    : readTextMapField(readObjectField(requestObject, 'metadata'), 'labels')

/** A failed authentication is recorded with an empty user. */
function userOf(user: JsonObject): User {
  const name = readTextField(user, 'username')
  const groups = readTextListField(user, 'groups')
  return name === '' && groups.length === 0 ? NO_USER : { user: name, groups }
}

type EventObject = Pick<
  ApiRequest,
  'isResourceRequest' | 'apiGroup' | 'apiVersion' | 'resource' | 'subresource' | 'namespace' | 'name'
>

/**
 * Reads the event's objectRef, preferring the name and namespace from the URL. The policy sees only the URL;
 * kube-apiserver fills in objectRef from the body afterwards (LogRequestObject in k8s.io/apiserver
 * pkg/audit/request.go).
 */
function readEventObject(ref: JsonObject, verb: string, uri: string): EventObject {
  const refFields = {
    apiGroup: readTextField(ref, 'apiGroup'),
    apiVersion: readTextField(ref, 'apiVersion'),
    resource: readTextField(ref, 'resource'),
    subresource: readTextField(ref, 'subresource'),
  }
  const urlInfo = parseRequestInfo(METHODS.get(verb) ?? 'GET', uri)
  const urlMatchesRef =
    !('error' in urlInfo) &&
    urlInfo.verb === verb &&
    urlInfo.resource === refFields.resource &&
    urlInfo.subresource === refFields.subresource &&
    urlInfo.apiGroup === refFields.apiGroup
  const { namespace, name } = urlMatchesRef
    ? urlInfo
    : { namespace: readTextField(ref, 'namespace'), name: readTextField(ref, 'name') }
  return { isResourceRequest: true, ...refFields, namespace, name }
}

const METHODS: ReadonlyMap<string, string> = new Map([
  ['create', 'POST'],
  ['update', 'PUT'],
  ['patch', 'PATCH'],
  ['delete', 'DELETE'],
  ['deletecollection', 'DELETE'],
])
