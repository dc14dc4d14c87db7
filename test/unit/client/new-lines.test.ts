import assert from 'node:assert/strict'
import { test } from 'vitest'
import { NEW_LINES } from '../../../client/src/editing/typing.ts'

/** "·" shows the spaces that Enter adds to the indentation of the line. */
const rows: readonly string[] = [
  'metadata:··',
  '  ingress: # from the gateway··',
  '  - from:····',
  '  - from: ····',
  '  - level: Metadata··',
  '  - level: Metadata # the rest··',
  '  - http://a: b··',
  '    sdewan-bucket-type-permission: |-··',
  '    - note: >····',
  '  "a:b":··',
  '    verbs: [get]',
  'kind: Policy',
  '      - secrets',
  '      - system:nodes',
  '  # rules:',
  '  - # first:',
  '  -',
  '  - {}',
  '',
]

for (const row of rows)
  test(`Enter after ${JSON.stringify(row.replaceAll('·', ''))}`, () => {
    const line = row.replaceAll('·', '')
    const more = NEW_LINES.find(({ after }) => after.test(line))?.more ?? ''
    assert.equal(line + '·'.repeat(more.length), row)
  })
