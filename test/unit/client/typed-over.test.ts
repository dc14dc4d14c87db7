import assert from 'node:assert/strict'
import { test } from 'vitest'
import { isBracketTypedOver } from '../../../client/src/editing/typing.ts'

/** "‸" is before the typed bracket. */
const rows: [line: string, isTypedOver: boolean][] = [
  ['    verbs: [get‸]]', true],
  ['  - {verbs: [get‸]]}', true],
  ['  podSelector: {‸}}', true],
  ['    verbs: [get‸]', false],
  ['  a: [[b‸]]', false],
  ['    c‸]]', false],
  ['    verbs: [get‸,]]', false],
]

for (const [marked, expected] of rows)
  test(`${marked} ${expected ? 'has' : 'does not have'} a bracket too many`, () =>
    assert.equal(isBracketTypedOver(marked.replace('‸', ''), marked.indexOf('‸')), expected))
