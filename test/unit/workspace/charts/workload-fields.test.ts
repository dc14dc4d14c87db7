import assert from 'node:assert/strict'
import { test } from 'vitest'
import { listFieldsAt } from '../../../../server/src/workspace/charts/workload-fields.ts'

test.each([
  ['belongs to a key with less indentation', 6, 'tolerations'],
  ['belongs to a key with the same indentation, because it can print list items', 4, 'tolerations'],
  ['does not belong to a key with more indentation', 3, undefined],
])('the output of a helper %s', (_, indentation, field) => {
  const text = `spec:\n    tolerations:\n{{ include "pod" . | indent ${indentation} }}\n`
  const span = { start: text.indexOf('{{'), end: text.length }
  assert.deepEqual(listFieldsAt({ path: 'templates/pod.yaml', text: () => text }, span), [field])
})
