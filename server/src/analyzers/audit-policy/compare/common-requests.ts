/** Which requests are good examples: those that clients send, the best known first. */
import { ANONYMOUS } from '../../../kubernetes/identities.ts'
import { findResourceInGroup, isBuiltInGroup, isServedAt, resourcesInGroup } from '../../../kubernetes/resources.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import type { RequestAttributes } from '../../../request/normalize.ts'
import {
  createFullRequestSpace,
  generateRequestChoices,
  isNamespaceRequest,
  samplePathsOfPattern,
} from './all-requests.ts'
import { listBoxValues, type Part, type RequestKind } from './boxes.ts'
import type { RequestSpace, SearchState } from './distinct-requests.ts'
import { NO_NAMES, type OwnNames } from './own-names.ts'

export function createCommonRequestSpace(
  kind: RequestKind,
  version: Minor,
  clusterNames: OwnNames = NO_NAMES,
): RequestSpace {
  const fullSpace = createFullRequestSpace(kind)
  return {
    ...fullSpace,
    choices: (part, state) =>
      generateRequestChoices(part, state, [...ownValues(part, state), ...common(part, state, version, clusterNames)]),
    contains: (part, request) => fullSpace.contains(part, request) && isPlain(part, request) && isSent(part, request),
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

/** A rule's own values come first, in its order. */
function ownValues(part: Part, { wanted }: SearchState): string[] {
  if (wanted.some(box => box[part] === undefined)) return []
  const listed = listBoxValues(wanted, part)
  return part === 'path' ? listed.flatMap(url => (/^\/?\*+$/.test(url) ? [] : samplePathsOfPattern(url))) : listed
}

function common(
  part: Part,
  { request, alive }: SearchState,
  version: Minor,
  clusterNames: OwnNames,
): readonly string[] {
  const { apiGroup, resource, verb, namespace } = request
  switch (part) {
    case 'user':
      return [...clusterNames.users, ...USERS]
    case 'apiGroup':
      return GROUPS
    case 'resource': {
      const served = resourcesInGroup(apiGroup).flatMap(apiResource =>
        isServedAt(apiResource, version) ? [apiResource.resource] : [],
      )
      return served.length === 0 ? ['widgets'] : [...RESOURCES.filter(name => served.includes(name)), ...served]
    }
    case 'subresource': {
      const subresources = [...(findResourceInGroup(apiGroup, resource)?.subresources.values() ?? [])]
      return ['', ...subresources.flatMap(subresource => (isServedAt(subresource, version) ? [subresource.name] : []))]
    }
    case 'namespace':
      return [
        ...clusterNames.namespaces,
        ...NAMESPACES,
        ...(isNamespaceRequest(request) ? listBoxValues(alive.flat(), 'name') : []),
        '',
      ]
    case 'name':
      if (isNamespaceRequest(request)) return [namespace]
      return verb === 'list' || verb === 'watch' ? [''] : [NAMES.get(resource) ?? 'web']
    default:
      return part === 'path' ? PATHS : []
  }
}

/** People first, as readers of an example expect, then the users of the cluster itself. */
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

/** Rules can list values that no request has: a star that was meant as a wildcard. */
const isPlain = (part: Part, request: RequestAttributes): boolean =>
  part === 'groups' ? request.groups.every(isPlainValue) : isPlainValue(request[part])

const isPlainValue = (value: string | undefined): boolean => value !== undefined && !value.includes('*')

/** Whether clients send such a request. Unknown custom resources are assumed to be namespaced, with all verbs. */
function isSent(part: Part, request: RequestAttributes): boolean {
  const { apiGroup, resource, subresource, verb, namespace, name } = request
  if (!request.resourceRequest) return true
  const known = findResourceInGroup(apiGroup, resource)
  const requestTarget = subresource === '' ? known : known?.subresources.get(subresource)
  const isList = subresource === '' && (verb === 'list' || verb === 'watch')
  const isNameless = subresource === '' && (verb === 'create' || verb === 'deletecollection')
  switch (part) {
    case 'resource':
    case 'subresource':
      return requestTarget !== undefined || !isBuiltInGroup(apiGroup)
    case 'verb':
      return requestTarget?.verbs?.includes(verb) ?? verb !== ''
    case 'namespace':
      // A Namespace is in the namespace of its name.
      if (isNamespaceRequest(request)) return (namespace === '') === (isList || isNameless)
      return known?.namespaced === false ? namespace === '' : namespace !== '' || isList
    case 'name':
      if (isNamespaceRequest(request) && namespace !== '') return name === namespace
      return name !== '' || isList || isNameless
    default:
      return true
  }
}
