import assert from 'node:assert/strict'
import { afterAll, test } from 'vitest'
import { seed as firstSeed, runsOf } from '../support/amount.ts'
import { closeEditor } from './editor.ts'
import { openInputs } from './inputs.ts'
import { describeFailure } from './smaller.ts'
import { failuresOf } from './try.ts'

afterAll(closeEditor)

test('every check passes for mutated texts', async () => {
  const inputOf = openInputs()
  for (let seed = firstSeed; seed < firstSeed + runsOf(250); seed++) {
    const input = inputOf(seed)
    for (const failure of await failuresOf(input)) assert.fail(await describeFailure(failure, input))
  }
})
