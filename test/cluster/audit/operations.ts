/** Operations of `coverage`, each with all requests that can have its effect on one resource. */
import type { HttpRequest } from '../control-plane/api-client.ts'

type Effect = 'create' | 'change' | 'delete'

export interface Operation {
  /** That of `coverage`. */
  readonly id: string
  readonly effects: readonly Effect[]
  readonly resource: string
  readonly namespace?: string
  /** A valid object without metadata. */
  readonly object: { readonly apiVersion: string; readonly kind: string; readonly [field: string]: unknown }
}

const RBAC = 'rbac.authorization.k8s.io/v1'
const POD = { apiVersion: 'v1', kind: 'Pod', spec: { containers: [{ name: 'web', image: 'web' }] } }
const BINDING = { apiVersion: RBAC, kind: 'ClusterRoleBinding', roleRef: { kind: 'ClusterRole', name: 'view' } }
const WRITE = ['create', 'change'] as const
const namespace = 'default'

// biome-ignore format: one operation in a line
export const OPERATIONS: readonly Operation[] = [
  { id: 'create-pod', effects: ['create'], resource: 'pods', namespace, object: POD },
  { id: 'delete-pods', effects: ['delete'], resource: 'pods', namespace, object: POD },
  { id: 'write-secret', effects: WRITE, resource: 'secrets', namespace, object: { apiVersion: 'v1', kind: 'Secret' } },
  { id: 'write-configmap', effects: WRITE, resource: 'configmaps', namespace, object: { apiVersion: 'v1', kind: 'ConfigMap' } },
  { id: 'bind-roles', effects: WRITE, resource: 'clusterrolebindings', object: BINDING },
  { id: 'change-roles', effects: WRITE, resource: 'clusterroles', object: { apiVersion: RBAC, kind: 'ClusterRole' } },
]

function formatCollectionPath({ object: { apiVersion }, namespace, resource }: Operation): string {
  const scope = namespace === undefined ? '' : `/namespaces/${namespace}`
  return `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}${scope}/${resource}`
}

/** The request that creates the object "old", which the other requests expect. */
export const createOldObject = (operation: Operation): HttpRequest => ({
  method: 'POST',
  path: formatCollectionPath(operation),
  body: { ...operation.object, metadata: { name: 'old' } },
})

export interface Attempt extends HttpRequest {
  readonly title: string
}

/** Dry runs. An attempt has the effect if it succeeds: PUT can create only some kinds, for example. */
export function listAttempts(operation: Operation): Attempt[] {
  const attempt = (title: string, method: string, suffix: string, name?: string): Attempt => ({
    title,
    method,
    path: `${formatCollectionPath(operation)}${suffix}?dryRun=All&fieldManager=test`,
    ...(name !== undefined && { body: { ...operation.object, metadata: { name, labels: { changed: 'yes' } } } }),
    ...(method === 'PATCH' && { headers: { 'Content-Type': 'application/apply-patch+yaml' } }),
  })
  const attempts: Record<Effect, Attempt[]> = {
    create: [
      attempt('POST creates', 'POST', '', 'new'),
      attempt('PUT creates', 'PUT', '/new', 'new'),
      attempt('PATCH creates', 'PATCH', '/new', 'new'),
    ],
    change: [attempt('PUT changes', 'PUT', '/old', 'old'), attempt('PATCH changes', 'PATCH', '/old', 'old')],
    delete: [attempt('DELETE deletes one', 'DELETE', '/old'), attempt('DELETE deletes all', 'DELETE', '')],
  }
  return operation.effects.flatMap(effect => attempts[effect])
}
