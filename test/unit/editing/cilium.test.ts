import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'
import { snapshotOf } from '../../support/snapshot.ts'
import { withPods } from '../network-policy/policy-texts.ts'
import { completions } from './completing.ts'
import { testHovers } from './hovering.ts'

const documents = parseStream(withPods()).documents.map(document => ({ uri: 'file:///pods.yaml', document }))
const options = { snapshot: snapshotOf(documents) }

const policy = (spec: string, kind = 'CiliumNetworkPolicy') =>
  `apiVersion: cilium.io/v2\nkind: ${kind}\nmetadata: {name: a, namespace: shop}\nspec:\n${spec.replaceAll(/^/gm, '  ')}\n`

const withPeer = (selector: string) =>
  policy(`endpointSelector: {}\ningress:\n- fromEndpoints:\n  - ${selector.replaceAll('\n', '\n    ')}`)

testHovers('Cilium policies', [
  { it: 'an entity', text: policy('egress: [{toEntities: [wor|ld]}]'), on: 'world', says: ['outside the cluster'] },
  {
    it: 'the pods of the policy',
    text: policy('endpoint|Selector: {matchLabels: {"k8s:app": web}}'),
    options,
    on: 'endpointSelector',
    says: ['Selects pods with app=web in namespace shop. In these files: Pod web.'],
  },
  {
    it: 'a peer in another namespace, without hostNetwork pods',
    text: withPeer('match|Labels: {io.kubernetes.pod.namespace: lab}'),
    options,
    on: 'matchLabels',
    says: ['every pod in namespace lab. In these files: Pod lab/web.'],
  },
  {
    it: 'a peer by its service account',
    text: withPeer('match|Labels: {io.cilium.k8s.policy.serviceaccount: front}'),
    options,
    on: 'matchLabels',
    says: ['In these files: Pod web.'],
  },
  {
    it: 'a cluster-wide policy',
    text: policy('endpoint|Selector: {matchLabels: {app: web}}', 'CiliumClusterwideNetworkPolicy'),
    options,
    on: 'endpointSelector',
    says: ['in every namespace', 'Pod shop/web', 'Pod lab/web'],
  },
])

const OFFERS: [title: string, text: string, offered: string[], absent: string[]][] = [
  ['the fields of a deny rule', policy('egressDeny:\n- to|'), ['toEndpoints', 'toPorts'], ['toFQDNs']],
  ['entities', policy('egress:\n- toEntities:\n  - |'), ['world', 'kube-apiserver'], []],
  ['label keys', withPeer('matchLabels:\n  |'), ['io.kubernetes.pod.namespace', 'app'], ['pod-template-hash']],
  [
    'the own pods have no namespace',
    policy('endpointSelector:\n  matchLabels:\n    |'),
    ['app'],
    ['io.kubernetes.pod.namespace'],
  ],
  ['namespaces', withPeer('matchLabels:\n  k8s:io.kubernetes.pod.namespace: |'), ['lab', 'shop', 'kube-system'], []],
  ['values in the own namespace', withPeer('matchLabels:\n  app: |'), ['web', 'db'], ['dns']],
  [
    'values in the named namespace',
    withPeer('matchLabels:\n  io.kubernetes.pod.namespace: kube-system\n  app: |'),
    ['dns'],
    ['db'],
  ],
  [
    'the values of a condition',
    withPeer('matchExpressions:\n- key: io.kubernetes.pod.namespace\n  operator: In\n  values: [|]'),
    ['lab'],
    [],
  ],
]

describe('completion: Cilium policies', () => {
  for (const [title, text, offered, absent] of OFFERS)
    it(title, () => {
      const labels = completions(text, options).found.map(({ label }) => label)
      assert.deepEqual(
        [...offered, ...absent].filter(label => labels.includes(label)),
        offered,
        labels.join(' '),
      )
    })
})
