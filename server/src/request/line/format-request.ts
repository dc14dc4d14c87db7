import type { ApiRequest, Request } from '../../api/request.ts'
import { impliedGroups, parseServiceAccountUser } from '../../kubernetes/identities.ts'
import { findResourceInGroup } from '../../kubernetes/resources.ts'
import { ANY_NAMESPACE, isScopeCutOff, normalizeRequest, type RequestAttributes } from '../model/normalize.ts'
import { DEFAULT_USER } from '../model/user.ts'
import { formatConnection } from './connection.ts'
import { formatMount } from './mount.ts'

/** For a sentence: "get pods/log web-0 in shop by alice (dev)", "get /healthz by system:anonymous". */
export function formatRequest(request: ApiRequest): string {
  const attributes = normalizeRequest(request)
  const who = formatRequestUser(attributes)
  return `${formatVerbAndTarget(attributes)} ${who === undefined ? 'without a user' : `by ${who}`}${formatActing(request)}`
}

/** For a title: "get pods/log web-0 in shop · alice (dev)", "list pods in shop as any user", "shop/web → db/postgres TCP 5432". */
export function formatRequestTitle(request: Request): string {
  if ('from' in request) return formatConnection(request)
  if ('volume' in request) return formatMount(request)
  const attributes = normalizeRequest(request)
  const separator = attributes.user === DEFAULT_USER && !request.actingAs ? 'as' : '·'
  const accountName = request.hasUnknownAccountNamespace
    ? parseServiceAccountUser(attributes.user ?? '')?.name
    : undefined
  const target = formatVerbAndTarget(
    isScopeCutOff(request) ? { ...attributes, namespace: 'an unknown scope' } : attributes,
  )
  return `${target} ${separator} ${accountName ?? formatRequestUser(attributes) ?? 'no user'}${formatActing(request)}`
}

/** "deployments.apps/scale": plural, group unless it is the core group, subresource. */
export function formatResource(request: Pick<RequestAttributes, 'apiGroup' | 'resource' | 'subresource'>): string {
  const { apiGroup, resource, subresource } = request
  return resource + (apiGroup && `.${apiGroup}`) + (subresource && `/${subresource}`)
}

export function formatVerbAndTarget(request: RequestAttributes): string {
  const verb = request.verb || '(no verb)'
  if (!request.resourceRequest) return `${verb} ${request.path || '(no path)'}`
  return [verb, formatResource(request), request.name, formatPlace(request)].filter(Boolean).join(' ')
}

const OF_MANY: ReadonlySet<string> = new Set(['list', 'watch', 'deletecollection', '*'])

/**
 * Formats the namespace: "in shop", "in all namespaces". Empty for a Namespace object, where it would repeat the name.
 */
function formatPlace({ apiGroup, resource, namespace, name, verb }: RequestAttributes): string {
  if (apiGroup === '' && resource === 'namespaces' && namespace === name) return ''
  if (namespace !== '') return `in ${namespace === ANY_NAMESPACE ? 'any namespace' : namespace}`
  const isNamespaced = resource === '*' || findResourceInGroup(apiGroup, resource)?.namespaced
  return OF_MANY.has(verb) && isNamespaced ? 'in all namespaces' : ''
}

/** " acting as alice (dev)" */
const formatActing = ({ actingAs }: ApiRequest): string =>
  actingAs ? ` acting as ${formatRequestUser({ user: actingAs.name, groups: actingAs.groups ?? [] })}` : ''

/** Formats a user as "alice (dev)", omitting implied groups. Returns undefined if there is no user. */
export function formatRequestUser({ user, groups }: Pick<RequestAttributes, 'user' | 'groups'>): string | undefined {
  if (user === undefined) return undefined
  const implied = impliedGroups(user)
  const explicitGroups = groups.filter(group => !implied.includes(group))
  const name = user === DEFAULT_USER ? 'any user' : user
  return (name || '""') + (explicitGroups.length > 0 ? ` (${explicitGroups.join(', ')})` : '')
}
