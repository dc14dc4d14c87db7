/** What `check` compares an object with, if there are entry points or gaps. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { argo, type Files, flux, join, object, open, pod, policy } from './files.ts'

const rulesIn = (files: Files) =>
  open(files)
    .check()
    .map(({ rule }) => rule)

const TO_PODS = policy('out', 'policyTypes: [Egress]\negress: [{to: [{podSelector: {}}]}]')
const REMOTE = 'https://example.com/app.yaml'

test('A remote resource can only provide what its own target lacks', () => {
  const isReported = (own: string) =>
    rulesIn({
      'shop/kustomization.yaml': `resources: [all.yaml, ${own}]`,
      'shop/all.yaml': join(pod('web'), TO_PODS),
      'other/kustomization.yaml': `resources: [${REMOTE}]`,
    }).includes('netpol/dns-blocked')
  assert.deepEqual(['', REMOTE].map(isReported), [true, false])
})

test('A gap does not explain a selector with the labels of a workload', () => {
  const template = 'spec: {template: {metadata: {labels: {app: pods}}}}'
  const workload = object('apps/v1', 'Deployment', 'web', template, 'namespace: shop, labels: {app: web}')
  const files = {
    'kustomization.yaml': `resources: [all.yaml, ${REMOTE}]`,
    'all.yaml': join(workload, policy('in', '').replace('{}', '{matchLabels: {app: web}}')),
  }
  assert.ok(rulesIn(files).includes('netpol/labels-of-workload-not-pod'))
})

test('A file with a variable of Flux is compared with the others', () => {
  const files = {
    'clusters/home/shop.yaml': flux('shop', './shop'),
    'shop/out.yaml': `# For $\{DOMAIN}.\n${TO_PODS}`,
    'shop/all.yaml': join(pod('web'), policy('all', 'egress: [{}]')),
  }
  assert.ok(!rulesIn(files).includes('netpol/dns-blocked'))
})

test('An application that is disabled does not have what its kustomization leaves out', () => {
  const spec = 'spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80}]}'
  const isReported = (more: string) =>
    rulesIn({
      'home/kustomization.yaml': 'resources:\n  - root.yaml\n  # - shop.yaml\n',
      'home/root.yaml': argo('root', 'path: home'),
      'home/shop.yaml': argo('shop', 'path: shop'),
      'shop/kustomization.yaml': `resources: [all.yaml, ${more}]`,
      'shop/all.yaml': join(pod('web'), policy('in', 'ingress: [{from: [{podSelector: {}}], ports: [{port: 81}]}]')),
      'shop/service.yaml': object('v1', 'Service', 'web', spec, 'namespace: shop'),
    }).includes('netpol/caller-blocked')
  assert.deepEqual(['service.yaml', ''].map(isReported), [true, false])
})

test('kustomize accepts a cluster-wide custom resource twice if it moves the copies to different namespaces', () => {
  const gapsWith = (namespace: string) =>
    open({
      'kustomization.yaml': 'resources: [a, b]',
      'a/kustomization.yaml': '{resources: [../base], namespace: a}',
      'b/kustomization.yaml': `{resources: [../base], namespace: ${namespace}}`,
      'base/kustomization.yaml': 'resources: [all.yaml]',
      'base/all.yaml': object('cilium.io/v2', 'CiliumClusterwideNetworkPolicy', 'all', 'spec: {endpointSelector: {}}'),
    })
      .targets()
      .flatMap(({ gaps }) => gaps).length
  assert.deepEqual(['b', 'a'].map(gapsWith), [0, 1])
})
