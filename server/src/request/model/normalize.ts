import type { ApiRequest } from '../../api/request.ts'
import { impliedGroups } from '../../kubernetes/identities.ts'
import { createUser, DEFAULT_USER } from './user.ts'

/** Means "in at least one namespace". In contrast, "" means a single request across all namespaces. */
export const ANY_NAMESPACE = '*'

/** Returns the namespace that the user chose. "default" is only kubectl's default, and says nothing about a client or a pod. */
export const toChosenNamespace = (namespace: string | undefined): string | undefined =>
  namespace === 'default' || namespace === ANY_NAMESPACE ? undefined : namespace

/** A name that is unknown on purpose, in any place: "--as other", "-n other", "shop/(app=other)". */
export const OTHER = 'other'

/** Labels in a request are a selector. With this label, which no workload has, they mean a pod that has no others. */
export const EXACT_LABEL = { [OTHER]: OTHER }

/**
 * A complete request: the API server's authorizer attributes when it evaluates the audit policy. Strings that do not apply
 * or were not given are "".
 */
export interface RequestAttributes {
  /** undefined: authentication failed, so there is no user. "" is a user with an empty name. */
  user: string | undefined
  isImpersonated?: boolean
  /** [] if there is no user. */
  groups: readonly string[]
  verb: string
  /** False for a request to a URL such as /healthz. */
  resourceRequest: boolean
  apiGroup: string
  apiVersion: string
  resource: string
  subresource: string
  namespace: string
  name: string
  path: string
}

/**
 * Fills in a request's optional fields. A missing user becomes the default user, but a given user gets no implied
 * groups. Values of the wrong type count as missing, so that untyped callers get no exceptions.
 */
export function normalizeRequest(input: ApiRequest): RequestAttributes {
  const request: Partial<ApiRequest> = input ?? {}
  const resourceRequest = request.isResourceRequest ?? request.resource !== undefined
  const { user, groups } = identityOf(request)
  const verb = stringOrEmpty(request.verb)
  const path = stringOrEmpty(request.path)
  const subresource = resourceRequest ? stringOrEmpty(request.subresource) : ''
  return {
    user,
    groups,
    verb,
    resourceRequest,
    apiGroup: resourceRequest ? stringOrEmpty(request.apiGroup) : '',
    apiVersion: resourceRequest ? stringOrEmpty(request.apiVersion) : '',
    resource: resourceRequest ? stringOrEmpty(request.resource) : '',
    subresource,
    namespace: resourceRequest ? stringOrEmpty(request.namespace) : '',
    name:
      resourceRequest && (request.sentAs || !isNameless({ verb, subresource, path }))
        ? stringOrEmpty(request.name)
        : '',
    path,
  }
}

/** Checks whether the request comes from a 403 error that is cut off before its namespace or "at the cluster scope". */
export const isScopeCutOff = ({ hasUnknownNamespace, wasDenied }: ApiRequest): boolean =>
  hasUnknownNamespace === true && wasDenied === true

/** The request with these attributes, without empty parts. */
export function toApiRequest({ user, groups, verb, resourceRequest, ...parts }: RequestAttributes): ApiRequest {
  const given = Object.entries(parts).filter(([key, text]) => text !== '' || (resourceRequest && key === 'resource'))
  return { user: user ?? null, ...(groups.length > 0 && { groups: [...groups] }), verb, ...Object.fromEntries(given) }
}

/**
 * Whether such a request has no object name, even if one was given: a create request has it in its body, and
 * deletecollection is for many objects. With a path, the name is what the URL contains.
 */
export const isNameless = ({
  verb,
  subresource,
  path,
}: Pick<RequestAttributes, 'verb' | 'subresource' | 'path'>): boolean =>
  (verb === 'create' || verb === 'deletecollection') && subresource === '' && path === ''

/** Why resourceNames does not match a request without a name. */
export const formatNamelessRequest = (request: RequestAttributes): string =>
  isNameless(request) ? `${request.verb} requests have no object name in their URL` : 'the request has no object name'

/**
 * Like `normalizeRequest`, but returns the attributes that the authorizer sees. It uses the impersonated user, and
 * keeps the name of a create request from an access review or a server-side apply.
 */
export function toAuthorizationAttributes(given: ApiRequest): RequestAttributes {
  const { name, groups } = given?.actingAs ?? {}
  const attributes =
    name === undefined
      ? normalizeRequest(given)
      : {
          ...normalizeRequest({ ...given, user: { name, groups: groups ?? impliedGroups(name) } }),
          isImpersonated: true,
        }
  return attributes.resourceRequest && given.isNameAuthorized
    ? { ...attributes, name: stringOrEmpty(given.name) }
    : attributes
}

/**
 * Marks the name of a create or deletecollection request as visible to the authorizer, as it is in an access review.
 */
export const toAccessReviewRequest = (request: ApiRequest): ApiRequest =>
  request.name && normalizeRequest(request).name === '' ? { ...request, isNameAuthorized: true } : request

function identityOf({ user, groups }: Partial<ApiRequest>): Pick<RequestAttributes, 'user' | 'groups'> {
  if (user === null) return { user: undefined, groups: [] }
  if (user === undefined) return { user: DEFAULT_USER, groups: groups ? listOrEmpty(groups) : DEFAULT_GROUPS }
  if (typeof user === 'string') return { user, groups: listOrEmpty(groups) }
  return { user: stringOrEmpty(user.name), groups: listOrEmpty(user.groups) }
}

const DEFAULT_GROUPS = createUser(DEFAULT_USER).groups ?? []

const stringOrEmpty = (value: unknown): string => (typeof value === 'string' ? value : '')

const listOrEmpty = (value: string[] | undefined): string[] => (Array.isArray(value) ? value : [])
