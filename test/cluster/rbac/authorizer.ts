/** Puts roles and bindings into a cluster, and asks its authorizer. */
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type { HttpRequest } from '../control-plane/api-client.ts'
import type { Cluster } from '../control-plane/cluster.ts'
import { type AccessRequest, formatObjects, RBAC_GROUP, type RbacObject, toManifest } from './scenario.ts'

export async function send<T>(cluster: Cluster, request: HttpRequest): Promise<T> {
  const { status, text } = await cluster.request(request)
  assert(status < 300, text)
  return JSON.parse(text)
}

export async function waitUntil(description: string, isMet: () => Promise<boolean>): Promise<void> {
  for (const deadline = Date.now() + 120_000; !(await isMet()); await sleep(100))
    assert(Date.now() < deadline, `Waited in vain until ${description}.`)
}

export interface Review {
  readonly allowed: boolean
  readonly reason?: string
}

export async function reviewAccess(cluster: Cluster, request: AccessRequest): Promise<Review> {
  const { user, groups, apiGroup: group, ...rest } = request
  const attributes = rest.path ? { nonResourceAttributes: rest } : { resourceAttributes: { group, ...rest } }
  const path = '/apis/authorization.k8s.io/v1/subjectaccessreviews'
  const body = { spec: { user, groups, ...attributes } }
  return (await send<{ status: Review }>(cluster, { method: 'POST', path, body })).status
}

/** With kubectl, which merges an object into a default one of the same name. */
export async function applyObjects(cluster: Cluster, objects: readonly RbacObject[]): Promise<void> {
  const { status, stderr } = await cluster.kubectl(['apply', '--filename=-'], { input: formatObjects(objects) })
  assert.equal(status, 0, stderr)
}

export async function deleteObjects(cluster: Cluster, objects: readonly RbacObject[]): Promise<void> {
  for (const object of objects)
    await send(cluster, { method: 'DELETE', path: `${toCollectionPath(object)}/${object.metadata.name}` })
}

const toCollectionPath = ({ kind, metadata: { namespace } }: RbacObject): string =>
  `/apis/${RBAC_GROUP}/v1/${namespace ? `namespaces/${namespace}/` : ''}${kind.toLowerCase()}s`

/**
 * The authorizer has a cache for each of the four kinds, which receives changes in order. When it knows a new object of
 * each kind, it also knows all earlier changes. These objects are for a user that no scenario has.
 */
export async function waitForAuthorizer(cluster: Cluster): Promise<void> {
  const name = `marker-${randomUUID()}`
  for (const kind of ['Role', 'ClusterRole'] as const) {
    const metadata = { name, ...(kind === 'Role' && { namespace: 'default' }) }
    const objects: RbacObject[] = [
      { kind, metadata, rules: [{ verbs: [kind], apiGroups: [''], resources: [name] }] },
      { kind: `${kind}Binding`, metadata, roleRef: { kind, name }, subjects: [{ kind: 'User', name }] },
    ]
    for (const object of objects)
      await send(cluster, { method: 'POST', path: toCollectionPath(object), body: toManifest(object) })
    const request = { user: name, verb: kind, resource: name, namespace: 'default' }
    await waitUntil(`the authorizer knows a new ${kind}`, async () => (await reviewAccess(cluster, request)).allowed)
  }
}
