import assert from 'node:assert/strict'
import { afterAll, describe, it } from 'vitest'
import { sampleOf } from '../amount.ts'
import { closeEditor } from './editor.ts'
import { FOUND } from './found.ts'
import { failuresOf } from './try.ts'

describe('every check passes', () => {
  afterAll(closeEditor)

  for (const { why, ...input } of sampleOf(FOUND, 4)) {
    it(`for a text that once failed: ${why}`, async () => assert.deepEqual(await failuresOf(input), []))
  }
})
