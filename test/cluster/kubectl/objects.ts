/** Puts objects into the cluster as its administrator. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { parse } from 'yaml'
import type { Cluster } from '../control-plane/cluster.ts'

export interface KubernetesObject {
  readonly apiVersion: string
  readonly kind: string
  readonly metadata: { readonly name: string; readonly namespace?: string; readonly labels?: Record<string, string> }
  readonly [field: string]: unknown
}

const OBJECTS: Readonly<Record<string, KubernetesObject>> = parse(
  readFileSync(new URL('objects.yaml', import.meta.url), 'utf8'),
  { merge: true },
)

export const findObject = (key: string): KubernetesObject => OBJECTS[key] ?? assert.fail(`objects.yaml has no ${key}.`)

const PLURALS: Readonly<Record<string, string>> = { Ingress: 'ingresses', NodeMetrics: 'nodes', PodMetrics: 'pods' }
const CLUSTER_SCOPED = /^(Cluster|Node|Namespace|CertificateSigningRequest|CustomResourceDefinition)/

function formatCollectionPath({ apiVersion, kind, metadata }: KubernetesObject, namespace: string): string {
  const root = apiVersion === 'v1' ? 'api' : 'apis'
  const scope = CLUSTER_SCOPED.test(kind) ? '' : `/namespaces/${metadata.namespace ?? namespace}`
  return `/${root}/${apiVersion}${scope}/${PLURALS[kind] ?? `${kind.toLowerCase()}s`}`
}

/** Creates the objects in their order, each with its status. */
export async function createObjects(cluster: Cluster, objects: readonly KubernetesObject[], namespace: string) {
  let previousUid = ''
  for (const object of objects) {
    const path = formatCollectionPath(object, namespace)
    const body = JSON.stringify(object).replace('OWNER', previousUid)
    const { status, text } = await cluster.request({ method: 'POST', path, body })
    assert.equal(status, 201, text)
    previousUid = JSON.parse(text).metadata.uid
    if (object.status) await patchObject(cluster, `${path}/${object.metadata.name}/status`, { status: object.status })
  }
}

export async function patchObject(cluster: Cluster, path: string, body: unknown): Promise<void> {
  const headers = { 'Content-Type': 'application/merge-patch+json' }
  const { status, text } = await cluster.request({ method: 'PATCH', path, body, headers })
  assert.equal(status, 200, text)
}

/** Custom resources that replace metrics-server, which kubectl top needs. */
export const METRICS_DEFINITIONS: readonly KubernetesObject[] = [
  { kind: 'PodMetrics', plural: 'pods', scope: 'Namespaced' },
  { kind: 'NodeMetrics', plural: 'nodes', scope: 'Cluster' },
].map(({ kind, plural, scope }) => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: `${plural}.metrics.k8s.io`, annotations: { 'api-approved.kubernetes.io': 'unapproved' } },
  spec: {
    group: 'metrics.k8s.io',
    scope,
    names: { kind, plural },
    versions: [{ name: 'v1beta1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
  },
}))
