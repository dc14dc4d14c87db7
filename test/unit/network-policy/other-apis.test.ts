import assert from 'node:assert/strict'
import { test } from 'vitest'
import { findLensPlaces } from '../../../server/src/features/editor/code-lens.ts'
import { asServed, check } from '../../../server/src/index.ts'
import { PRESETS } from '../../../server/src/rules/presets.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'
import { URI } from '../editing/completing.ts'

const header = (apiVersion: string, kind: string) => `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: a}\n`

test.each([
  ['policy.networking.k8s.io/v1alpha2', 'ClusterNetworkPolicy', 1],
  ['policy.networking.k8s.io/v1alpha1', 'AdminNetworkPolicy', 1],
  ['policy.networking.k8s.io/v1alpha1', 'BaselineAdminNetworkPolicy', 1],
  ['cilium.io/v2', 'CiliumNetworkPolicy', 1],
  ['cilium.io/v2', 'CiliumClusterwideNetworkPolicy', 1],
  ['cilium.io/v2', 'CiliumNode', 0],
  ['v1', 'CiliumNetworkPolicy', 1],
  ['crd.antrea.io/v1beta1', 'ClusterNetworkPolicy', 0],
  ['networking.k8s.aws/v1alpha1', 'ClusterNetworkPolicy', 0],
  ['projectcalico.org/v3', 'NetworkPolicy', 0],
])('%s %s has %i lenses', (apiVersion, kind, count) => {
  assert.equal(findLensPlaces(URI, parseStream(header(apiVersion, kind))).length, count)
})

const CILIUM = `${header('cilium.io/v2', 'CiliumNetworkPolicy')}spec:
  endpointSelector: {}
  ingress:
    - fromEntities: [world]
`

test('a valid Cilium policy has no problems, and no stored form', () => {
  assert.deepEqual(check([{ uri: URI, text: CILIUM }], { presets: PRESETS }), [])
  assert.deepEqual(asServed(CILIUM), [])
})
