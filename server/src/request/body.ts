/** The parts of a request's body that kube-apiserver checks against the user's permissions after authorization. */
import type { ApiRequest, GrantedRule, RequestBody } from '../api/request.ts'
import { isFields, isText } from './document/value.ts'
import { type Arguments, flagValue } from './flags.ts'
import type { KubectlCommand } from './kubectl/commands.ts'
import type { LineObject } from './kubectl/objects.ts'
import { type FindResource, resourceNamed } from './resource-words.ts'

const RBAC = 'rbac.authorization.k8s.io'
const WRITES: ReadonlySet<string> = new Set(['create', 'update', 'patch'])

/** Which check applies to the body of a request. */
export function checkedBody(
  request: Pick<ApiRequest, 'verb' | 'apiGroup' | 'resource' | 'subresource'>,
): 'role' | 'binding' | 'approval' | undefined {
  const { verb, apiGroup, resource, subresource } = request
  if (!WRITES.has(verb)) return undefined
  if (apiGroup === 'certificates.k8s.io' && subresource === 'approval') return 'approval'
  if (apiGroup !== RBAC || subresource) return undefined
  if (resource === 'roles' || resource === 'clusterroles') return 'role'
  return resource === 'rolebindings' || resource === 'clusterrolebindings' ? 'binding' : undefined
}

/** A request of kubectl with the body that the object's file or the flags of "kubectl create" describe. */
export function withBody(
  request: ApiRequest,
  { change }: KubectlCommand,
  about: LineObject | undefined,
  args: Arguments,
  find: FindResource | undefined,
): ApiRequest {
  const checked = checkedBody(request)
  if (!checked || !about) return request
  if (change) return { ...request, body: { name: about.name, change } }
  const inFlags = checked === 'role' ? rulesInFlags(args, find) : roleInFlags(args)
  return { ...request, body: { name: about.name, ...(about.body ?? inFlags) } }
}

function roleInFlags(args: Arguments): Partial<RequestBody> {
  const clusterRole = flagValue(args, '--clusterrole')
  const name = clusterRole ?? flagValue(args, '--role')
  return name === undefined ? {} : { roleRef: { kind: clusterRole === undefined ? 'Role' : 'ClusterRole', name } }
}

/** Mirrors generateResourcePolicyRules of k8s.io/kubectl 1.35, pkg/cmd/create/create_role.go. */
function rulesInFlags({ flags }: Arguments, find: FindResource | undefined): Partial<RequestBody> {
  if (flags.has('--aggregation-rule')) return { rules: [], isAggregated: true }
  const listOf = (flag: string) => flags.get(flag)?.flatMap(({ text }) => text.split(',')) ?? []
  const verbs = listOf('--verb')
  if (verbs.length === 0) return {}
  const resourceNames = listOf('--resource-name')
  const rules = listOf('--resource').map((text): GrantedRule => {
    const [type = '', ...subresource] = text.split('/')
    const { apiGroup, resource } = resourceNamed(type, find)
    return { verbs, apiGroups: [apiGroup], resources: [[resource, ...subresource].join('/')], resourceNames }
  })
  return { rules: [...rules, { verbs, nonResourceURLs: listOf('--non-resource-url') }] }
}

const isRule = (rule: unknown): boolean =>
  isFields(rule) && Object.values(rule).every(list => Array.isArray(list) && list.every(isText))

/** Documents and callers without types can pass anything. */
export const isBody = (body: unknown): body is RequestBody =>
  isFields(body) &&
  (body.rules === undefined || (Array.isArray(body.rules) && body.rules.every(isRule))) &&
  (body.roleRef === undefined || (isFields(body.roleRef) && isText(body.roleRef.kind) && isText(body.roleRef.name)))
