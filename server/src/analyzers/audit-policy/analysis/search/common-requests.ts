/**
 * Lists the requests from which the examples in messages are chosen. It includes only requests that real clients send,
 * and puts familiar values first.
 */
import { ANONYMOUS } from '../../../../kubernetes/identities.ts'
import { findResourceInGroup, isBuiltInGroup, isServedAt, resourcesInGroup } from '../../../../kubernetes/resources.ts'
import type { Minor } from '../../../../kubernetes/version.ts'
import type { RequestAttributes } from '../../../../request/model/normalize.ts'
import {
  createFullRequestSpace,
  generateRequestChoices,
  isNamespaceRequest,
  samplePathsOfPattern,
} from './all-requests.ts'
import { listBoxValues, type Part, type RequestKind } from './boxes.ts'
import type { RequestSpace, SearchState } from './distinct-requests.ts'
import { NO_NAMES, type OwnNames } from './own-names.ts'

/**
 * Restricts the search for example requests to those that real clients send. For each attribute (`part`), it first
 * tries the values that the rules list, then familiar values such as the users and namespaces in `clusterNames`.
 */
export function createCommonRequestSpace(
  kind: RequestKind,
  version: Minor,
  clusterNames: OwnNames = NO_NAMES,
): RequestSpace {
  const fullSpace = createFullRequestSpace(kind)
  return {
    ...fullSpace,
    choices: (part, state) =>
      generateRequestChoices(part, state, [
        ...ownValues(part, state),
        ...listCommonValues(part, state, version, clusterNames),
      ]),
    contains: (part, request) =>
      fullSpace.contains(part, request) && isPlain(part, request) && isRealisticRequest(part, request),
    keyOf: request => {
      const { apiGroup, resource, subresource, verb, namespace } = request
      return [
        fullSpace.keyOf(request),
        apiGroup,
        resource,
        subresource,
        verb,
        isNamespaceRequest(request) && namespace,
      ].join(' ')
    },
  }
}

/**
 * Returns the values that the wanted rules list for an attribute, in source order. Empty if any of the rules matches
 * all values.
 */
function ownValues(part: Part, { wanted }: SearchState): string[] {
  if (wanted.some(box => box[part] === undefined)) return []
  const listed = listBoxValues(wanted, part)
  return part === 'path' ? listed.flatMap(url => (/^\/?\*+$/.test(url) ? [] : samplePathsOfPattern(url))) : listed
}

/** Returns familiar values for an attribute that fit the attributes chosen so far, best example first. */
function listCommonValues(
  attribute: Part,
  { request, alive: rulesByPolicy }: SearchState,
  version: Minor,
  clusterNames: OwnNames,
): readonly string[] {
  const { apiGroup, resource, verb, namespace } = request
  switch (attribute) {
    case 'user':
      return [...clusterNames.users, ...USERS]
    case 'apiGroup':
      return GROUPS
    case 'resource': {
      const servedResources = resourcesInGroup(apiGroup).flatMap(apiResource =>
        isServedAt(apiResource, version) ? [apiResource.resource] : [],
      )
      return servedResources.length === 0
        ? ['widgets']
        : [...RESOURCES.filter(name => servedResources.includes(name)), ...servedResources]
    }
    case 'subresource': {
      const subresources = [...(findResourceInGroup(apiGroup, resource)?.subresources.values() ?? [])]
      return ['', ...subresources.flatMap(subresource => (isServedAt(subresource, version) ? [subresource.name] : []))]
    }
    case 'namespace':
      return [
        ...clusterNames.namespaces,
        ...NAMESPACES,
        ...(isNamespaceRequest(request) ? listBoxValues(rulesByPolicy.flat(), 'name') : []),
        '',
      ]
    case 'name':
      if (isNamespaceRequest(request)) return [namespace]
      return verb === 'list' || verb === 'watch' ? [''] : [NAMES.get(resource) ?? 'web']
    default:
      return attribute === 'path' ? PATHS : []
  }
}

/** Human users come first because they make the most natural examples. */
const USERS = ['alice', 'bob', 'system:serviceaccount:shop:web', 'system:node:node-1', ANONYMOUS]
const GROUPS = ['', 'apps', 'batch', 'rbac.authorization.k8s.io', 'coordination.k8s.io', 'example.com']
const RESOURCES = ['pods', 'configmaps', 'services', 'secrets', 'nodes', 'deployments', 'jobs', 'roles', 'ingresses']
const NAMESPACES = ['shop', 'dev', 'team-a', 'kube-system']
const PATHS = ['/version', '/healthz', '/readyz', '/metrics', '/api', '/openapi/v2', '/login']
const NAMES: ReadonlyMap<string, string> = new Map([
  ['pods', 'web-0'],
  ['nodes', 'node-1'],
  ['secrets', 'db'],
  ['configmaps', 'settings'],
  ['widgets', 'gear'],
])

/**
 * Checks that the attribute is set and has no "*". Rules sometimes list "*" as a mistaken wildcard, but no real request
 * has that value.
 */
const isPlain = (part: Part, request: RequestAttributes): boolean =>
  part === 'groups' ? request.groups.every(isPlainValue) : isPlainValue(request[part])

const isPlainValue = (value: string | undefined): boolean => value !== undefined && !value.includes('*')

/**
 * Checks whether real clients send this value of `attribute`, given the attributes chosen before it: a request for
 * nodes has no namespace, for example. Unknown custom resources are assumed to be namespaced, with all verbs.
 */
function isRealisticRequest(attribute: Part, request: RequestAttributes): boolean {
  const { apiGroup, resource, subresource, verb, namespace, name } = request
  if (!request.resourceRequest) return true
  const apiResource = findResourceInGroup(apiGroup, resource)
  const requestTarget = subresource === '' ? apiResource : apiResource?.subresources.get(subresource)
  const isList = subresource === '' && (verb === 'list' || verb === 'watch')
  const isNameless = subresource === '' && (verb === 'create' || verb === 'deletecollection')
  switch (attribute) {
    case 'resource':
    case 'subresource':
      return requestTarget !== undefined || !isBuiltInGroup(apiGroup)
    case 'verb':
      return requestTarget?.verbs?.includes(verb) ?? verb !== ''
    case 'namespace':
      // In a request for a single Namespace object, the namespace equals the object's name.
      if (isNamespaceRequest(request)) return (namespace === '') === (isList || isNameless)
      return apiResource?.namespaced === false ? namespace === '' : namespace !== '' || isList
    case 'name':
      if (isNamespaceRequest(request) && namespace !== '') return name === namespace
      return name !== '' || isList || isNameless
    default:
      return true
  }
}
