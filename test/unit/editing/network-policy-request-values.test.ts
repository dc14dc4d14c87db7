import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { listConnectionValues } from '../../../server/src/analyzers/network-policy/editor/request-values.ts'
import { findLensPlaces } from '../../../server/src/features/editor/code-lens.ts'
import { listRequestExamples } from '../../../server/src/features/editor/request-examples.ts'
import { createCheckContext } from '../../../server/src/workspace/feature-options.ts'
import { supportedObjects } from '../../../server/src/workspace/snapshot/supported-objects.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'
import { snapshotOf } from '../../support/snapshot.ts'

const URI = 'file:///policy.yaml'

const manifest = (apiVersion: string, kind: string, metadata: string, spec: string): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {${metadata}}\nspec: {${spec}}\n`

const policy = (metadata: string, spec: string) => manifest('networking.k8s.io/v1', 'NetworkPolicy', metadata, spec)

const deployment = (namespace: string, name: string, port: number): string =>
  manifest(
    'apps/v1',
    'Deployment',
    `name: ${name}, namespace: ${namespace}`,
    `template: {metadata: {labels: {app: ${name}}}, spec: {containers: [{ports: [{containerPort: ${port}}]}]}}`,
  )

/** Opens the first text, in a workspace with the others. */
function open(...texts: string[]) {
  const documents = parseStream(texts.join('---\n')).documents.map(document => ({ uri: URI, document }))
  const [supported = assert.fail()] = documents.flatMap(({ document }) => supportedObjects(URI, document))
  const { object, analyzer } = supported
  const options = { snapshot: snapshotOf(documents) }
  return { object, context: createCheckContext(options, analyzer, object), supported, options }
}

const request = { from: { type: 'pod', podName: 'web' }, to: { type: 'pod', podName: 'db' } } as const

const DB_POLICY = policy(
  'name: db, namespace: shop',
  `podSelector: {matchLabels: {app: db}},
  ingress: [{from: [{podSelector: {matchLabels: {app: web}}}], ports: [{port: 5432}]}, {from: [{ipBlock: {cidr: 10.0.0.0/24}}], ports: [{port: 9187}]}]`,
)

describe('the values for an end of a connection', () => {
  it('start with the pods and peers of the open policy', () => {
    const cache = policy('name: cache, namespace: ops', 'podSelector: {matchLabels: {app: cache}}')
    const { object, context } = open(DB_POLICY, cache, deployment('shop', 'web', 80), deployment('shop', 'cart', 80))
    assert.deepEqual(listConnectionValues({ field: 'from', request, object }, context), [
      { text: 'shop/(app=db)', detail: 'selected by db' },
      { text: 'shop/web', detail: 'Deployment' },
      { text: '10.0.0.1', detail: 'in 10.0.0.0/24, ingress rule 2 of db' },
      { text: 'internet', label: 'The internet', keywords: ['internet', 'world'] },
      { text: 'kube-system/kube-dns', label: 'Cluster DNS', keywords: ['dns', 'kube-dns'] },
      { text: 'kube-apiserver', label: 'kube-apiserver', keywords: [] },
      { text: 'node', label: "The pod's node", keywords: [] },
      { text: 'shop/cart', detail: 'Deployment' },
      { text: 'shop/*', label: 'Any other pod in shop' },
      { text: 'ops/(app=cache)', detail: 'selected by cache' },
      { text: 'default/*', label: 'Any other pod in default' },
      { text: 'ops/*', label: 'Any other pod in ops' },
    ])
  })

  it('are known for a policy without a namespace or a workspace, and have no placeholders', () => {
    const spec = `podSelector: {matchLabels: {app: db}}, ingress: [{from: [{podSelector: {matchLabels: {app: "{{ .Values.app }}"}}}]}]`
    const { object } = open(policy('name: db', spec))
    assert.deepEqual(
      listConnectionValues({ field: 'from', request, object }, createCheckContext({})).map(({ text }) => text),
      ['default/(app=db)', 'internet', 'kube-system/kube-dns', 'kube-apiserver', 'node', 'default/*'],
    )
  })

  it('do not offer a fixed name that a workload has taken', () => {
    const { object, context } = open(DB_POLICY, deployment('shop', 'internet', 53))
    const texts = listConnectionValues({ field: 'from', request, object }, context).map(({ text }) => text)
    assert.deepEqual([texts.includes('shop/internet'), texts.includes('internet')], [true, false])
  })
})

it('the ports are those of the matching rules, and then those of the destination', () => {
  const { object, context } = open(DB_POLICY, deployment('shop', 'web', 80), deployment('shop', 'db', 8008))
  assert.deepEqual(listConnectionValues({ field: 'port', request, object }, context), [
    { text: 'TCP 5432', detail: 'ingress rule 1 of db' },
    { text: 'TCP 8008', detail: 'container port' },
  ])
})

it("the port of a Service finds the pod's port behind it", () => {
  const service = manifest(
    'v1',
    'Service',
    'name: db, namespace: shop',
    'selector: {app: db}, ports: [{port: 80, targetPort: 5432}]',
  )
  const { object, context } = open(DB_POLICY, deployment('shop', 'web', 8080), deployment('shop', 'db', 5432), service)
  assert.deepEqual(listConnectionValues({ field: 'port', request, object }, context), [
    { text: 'TCP 5432', detail: 'Service db forwards port 80 to it', keywords: ['80'] },
  ])
})

describe('the first example is about the policy', () => {
  const cilium = (spec: string) => manifest('cilium.io/v2', 'CiliumNetworkPolicy', 'name: db, namespace: shop', spec)
  const clusterWide = (spec: string) => manifest('cilium.io/v2', 'CiliumClusterwideNetworkPolicy', 'name: all', spec)
  const admin = (spec: string) =>
    manifest(
      'policy.networking.k8s.io/v1alpha2',
      'ClusterNetworkPolicy',
      'name: all',
      `tier: Admin, priority: 1, ${spec}`,
    )
  const DNS_RULE = `{toEndpoints: [{matchLabels: {io.kubernetes.pod.namespace: kube-system, k8s-app: kube-dns}}],
    toPorts: [{ports: [{port: "53", protocol: UDP}], rules: {dns: [{matchPattern: "*"}]}}]}`

  it.each([
    [
      'shop/(app=db) → www.example.com TCP 443',
      cilium(`endpointSelector: {matchLabels: {app: db}},
        egress: [${DNS_RULE}, {toFQDNs: [{matchPattern: "*.example.com"}], toPorts: [{ports: [{port: "443"}]}]}]`),
    ],
    ['default/* → kube-system/kube-dns UDP 53', clusterWide(`endpointSelector: {}, egress: [${DNS_RULE}]`)],
    ['internet → shop/* TCP 80', cilium('endpointSelector: {}, ingress: [{}]')],
    ['internet → kubelet TCP 80', clusterWide('nodeSelector: {}, ingress: [{fromEntities: [world]}]')],
    [
      'default/* → shop/* TCP 80',
      admin(`subject: {namespaces: {matchLabels: {kubernetes.io/metadata.name: shop}}},
        ingress: [{action: Deny, from: [{namespaces: {}}]}]`),
    ],
    [
      '(team=ops)/* → 10.0.0.1 TCP 80',
      admin(
        'subject: {namespaces: {matchLabels: {team: ops}}}, egress: [{action: Accept, to: [{networks: [10.0.0.0/8]}]}]',
      ),
    ],
  ])('%s', (line, text) => {
    const { supported, options } = open(text)
    assert.equal(listRequestExamples([supported], options)[0], line)
    assert.equal(findLensPlaces(URI, parseStream(text)).length, 1)
  })
})
