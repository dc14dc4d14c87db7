import assert from 'node:assert/strict'
import { test } from 'vitest'
import { explain } from '../../../server/src/index.ts'

const driverWith = (modes: string) => ({
  uri: 'driver.yaml',
  text: `apiVersion: storage.k8s.io/v1\nkind: CSIDriver\nmetadata: {name: example-csi-driver}\nspec: {volumeLifecycleModes: [${modes}]}`,
})

test.each([
  ['mount example-csi-driver', '', true, /a PVC-backed volume/],
  ['mount example-csi-driver kubelet 1.34', 'Ephemeral', true, /an inline volume/],
  ['mount example-csi-drive', '', 'depends', /Did you mean example-csi-driver/],
  ['mount web', '', 'depends', /For a pod, enter/],
])('%s, with the modes [%s]', (request, modes, published, reason) => {
  const answer = explain([driverWith(modes)], request).find(candidate => candidate.kind === 'csi-driver')
  assert.equal(answer?.outcome.published, published)
  assert.match(JSON.stringify(answer), reason)
})
