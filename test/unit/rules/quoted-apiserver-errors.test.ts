/**
 * Error messages of kube-apiserver 1.34.3 with unexpected wording. test/cluster/objects.test.ts compares all messages.
 */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { check } from '../../../server/src/index.ts'

const ROWS: [object: string, message: string][] = [
  [
    'apiVersion: storage.k8s.io/v1, kind: CSIDriver, spec: {volumeLifecycleModes: [Inline]}',
    'Unsupported value: "Inline": supported values: "Persistent", "Ephemeral"',
  ],
  [
    'apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, spec: {ingress: [{ports: [{port: 90, endPort: 80}]}]}',
    'Invalid value: 90: must be greater than or equal to `port`',
  ],
]

test('before 1.34, the message names the empty field of an owner', () => {
  const owner = '{apiVersion: v1, kind: Pod, name: a}'
  const text = `{apiVersion: v1, kind: ServiceAccount, metadata: {name: a, ownerReferences: [${owner}]}}`
  const quote = (kubernetesVersion: string) =>
    check([{ uri: 'a.yaml', text }], { kubernetesVersion }).flatMap(({ apiServer }) => apiServer?.message ?? [])
  assert.deepEqual(quote('1.33'), ['Invalid value: "": uid must not be empty'])
  assert.deepEqual(quote('1.34'), ['Invalid value: "": must not be empty'])
})

for (const [object, message] of ROWS) {
  test(message, () => {
    const problems = check([{ uri: 'a.yaml', text: `{${object}, metadata: {name: a}}` }])
    const quoted = problems.flatMap(({ apiServer }) => apiServer?.message ?? [])
    assert.deepEqual(quoted, [message])
  })
}
