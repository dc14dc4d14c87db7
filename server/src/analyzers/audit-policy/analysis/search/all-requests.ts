import { ANONYMOUS, AUTHENTICATED, impliedGroups, isImpliedGroup } from '../../../../kubernetes/identities.ts'
import { isLongRunning } from '../../../../kubernetes/long-running.ts'
import { urlPatternPrefix } from '../../../../kubernetes/url-patterns.ts'
import type { RequestAttributes } from '../../../../request/model/normalize.ts'
import { AGGREGATED_GROUPS } from '../../evaluate/evaluate.ts'
import { listBoxValues, type MatchBox, type Part, type RequestKind } from './boxes.ts'
import type { RequestSpace, SearchState } from './distinct-requests.ts'

/**
 * Describes how to enumerate all requests that kube-apiserver can derive from an HTTP method and a URL. The search
 * assigns the attributes in the order of `parts`, and `contains` rejects impossible values. `keyOf` keeps apart
 * requests that match the same rules but can log different events or take different values later.
 */
export const createFullRequestSpace = (kind: RequestKind): RequestSpace => ({
  start: {
    user: undefined,
    groups: [],
    verb: '',
    resourceRequest: kind === 'resource',
    path: '',
    apiGroup: '',
    apiVersion: '',
    resource: '',
    subresource: '',
    namespace: '',
    name: '',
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
      request.user === undefined,
      isLongRunning(request),
      request.resourceRequest && request.verb,
      AGGREGATED_GROUPS.has(request.apiGroup),
      request.subresource === '',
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
 * Yields copies of the current request with one attribute, such as the verb, set: first to each `preferred` value, then
 * to each further value that the audit rules can tell apart.
 */
export function* generateRequestChoices(attribute: Part, state: SearchState, preferred: readonly string[] = []) {
  const { request } = state
  if (attribute === 'groups') return yield* generateGroupVariants(state)
  const withValue = (value: string) =>
    attribute === 'user'
      ? { ...request, user: value, groups: impliedGroups(value) }
      : { ...request, [attribute]: value }
  const preferredValues = new Set(preferred)
  for (const value of preferredValues) yield withValue(value)
  for (const value of new Set(listCandidateValues(attribute, state.alive.flat(), request)))
    if (!preferredValues.has(value)) yield withValue(value)
  // The request without a user represents failed authentication.
  if (attribute === 'user') yield request
}

/**
 * Returns the values to try for a request attribute: values that the rules list, values that produce different events
 * (such as exec), and an unlisted value that represents all others.
 */
function listCandidateValues(
  attribute: Exclude<Part, 'groups'>,
  flatRules: readonly MatchBox[],
  request: RequestAttributes,
): string[] {
  const listedValues = listBoxValues(flatRules, attribute)
  const takenValues = new Set(listedValues)
  const unlistedLike = (example: string) => makeUnlistedValue(example, takenValues)
  switch (attribute) {
    case 'user':
      return [unlistedLike('alice'), ...usersWithGroups(flatRules).map(unlistedLike), ...listedValues, ANONYMOUS]
    case 'apiGroup':
      return [...listedValues, unlistedLike('example.com')]
    case 'resource':
      return [...listedValues, unlistedLike('widgets')]
    case 'subresource':
      return ['', ...listedValues, 'exec', unlistedLike('status')]
    case 'verb':
      return request.resourceRequest ? VERBS : METHODS
    case 'namespace':
      return [
        ...listedValues,
        unlistedLike('elsewhere'),
        ...(isNamespaceRequest(request) ? ['', ...listBoxValues(flatRules, 'name')] : []),
      ]
    case 'name':
      return ['', ...listedValues, unlistedLike('other'), request.namespace]
    case 'path':
      return [...listedValues, '/*', '/debug/pprof/*'].flatMap(url => samplePathsOfPattern(url, takenValues))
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
function usersWithGroups(flatRules: readonly MatchBox[]): string[] {
  const namespaces = listBoxValues(flatRules, 'groups').flatMap(
    group => /^system:serviceaccounts:(.+)$/.exec(group)?.[1] ?? [],
  )
  const accountNamespaces = [...namespaces, makeUnlistedValue('shop', new Set(namespaces))]
  return [
    ...accountNamespaces.map(name => `system:serviceaccount:${name}:default`),
    'system:node:node-1',
    'system:bootstrap:abcdef',
  ]
}

/**
 * Yields the request, then copies whose user is also in groups that the still matching audit rules list: alice, then
 * alice in "developers". One extra group per policy is enough, because a rule needs only one of its userGroups.
 */
function* generateGroupVariants({
  request,
  alive: rulesByPolicy,
  wanted: rulesOfInterest,
}: SearchState): Generator<RequestAttributes> {
  yield request
  // Service accounts and nodes have their own group first. They get extra groups only if a rule lists them as users.
  const isHumanUser = request.groups[0] === AUTHENTICATED
  if (!isHumanUser && !rulesByPolicy.flat().some(({ user }) => user)) return
  const listExtraGroups = (flatRules: readonly MatchBox[]) => {
    const rulesWithUsers = flatRules.filter(({ user }) => user)
    // An implied group, such as system:nodes, is added to other users only if a rule lists both the user and the group.
    const groups = [
      ...listBoxValues(flatRules, 'groups').filter(group => !isImpliedGroup(group)),
      ...listBoxValues(rulesWithUsers, 'groups'),
    ]
    return [...new Set(groups)].filter(group => !request.groups.includes(group))
  }
  const listedGroups = listExtraGroups(rulesByPolicy.flat())
  const withExtraGroups = (...groups: string[]) => ({ ...request, groups: [...groups, ...request.groups] })
  for (const group of listedGroups) yield withExtraGroups(group)
  // Pairs of groups only matter when two policies are compared, whose deciding rules may need different groups.
  if (rulesByPolicy.length < 2) return
  for (const group of listExtraGroups(rulesOfInterest))
    for (const otherGroup of listedGroups) if (otherGroup !== group) yield withExtraGroups(group, otherGroup)
}
