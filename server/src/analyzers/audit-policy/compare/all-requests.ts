import { ANONYMOUS, AUTHENTICATED, impliedGroups, isImpliedGroup } from '../../../kubernetes/identities.ts'
import { isLongRunning } from '../../../kubernetes/long-running.ts'
import { urlPatternPrefix } from '../../../kubernetes/url-patterns.ts'
import type { RequestAttributes } from '../../../request/normalize.ts'
import { AGGREGATED_GROUPS } from '../evaluate/evaluate.ts'
import { listBoxValues, type MatchBox, type Part, type RequestKind } from './boxes.ts'
import type { RequestSpace, SearchState } from './distinct-requests.ts'

/** Creates the search space of all requests that kube-apiserver can derive from an HTTP method and a URL. */
export const createFullRequestSpace = (kind: RequestKind): RequestSpace => ({
  start: {
    ...{ user: undefined, groups: [], verb: '', resourceRequest: kind === 'resource', path: '' },
    ...{ apiGroup: '', apiVersion: '', resource: '', subresource: '', namespace: '', name: '' },
  },
  parts:
    kind === 'url'
      ? ['user', 'groups', 'path', 'verb']
      : ['user', 'groups', 'apiGroup', 'resource', 'subresource', 'verb', 'namespace', 'name'],
  choices: (part, state) => generateRequestChoices(part, state),
  contains(part, request) {
    if (part === 'verb') return (request.resourceRequest ? VERBS : METHODS).includes(request.verb)
    if (part === 'path') return request.path.startsWith('/')
    return part !== 'name' || hasUrl(request)
  },
  keyOf: request =>
    [
      ...[request.user === undefined, isLongRunning(request), request.resourceRequest && request.verb],
      ...[AGGREGATED_GROUPS.has(request.apiGroup), request.subresource === ''],
      isNamespaceRequest(request) && `${request.namespace} ${NAMESPACE_SUBRESOURCES.includes(request.subresource)}`,
    ].join(),
})

/** An OPTIONS request has the verb "". */
const VERBS = ['get', 'list', 'create', 'update', 'patch', 'delete', 'watch', 'deletecollection', '']

/** The verb of a non-resource request is its HTTP method. */
const METHODS = ['get', 'post', 'put', 'patch', 'delete', 'head', 'options']

/** In /namespaces/NAME/SEGMENT, any other segment is a namespaced resource, not a subresource of the Namespace. */
const NAMESPACE_SUBRESOURCES = ['', 'status', 'finalize']

export const isNamespaceRequest = ({ apiGroup, resource }: RequestAttributes): boolean =>
  apiGroup === '' && resource === 'namespaces'

/**
 * Checks whether some URL produces these request attributes. Mirrors NewRequestInfo (k8s.io/apiserver
 * pkg/endpoints/request): without a name, get becomes list and delete becomes deletecollection.
 */
function hasUrl(request: RequestAttributes): boolean {
  const { verb, subresource, namespace, name } = request
  // A list gets its name from a field selector.
  const isCollection =
    subresource === '' && (name === '' || verb === 'list' || (verb === 'watch' && namespace !== name))
  if (
    isNamespaceRequest(request) &&
    (namespace !== (isCollection ? '' : name) || !NAMESPACE_SUBRESOURCES.includes(subresource))
  )
    return false
  if (subresource !== '') return name !== '' && verb !== 'list' && verb !== 'deletecollection'
  return name === '' ? verb !== 'get' && verb !== 'delete' : verb !== 'create' && verb !== 'deletecollection'
}

/**
 * Yields copies of the current request with `part` set: first to each `preferred` value, then to one value of each
 * equivalence class.
 */
export function* generateRequestChoices(part: Part, state: SearchState, preferred: readonly string[] = []) {
  const { request } = state
  if (part === 'groups') return yield* withGroups(state)
  const choose = (value: string) =>
    part === 'user' ? { ...request, user: value, groups: impliedGroups(value) } : { ...request, [part]: value }
  const first = new Set(preferred)
  for (const value of first) yield choose(value)
  for (const value of new Set(listCandidateValues(part, state.alive.flat(), request)))
    if (!first.has(value)) yield choose(value)
  // The request without a user represents failed authentication.
  if (part === 'user') yield request
}

