/**
 * Interprets the events of an audit log. Most events repeat an earlier request, and converting an event to a request is
 * slower than parsing its JSON. So duplicates are detected from the raw JSON fields, before the conversion.
 */
import type { ApiRequest } from '../../api/request.ts'
import {
  isRequestMapping,
  type JsonObject,
  type Misread,
  readObjectField,
  readTextField,
  readTextListField,
} from '../model/value.ts'
import { hasPassed, isForbidden } from './audit-event.ts'
import { readWrittenGrants, requestToAnswerForEvent } from './forbidden-event.ts'

/** What a log shows about a request or connection. */
export type LoggedOutcome = 'worked' | 'refused'

/** Returns undefined for an event that says nothing about authorization: stage RequestReceived, or status 401. */
export function readEventOutcome(event: JsonObject): LoggedOutcome | undefined {
  if (isForbidden(event) || readStatusCode(event) === 403) return 'refused'
  return hasPassed(event) ? 'worked' : undefined
}

const readStatusCode = (event: JsonObject): unknown => readObjectField(event, 'responseStatus').code

/** Lists the verbs that kube-apiserver authorized. A patch or update that creates its object also needs "create". */
export function listAuthorizedVerbs(event: JsonObject): string[] {
  const verb = readTextField(event, 'verb')
  return (verb === 'patch' || verb === 'update') && readStatusCode(event) === 201 ? [verb, 'create'] : [verb]
}

/** Reads the request for one of the event's authorized verbs. */
export function readLoggedRequest(event: JsonObject, verb = readTextField(event, 'verb')): ApiRequest | Misread {
  const request = requestToAnswerForEvent(event)
  if ('misread' in request) return request
  const impliedCreate = verb !== readTextField(event, 'verb') && { verb, isNameAuthorized: true, sentAs: request }
  // This is not a field of kube-apiserver's events, but of those that were converted from entries of GKE.
  const unknownGroups = event.hasUnknownGroups === true && { hasUnknownGroups: true }
  return { ...request, ...impliedCreate, ...unknownGroups, isPasted: true }
}

/** Returns the name of the user that authorization evaluates, which can be an impersonated user. */
export const readEventUserName = (event: JsonObject): string =>
  readTextField(readObjectField(event, 'impersonatedUser'), 'username') ||
  readTextField(readObjectField(event, 'user'), 'username')

/** Checks whether two events have the same user and groups, also the impersonated ones. */
export const haveSameSender = (a: JsonObject, b: JsonObject): boolean =>
  isSameUser(a.user, b.user) && isSameUser(a.impersonatedUser, b.impersonatedUser)

function isSameUser(a: unknown, b: unknown): boolean {
  if (!isRequestMapping(a) || !isRequestMapping(b)) return a === b
  const groups = readTextListField(a, 'groups')
  const otherGroups = readTextListField(b, 'groups')
  const hasSameGroups = groups.length === otherGroups.length && groups.every((group, i) => group === otherGroups[i])
  return a.username === b.username && hasSameGroups
}

export const readEventObjectName = (event: JsonObject): string =>
  readTextField(readObjectField(event, 'objectRef'), 'name')

/** The names and labels that a policy can distinguish. */
interface EventDetails {
  isNameListed(name: string): boolean
  /** The API group in which all names and labels count, because the label-permission webhook reads them. */
  guardedGroup: string
}

/** Returns a key that is equal for the events of one sender, verb and outcome that the files cannot tell apart. */
export function eventTargetKey(event: JsonObject, { isNameListed, guardedGroup }: EventDetails): string {
  // After authorization, only the message of a 403 says what was missing.
  const message =
    !isForbidden(event) && readStatusCode(event) === 403 && readObjectField(event, 'responseStatus').message
  if (!isRequestMapping(event.objectRef))
    return JSON.stringify([readTextField(event, 'requestURI').split('?', 1), message])
  const { apiGroup, resource, subresource, namespace } = event.objectRef
  const name = readEventObjectName(event)
  const isGuarded = apiGroup === guardedGroup
  const nameKey = name === '' || isGuarded || isNameListed(name) ? name : null
  const labels = isGuarded && [readObjectField(event.requestObject, 'metadata').labels, 'requestObject' in event]
  return JSON.stringify([
    apiGroup,
    resource,
    subresource,
    namespace,
    nameKey,
    labels,
    message,
    readWrittenGrants(event),
  ])
}
