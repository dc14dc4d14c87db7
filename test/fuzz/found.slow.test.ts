import assert from 'node:assert/strict'
import { afterAll, describe, it } from 'vitest'
import { closeEditor } from './editor.ts'
import { FOUND } from './found.ts'
import { failuresOf } from './try.ts'

describe('every check passes', () => {
  afterAll(closeEditor)

  for (const { why, ...input } of FOUND) {
    it(`for a text that once failed: ${why}`, async () => assert.deepEqual(await failuresOf(input), []))
  }
})
