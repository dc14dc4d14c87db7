import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { check, coverage, explain } from '../../../server/src/index.ts'

const URI = 'file:///cluster.yaml'
const setIn = (text: string, by: number): string => text.replaceAll(/^(?=.)/gm, ' '.repeat(by))

/** kube-apiserver accepts the group "*" in Kubernetes 1.36 and later. */
const policy = (apiVersion = 'audit.k8s.io/v1'): string => `apiVersion: ${apiVersion}
kind: Policy
omitStages: [RequestReceived]
rules:
- level: None
  resources: [{group: "*", resources: ["*/status"]}]
- level: Metadata
`

const hosts: [host: string, text: string][] = [
  [
    'a KubeadmControlPlane',
    `apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlane
spec:
  version: v1.34.2
  kubeadmConfigSpec:
    files:
    - content: |
${setIn(policy(), 8)}`,
  ],
  [
    'a cluster of kops in a List',
    `apiVersion: v1
kind: List
items:
- apiVersion: kops.k8s.io/v1alpha2
  kind: Cluster
  spec:
    kubernetesVersion: 1.30.4
    fileAssets:
    - content: |
${setIn(policy(), 8)}`,
  ],
  [
    'the image of a Talos configuration',
    `cluster:
  apiServer:
    image: registry.k8s.io/kube-apiserver:v1.33.1
    auditPolicy:
${setIn(policy(), 6)}`,
  ],
  [
    'the cluster.yml of RKE',
    `kubernetes_version: v1.26.8-rancher1-1
services:
  kube-api:
    audit_log:
      configuration:
        policy:
${setIn(policy(), 10)}`,
  ],
]

const rejections = (text: string, kubernetesVersion?: string): string[] =>
  check([{ uri: URI, text }], { ...(kubernetesVersion !== undefined && { kubernetesVersion }) })
    .filter(({ apiServer }) => apiServer?.fatal)
    .map(({ rule }) => rule)

describe('a policy is checked for the Kubernetes version of', () => {
  for (const [name, text] of hosts)
    it(name, () => {
      assert.deepEqual(rejections(text), ['apiserver/invalid'])
      assert.equal(coverage({ uri: URI, text }), undefined)
      assert.deepEqual(rejections(text.replace(/1\.\d\d[.\d]+/, '1.36.0')), [])
      assert.deepEqual(rejections(text.replace(/1\.\d\d[.\d]+/, '{{ version }}')), [])
    })

  it('the options, if they name one', () => assert.deepEqual(rejections(hosts[0]?.[1] ?? '', '1.37'), []))
})

it('an old cluster accepts an old version of the policy', () => {
  const text = (version: string) =>
    `kind: Cluster\nspec:\n  kubernetesVersion: ${version}\n  fileAssets:\n  - content: |\n${setIn(policy('audit.k8s.io/v1beta1').replace('"*"', 'apps'), 6)}`
  assert.deepEqual(rejections(text('1.21.3')), [])
  assert.deepEqual(rejections(text('1.24.0')), ['apiserver/no-kind-match'])
})

it('each of several policies answers a request', () => {
  const texts = hosts.map(([, text], i) => ({ uri: `file:///${i}.yaml`, text }))
  const answers = explain(texts, 'get pods -n shop --as alice')
  assert.deepEqual(
    answers.map(({ uri }) => uri),
    texts.map(({ uri }) => uri),
  )
})
