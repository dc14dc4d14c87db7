/** Requests whose audit events differ in size: the sample requests, and larger requests like those of real clients. */
import assert from 'node:assert/strict'
import { vi } from 'vitest'
import type { HttpRequest } from '../control-plane/api-client.ts'
import type { Cluster } from '../control-plane/cluster.ts'
import { createOldObject, OPERATIONS } from './operations.ts'
import { SAMPLE_REQUESTS, type SampleRequest } from './requests.ts'

const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments'
const WIDGETS = '/apis/shop.example/v1/widgets'
const DRY = '?dryRun=All'

const labels = { app: 'web' }
const container = { name: 'web', image: 'web', ports: [{ containerPort: 80 }], env: [{ name: 'A', value: 'größer' }] }
const template = { metadata: { labels }, spec: { containers: [container] } }
const deployment = (name: string) => ({ metadata: { name }, spec: { selector: { matchLabels: labels }, template } })
const widget = (name: string) => ({ apiVersion: 'shop.example/v1', kind: 'Widget', metadata: { name }, spec: template })

const openAPIV3Schema = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true }
const DEFINITION = {
  metadata: { name: 'widgets.shop.example' },
  spec: {
    ...{ group: 'shop.example', scope: 'Cluster', names: { plural: 'widgets', kind: 'Widget' } },
    versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema } }],
  },
}

/** What kubectl get and controllers without a cache of whole objects ask for. */
const FORMS = ['Table', 'PartialObjectMetadataList']

export type Traffic = readonly (HttpRequest & Pick<SampleRequest, 'sender'>)[]

/** Creates the objects that the requests need. No request changes them. */
export async function prepareTraffic(cluster: Cluster): Promise<Traffic> {
  const create = async (path: string, body: unknown) => {
    const { status, text } = await cluster.request({ method: 'POST', path, body })
    assert.equal(status, 201, text)
    return text
  }
  for (const operation of OPERATIONS) await cluster.request(createOldObject(operation))
  await create('/apis/apiextensions.k8s.io/v1/customresourcedefinitions', DEFINITION)
  await vi.waitUntil(async () => (await cluster.request({ path: WIDGETS })).status === 200, 60_000)
  const traffic: Traffic[number][] = SAMPLE_REQUESTS.filter(
    // A failed login is in no policy's log, and the event of a patch in YAML is a known difference.
    ({ sender, title }) => sender !== 'invalid token' && title !== 'apply YAML',
  )
  for (const [path, objectNamed] of [[DEPLOYMENTS, deployment] as const, [WIDGETS, widget] as const]) {
    for (const name of ['a', 'b', 'c', 'd', 'e']) {
      const body = await create(path, objectNamed(name))
      traffic.push({ path: `${path}/${name}` }, { method: 'PUT', path: `${path}/${name}${DRY}`, body })
    }
    traffic.push(
      { path },
      { method: 'POST', path: path + DRY, body: objectNamed('new') },
      ...FORMS.map(form => ({ path, headers: { Accept: `application/json;as=${form};v=v1;g=meta.k8s.io` } })),
    )
  }
  return traffic
}
