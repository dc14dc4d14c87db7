import assert from 'node:assert/strict'
import { test } from 'vitest'
import { type CheckOptions, check } from '../../../server/src/index.ts'

test('the first object that is not checked after 1,000 errors has a problem that says so', () => {
  const text = `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicyList\nitems:\n${'- {}\n'.repeat(1_200)}`
  const stops = (options: CheckOptions = {}) =>
    check([{ uri: 'file:///a.yaml', text }], options)
      .filter(({ rule }) => rule === 'yaml/too-many-errors')
      .map(({ range }) => range.start)
  assert.deepEqual(stops(), [{ line: 1_004, character: 2 }])
  const rules = Object.fromEntries(check([{ uri: 'file:///a.yaml', text }]).map(({ rule }) => [rule, 'off' as const]))
  assert.deepEqual(stops({ rules: { ...rules, 'yaml/too-many-errors': 'error' } }), [])
})
