import assert from 'node:assert/strict'
import { existsSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { forgottenFiles, generatedFiles } from '../../../scripts/generate/files.ts'

const root = fileURLToPath(new URL('../../../', import.meta.url))

for (const { path, content } of generatedFiles(root)) {
  test(`${path} says what the rules say`, () => {
    const isCurrent = existsSync(root + path) && readFileSync(root + path, 'utf8') === content
    assert.ok(isCurrent, 'Run: npm run generate')
  })
}

test('no page is left of a rule that is gone', () => {
  assert.deepEqual(forgottenFiles(root), [], 'Run: npm run generate')
})