/**
 * Returns the values to try for a request attribute: values that the rules list, values that produce different events
 * (such as exec), and an unlisted value that represents all others.
 */
function listCandidateValues(
  part: Exclude<Part, 'groups'>,
  boxes: readonly MatchBox[],
  request: RequestAttributes,
): string[] {
  const listed = listBoxValues(boxes, part)
  const taken = new Set(listed)
  const unlistedLike = (example: string) => makeUnlistedValue(example, taken)
  switch (part) {
    case 'user':
      return [unlistedLike('alice'), ...usersWithGroups(boxes).map(unlistedLike), ...listed, ANONYMOUS]
    case 'apiGroup':
      return [...listed, unlistedLike('example.com')]
    case 'resource':
      return [...listed, unlistedLike('widgets')]
    case 'subresource':
      return ['', ...listed, 'exec', unlistedLike('status')]
    case 'verb':
      return request.resourceRequest ? VERBS : METHODS
    case 'namespace':
      return [
        ...listed,
        unlistedLike('elsewhere'),
        ...(isNamespaceRequest(request) ? ['', ...listBoxValues(boxes, 'name')] : []),
      ]
    case 'name':
      return ['', ...listed, unlistedLike('other'), request.namespace]
    case 'path':
      return [...listed, '/*', '/debug/pprof/*'].flatMap(url => samplePathsOfPattern(url, taken))
  }
}

/** Returns `example`, with a numeric suffix if that is needed to avoid the `taken` values. */
function makeUnlistedValue(example: string, taken: ReadonlySet<string>): string {
  let value = example
  for (let number = 2; taken.has(value); number++) value = `${example}${number}`
  return value
}

/**
 * Returns sample paths that match a URL pattern. For a wildcard, the last path represents all paths that no rule lists.
 */
export function samplePathsOfPattern(url: string, taken: ReadonlySet<string> = new Set()): string[] {
  const prefix = urlPatternPrefix(url)
  if (prefix === undefined) return [url]
  const known = prefix.endsWith('/') ? [`${prefix}status`, prefix] : [prefix, `${prefix}/status`]
  return [...known, `${prefix}x`, makeUnlistedValue(`${prefix}~`, taken)]
}

/** Returns sample users whose names imply groups: service accounts, a node and a bootstrap token. */
function usersWithGroups(boxes: readonly MatchBox[]): string[] {
  const namespaces = listBoxValues(boxes, 'groups').flatMap(
    group => /^system:serviceaccounts:(.+)$/.exec(group)?.[1] ?? [],
  )
  const accounts = [...namespaces, makeUnlistedValue('shop', new Set(namespaces))]
  return [
    ...accounts.map(name => `system:serviceaccount:${name}:default`),
    'system:node:node-1',
    'system:bootstrap:abcdef',
  ]
}

/**
 * Yields the request, then variants whose user has extra groups. One extra group per policy is enough: the deciding
 * rule needs only one, and removing the others cannot make an earlier rule match. Service accounts and nodes get extra
 * groups only if a rule lists them as users.
 */
function* withGroups({ request, alive, wanted }: SearchState): Generator<RequestAttributes> {
  yield request
  const isPerson = request.groups[0] === AUTHENTICATED
  if (!isPerson && !alive.flat().some(({ user }) => user)) return
  const groupsIn = (boxes: readonly MatchBox[]) => {
    const withUser = boxes.filter(({ user }) => user)
    // An implied group, such as system:nodes, is added to other users only if a rule lists both the user and the group.
    const groups = [
      ...listBoxValues(boxes, 'groups').filter(group => !isImpliedGroup(group)),
      ...listBoxValues(withUser, 'groups'),
    ]
    return [...new Set(groups)].filter(group => !request.groups.includes(group))
  }
  const listedGroups = groupsIn(alive.flat())
  const adding = (...groups: string[]) => ({ ...request, groups: [...groups, ...request.groups] })
  for (const group of listedGroups) yield adding(group)
  if (alive.length < 2) return
  for (const group of groupsIn(wanted))
    for (const otherGroup of listedGroups) if (otherGroup !== group) yield adding(group, otherGroup)
}
