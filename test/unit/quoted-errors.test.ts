/** What kube-apiserver 1.34.3 answers where the text is not the obvious one. test/cluster/objects.test.ts compares all texts. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { check } from '../../server/src/index.ts'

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

for (const [object, message] of ROWS) {
  test(message, () => {
    const problems = check([{ uri: 'a.yaml', text: `{${object}, metadata: {name: a}}` }])
    const quoted = problems.flatMap(({ apiServer }) => apiServer?.message ?? [])
    assert.deepEqual(quoted, [message])
  })
}
