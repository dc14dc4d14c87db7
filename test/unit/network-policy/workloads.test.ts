import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { check, explain, reach } from '../../../server/src/index.ts'

const object = (apiVersion: string, kind: string, name: string, spec: object, metadata: object = {}) => ({
  apiVersion,
  kind,
  metadata: { name, namespace: 'shop', ...metadata },
  spec,
})
const POD_SPEC = { containers: [{ name: 'main', image: 'main', ports: [{ name: 'http', containerPort: 8080 }] }] }
const podsOf = (app: string) => ({
  selector: { matchLabels: { app } },
  template: { metadata: { labels: { app } }, spec: POD_SPEC },
})
const policy = (name: string, spec: object) => object('networking.k8s.io/v1', 'NetworkPolicy', name, spec)
const filesOf = (...objects: object[]) => [
  { uri: 'a.yaml', text: objects.map(one => JSON.stringify(one)).join('\n---\n') },
]
const workloadsIn = (files: ReturnType<typeof filesOf>) =>
  reach(files).ends.flatMap(({ type, title }) => (type === 'workload' ? [title] : []))

const WEB = object('apps/v1', 'Deployment', 'web', podsOf('web'))
const DENY = policy('deny', { podSelector: {} })
const fromWeb = (matchLabels: object) =>
  policy('from-web', {
    podSelector: { matchLabels },
    ingress: [{ from: [{ podSelector: { matchLabels: { app: 'web' } } }], ports: [{ port: 'http' }] }],
  })

describe('The labels of a Pod with an owner', () => {
  const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db', uid: '1', controller: true }]
  const pod = (name: string, labels: object) =>
    object('v1', 'Pod', name, POD_SPEC, { ownerReferences, labels: { app: 'db', ...labels } })
  const objects = [
    WEB,
    DENY,
    object('apps/v1', 'StatefulSet', 'db', podsOf('db')),
    pod('db-0', { role: 'primary' }),
    pod('db-1', { 'controller-revision-hash': 'db-5d' }),
  ]
  const allowed = (labels: object, name: string) =>
    explain(filesOf(...objects, fromWeb(labels)), `shop/web -> shop/${name} 8080`)[0]?.verdict ?? ''

  it('count in explain', () => {
    assert.match(allowed({ role: 'primary' }, 'db-0'), /^Allowed: Ingress rule 1 of shop\/from-web/)
    assert.match(allowed({ role: 'primary' }, 'db-1'), /^Denied: .*[Ii]ngress/)
    assert.match(allowed({ 'controller-revision-hash': 'db-5d' }, 'db-1'), /^Allowed: Ingress rule/)
  })

  it('make it an end of its own in reach, unless its controller added them', () =>
    assert.deepEqual(workloadsIn(filesOf(...objects)), ['shop/db', 'shop/db-0', 'shop/web']))
})

describe('Any object with a pod template is a workload', () => {
  const WORKLOADS = [
    object('argoproj.io/v1alpha1', 'Rollout', 'api', podsOf('api')),
    object('apps.openshift.io/v1', 'DeploymentConfig', 'api', { ...podsOf('api'), selector: { app: 'api' } }),
    object('example.com/v1', 'Runner', 'api', { template: podsOf('api').template }),
  ]
  for (const workload of WORKLOADS)
    it(workload.kind, () => {
      const files = [...filesOf(WEB, DENY, fromWeb({ app: 'api' })), { uri: 'b.yaml', text: JSON.stringify(workload) }]
      const { ends, matrix, verdicts } = reach(files)
      assert.deepEqual([ends[0]?.title, ends[1]?.title], ['shop/api', 'shop/web'])
      assert.deepEqual(
        verdicts[matrix[1]?.[0] ?? -1]?.ports.map(({ first }) => first),
        [8080],
      )
    })

  it('also without containers, but not with the template of something else', () => {
    const withSpec = (kind: string, spec: object | undefined) =>
      object('example.com/v1', kind, 'api', { ...podsOf('api'), template: { ...podsOf('api').template, spec } })
    assert.deepEqual(workloadsIn(filesOf(withSpec('Rollout', undefined))), ['shop/api'])
    assert.deepEqual(workloadsIn(filesOf(withSpec('MachineDeployment', { clusterName: 'a' }))), [])
  })
})

for (const count of [20, 21, 500])
  it(`The last of ${count} pods is reported if it alone cannot resolve names`, () => {
    const names = Array.from({ length: count }, (_, i) => `p${i}`)
    const last = `p${count - 1}`
    const ports = ['UDP', 'TCP'].map(protocol => ({ protocol, port: 53 }))
    const files = filesOf(
      ...names.map(app => object('v1', 'Pod', app, POD_SPEC, { labels: { app } })),
      policy('inside', { podSelector: {}, policyTypes: ['Egress'], egress: [{ to: [{ podSelector: {} }] }] }),
      policy('dns', {
        podSelector: { matchExpressions: [{ key: 'app', operator: 'NotIn', values: [last] }] },
        policyTypes: ['Egress'],
        egress: [{ ports }],
      }),
    )
    assert.match(JSON.stringify(check(files)), new RegExp(`such as \\\\"${last}\\\\", cannot resolve DNS names`))
  })
