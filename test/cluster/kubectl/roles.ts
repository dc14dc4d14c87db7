/** Grants a user exactly the permissions for some requests. */
import assert from 'node:assert/strict'
import type { ApiRequest } from '../../../server/src/index.ts'
import type { Cluster } from '../control-plane/cluster.ts'
import type { KubernetesObject } from './objects.ts'

export type Permission = Omit<ApiRequest, 'fallbackVerb'>

/** One permission for each request, and one for the verb that kubectl tries if that request is denied. */
export const listPermissions = (requests: readonly ApiRequest[]): Permission[] =>
  requests.flatMap(({ fallbackVerb, ...request }) =>
    fallbackVerb ? [request, { ...request, verb: fallbackVerb }] : [request],
  )

const RBAC = 'rbac.authorization.k8s.io'

/** A role and a binding for each namespace of the permissions, and for the cluster scope. */
export function buildRoles(permissions: readonly Permission[], user: string): KubernetesObject[] {
  return [...groupByNamespace(permissions)].flatMap(([namespace, own]) => {
    const kind = namespace ? 'Role' : 'ClusterRole'
    const common = { apiVersion: `${RBAC}/v1`, metadata: { name: user, ...(namespace && { namespace }) } }
    const roleRef = { apiGroup: RBAC, kind, name: user }
    return [
      { ...common, kind, rules: own.map(buildRule) },
      { ...common, kind: `${kind}Binding`, roleRef, subjects: [{ apiGroup: RBAC, kind: 'User', name: user }] },
    ]
  })
}

function groupByNamespace(permissions: readonly Permission[]): Map<string, Permission[]> {
  const groups = new Map<string, Permission[]>()
  for (const permission of permissions) {
    const { namespace = '' } = permission
    groups.set(namespace, [...(groups.get(namespace) ?? []), permission])
  }
  return groups
}

function buildRule({ verb, apiGroup = '', resource, subresource, name, path }: Permission) {
  if (!resource) return { verbs: [verb], nonResourceURLs: [path] }
  const resources = [subresource ? `${resource}/${subresource}` : resource]
  return { verbs: [verb], apiGroups: [apiGroup], resources, ...(name && { resourceNames: [name] }) }
}

/** Rejects until the authorizer has seen all roles and bindings of `buildRoles`. */
export async function assertPermissions(cluster: Cluster, permissions: readonly Permission[], user: string) {
  for (const [first] of groupByNamespace(permissions).values()) {
    const attributes = first?.resource
      ? { resourceAttributes: { ...first, group: first.apiGroup } }
      : { nonResourceAttributes: first }
    const path = '/apis/authorization.k8s.io/v1/subjectaccessreviews?fieldValidation=Ignore'
    const { text } = await cluster.request({ method: 'POST', path, body: { spec: { user, ...attributes } } })
    assert(JSON.parse(text).status.allowed, text)
  }
}
