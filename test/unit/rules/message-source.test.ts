import assert from 'node:assert/strict'
import { test } from 'vitest'
import { defineRule } from '../../../server/src/analyzers/contract/rule.ts'
import { NEWEST } from '../../../server/src/kubernetes/version.ts'
import { atValue } from '../../../server/src/yaml/path.ts'

const rule = defineRule<{ object: { isFromLiveCluster: boolean } }>()({
  id: 'test/source',
  severity: 'warning',
  docs: { finds: '', why: '', bad: '', good: '' },
  messages: { absent: '{name} is not in {source}. {Source} only {has} db.' },
  check: (_, { report }) => report('absent', atValue([]), { name: 'web' }),
})

test.each([
  [false, 'web is not in these files. These files only have db.'],
  [true, 'web is not in the cluster. The cluster only has db.'],
])('a message says where objects were looked for (live cluster: %s)', (isFromLiveCluster, expected) => {
  assert.equal(rule.run({ object: { isFromLiveCluster } }, NEWEST)[0]?.message, expected)
})
