import assert from 'node:assert/strict'
import { test } from 'vitest'
import { snippetTextBeforeChoice } from '../../../client/src/editing/before-choice.ts'

const rows: readonly [string, string | undefined][] = [
  [`level: \${1|None,Metadata|}`, 'level: '],
  [`rules:\n  - level: \${1|None,Metadata|}`, 'rules:\n  - level: '],
  [`- kind: \${1|User,Group|}\n  name: $2`, undefined],
  ['verbs: [$1]', undefined],
  ['name: $1', undefined],
]

for (const [snippet, text] of rows)
  test(`Before the choice: ${JSON.stringify(snippet)}`, () => assert.equal(snippetTextBeforeChoice(snippet), text))
