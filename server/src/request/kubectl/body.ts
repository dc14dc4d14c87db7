/** The parts of a request's body that kube-apiserver checks against the user's permissions after authorization. */
import type { ApiRequest, GrantedRule, RequestBody } from '../../api/request.ts'
import { type Arguments, flagValue } from '../model/flags.ts'
import type { RequestFiles } from '../model/request-files.ts'
import { type FindResource, resolveResourceName } from '../model/resource-words.ts'
import { isRequestMapping, isText } from '../model/value.ts'
import type { KubectlCommand } from './commands.ts'
import type { LineObject } from './objects.ts'

const RBAC = 'rbac.authorization.k8s.io'
export const SIGNING_REQUEST = 'CertificateSigningRequest'
const WRITES: ReadonlySet<string> = new Set(['create', 'update', 'patch'])

/** Which check applies to the body of a request. */
export function findBodyCheck(
  request: Pick<ApiRequest, 'verb' | 'apiGroup' | 'resource' | 'subresource'>,
): 'role' | 'binding' | 'approval' | undefined {
  const { verb, apiGroup, resource, subresource } = request
  if (!WRITES.has(verb)) return undefined
  if (apiGroup === 'certificates.k8s.io' && subresource === 'approval') return 'approval'
  if (apiGroup !== RBAC || subresource) return undefined
  if (resource === 'roles' || resource === 'clusterroles') return 'role'
  return resource === 'rolebindings' || resource === 'clusterrolebindings' ? 'binding' : undefined
}

/**
 * Attaches a body to a kubectl request if kube-apiserver checks the body's content. The body comes from the object's
 * manifest or from the flags of "kubectl create".
 */
export function withRequestBody(
  request: ApiRequest,
  { change, names: argumentKind }: KubectlCommand,
  commandObject: LineObject | undefined,
  args: Arguments,
  files: RequestFiles | undefined,
): ApiRequest {
  const bodyCheck = findBodyCheck(request)
  const setsOwners = argumentKind !== undefined && WRITES.has(request.verb) && commandObject?.body?.ownerReferences
  if (!commandObject || !(bodyCheck || setsOwners)) return request
  const { name } = commandObject
  if (change) return { ...request, body: { name, change } }
  if (bodyCheck === 'approval') return { ...request, body: { name, ...signerOf(commandObject, files) } }
  const bodyFromFlags = bodyCheck === 'role' ? rulesInFlags(args, files?.resource) : roleInFlags(args)
  return { ...request, body: { name, ...(commandObject.body ?? bodyFromFlags) } }
}

/** Finds a CertificateSigningRequest's signerName. Returns {} unless all objects with that name agree. */
function signerOf(about: LineObject, files: RequestFiles | undefined): Partial<RequestBody> {
  const signingRequests = about.body
    ? [about]
    : files?.objectsOfKind?.(SIGNING_REQUEST).filter(({ name }) => name === about.name)
  const [signerName, ...others] = new Set(signingRequests?.map(({ body }) => body?.signerName))
  return signerName && others.length === 0 ? { signerName } : {}
}

function roleInFlags(args: Arguments): Partial<RequestBody> {
  const clusterRole = flagValue(args, '--clusterrole')
  const name = clusterRole ?? flagValue(args, '--role')
  return name === undefined ? {} : { roleRef: { kind: clusterRole === undefined ? 'Role' : 'ClusterRole', name } }
}

/**
 * Builds the rules of "kubectl create role" from flags such as --verb and --resource. Mirrors
 * generateResourcePolicyRules of k8s.io/kubectl 1.35, pkg/cmd/create/create_role.go.
 */
function rulesInFlags({ flags }: Arguments, find: FindResource | undefined): Partial<RequestBody> {
  if (flags.has('--aggregation-rule')) return { rules: [], isAggregated: true }
  const listOf = (flag: string) => flags.get(flag)?.flatMap(({ text }) => text.split(',')) ?? []
  const verbs = listOf('--verb')
  if (verbs.length === 0) return {}
  const resourceNames = listOf('--resource-name')
  const rules = listOf('--resource').map((text): GrantedRule => {
    const [type = '', ...subresource] = text.split('/')
    const { apiGroup, resource } = resolveResourceName(type, find)
    return { verbs, apiGroups: [apiGroup], resources: [[resource, ...subresource].join('/')], resourceNames }
  })
  return { rules: [...rules, { verbs, nonResourceURLs: listOf('--non-resource-url') }] }
}

const isRule = (rule: unknown): boolean =>
  isRequestMapping(rule) && Object.values(rule).every(list => Array.isArray(list) && list.every(isText))

const isOwner = (owner: unknown): boolean =>
  isRequestMapping(owner) && [owner.apiGroup, owner.kind, owner.name].every(isText)

/** Validates a body at runtime, because it can come from a user's document or an untyped caller. */
export const isRequestBody = (body: unknown): body is RequestBody =>
  isRequestMapping(body) &&
  (body.rules === undefined || (Array.isArray(body.rules) && body.rules.every(isRule))) &&
  (body.signerName === undefined || isText(body.signerName)) &&
  (body.ownerReferences === undefined ||
    (Array.isArray(body.ownerReferences) && body.ownerReferences.every(isOwner))) &&
  (body.roleRef === undefined ||
    (isRequestMapping(body.roleRef) && isText(body.roleRef.kind) && isText(body.roleRef.name)))
