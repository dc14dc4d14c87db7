import assert from 'node:assert/strict'
import { afterAll, test } from 'vitest'
import { seed as firstSeed, runsOf } from '../amount.ts'
import { closeEditor } from './editor.ts'
import { openInputs } from './inputs.ts'
import { describeFailure } from './smaller.ts'
import { failuresOf } from './try.ts'

/** Without the public files, which not every machine has: the texts are the same everywhere. */
const FOLDERS = ['test/cases/', 'test/fixtures/', 'examples/']

afterAll(closeEditor)

test('every check passes for mutated texts', async () => {
  const inputOf = openInputs(FOLDERS)
  for (let seed = firstSeed; seed < firstSeed + runsOf(250); seed++) {
    const input = inputOf(seed)
    for (const failure of await failuresOf(input)) assert.fail(await describeFailure(failure, input))
  }
})
