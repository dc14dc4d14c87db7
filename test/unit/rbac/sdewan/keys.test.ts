import assert from 'node:assert/strict'
import { test } from 'vitest'
import { suggestBucketKeys } from '../../../../server/src/analyzers/rbac/model/sdewan/keys.ts'
import { SDEWAN } from '../../../../server/src/analyzers/rbac/model/sdewan/names.ts'

test('Groups of other pattern languages become separate keys', () => {
  assert.deepEqual(suggestBucketKeys('{firewallrules,mwan3(rules|policies)}', SDEWAN), [
    'firewallrules',
    'mwan3rules',
    'mwan3policies',
  ])
  assert.deepEqual(suggestBucketKeys('cnf(nats|[rx]outes)', SDEWAN), ['cnfnats', 'cnfroutes'])
})

test('A key with many groups, which together have 2^45 alternatives, is read at once', () => {
  assert.deepEqual(suggestBucketKeys('[ab]'.repeat(45), SDEWAN), [])
})
