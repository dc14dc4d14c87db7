/** Requests whose events are compared. Writes are dry runs, so each request gets the same answer every time. */
import type { HttpRequest } from '../control-plane/api-client.ts'

export interface SampleRequest extends HttpRequest {
  readonly method: string
  readonly title: string
  /** The test checks it, so that the title stays true. */
  readonly status: number
  /** One of the usual senders by default. */
  readonly sender?: 'denied' | 'invalid token'
}

const CORE = '/api/v1/namespaces/default'
const RBAC = '/apis/rbac.authorization.k8s.io/v1'
const DRY = '?dryRun=All'

const named = (name: string) => ({ metadata: { name } })
const OLD = named('old')
const NEW = named('new')
const OPTIONS = { dryRun: ['All'] }
/** Kubernetes 1.25 fails to delete a collection if the options have no type. */
const TYPED_OPTIONS = { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'DeleteOptions', ...OPTIONS }
const MERGE = { headers: { 'Content-Type': 'application/merge-patch+json' }, body: { data: { a: 'b' } } }
const APPLY = { headers: { 'Content-Type': 'application/apply-patch+yaml' } }
const APPLY_PATH = `${CORE}/configmaps/new${DRY}&fieldManager=test`
const REVIEW = { spec: { nonResourceAttributes: { verb: 'get', path: '/' } } }

type Row = readonly [title: string, status: number, method: string, path: string, rest?: Partial<SampleRequest>]

// biome-ignore format: one request in a line
const ROWS: readonly Row[] = [
  ['get a ConfigMap', 200, 'GET', `${CORE}/configmaps/old`],
  ['get a Secret', 200, 'GET', `${CORE}/secrets/old`],
  ['get a Namespace', 200, 'GET', CORE],
  ['get a ClusterRole', 200, 'GET', `${RBAC}/clusterroles/old`],
  ['get a subresource', 200, 'GET', `${CORE}/pods/old/status`],
  ['get the log of a pod', 204, 'GET', `${CORE}/pods/old/log`],
  ['list in a namespace', 200, 'GET', '/apis/apps/v1/namespaces/default/deployments'],
  ['list in all namespaces', 200, 'GET', '/api/v1/pods'],
  ['list by name', 200, 'GET', `${CORE}/configmaps?fieldSelector=metadata.name%3Dold`],
  // This version is too old, so the watch ends at once.
  ['watch', 200, 'GET', '/api/v1/namespaces/kube-system/endpoints?watch=true&resourceVersion=1&timeoutSeconds=1'],
  ['create', 201, 'POST', `${CORE}/secrets${DRY}`, { body: NEW }],
  ['create a review', 201, 'POST', '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews', { body: REVIEW }],
  ['update', 200, 'PUT', `${CORE}/configmaps/old${DRY}`, { body: OLD }],
  ['patch', 200, 'PATCH', `${CORE}/configmaps/old${DRY}`, MERGE],
  ['apply JSON', 201, 'PATCH', APPLY_PATH, { ...APPLY, body: { apiVersion: 'v1', kind: 'ConfigMap', ...NEW } }],
  ['apply YAML', 201, 'PATCH', APPLY_PATH, { ...APPLY, body: 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: new}' }],
  ['delete', 200, 'DELETE', `${CORE}/pods/old`, { body: OPTIONS }],
  ['delete without a body', 200, 'DELETE', `${CORE}/configmaps/old${DRY}`],
  ['delete a collection', 200, 'DELETE', `${RBAC}/namespaces/default/roles`, { body: TYPED_OPTIONS }],
  ['get /version', 200, 'GET', '/version'],
  ['get /healthz/ping', 200, 'GET', '/healthz/ping'],
  ['get /api', 200, 'GET', '/api'],
  ['get /apis/apps/v1', 200, 'GET', '/apis/apps/v1'],
  ['get a missing object', 404, 'GET', `${CORE}/configmaps/new`],
  ['create an invalid object', 422, 'POST', `${CORE}/configmaps${DRY}`, { body: named('Not Valid') }],
  ['create from broken JSON', 400, 'POST', `${CORE}/configmaps${DRY}`, { body: '{' }],
  ['denied get', 403, 'GET', `${CORE}/secrets/old`, { sender: 'denied' }],
  ['denied create', 403, 'POST', `${CORE}/secrets${DRY}`, { sender: 'denied', body: NEW }],
  ['denied delete', 403, 'DELETE', `${CORE}/pods/old`, { sender: 'denied', body: OPTIONS }],
  ['denied exec', 403, 'POST', `${CORE}/pods/old/exec?command=sh`, { sender: 'denied' }],
  ['denied watch', 403, 'GET', `${CORE}/secrets?watch=true`, { sender: 'denied' }],
  ['denied get /metrics', 403, 'GET', '/metrics', { sender: 'denied' }],
  ['failed login', 401, 'GET', `${CORE}/secrets`, { sender: 'invalid token' }],
]

export const SAMPLE_REQUESTS: readonly SampleRequest[] = ROWS.map(([title, status, method, path, rest]) => ({
  title,
  status,
  method,
  path,
  ...rest,
}))
