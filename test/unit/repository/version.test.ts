import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'vitest'
import { root } from '../../../scripts/paths.ts'

const read = (path: string): string => readFileSync(`${root}/${path}`, 'utf8')

test('All places name the same version', () => {
  const { version } = JSON.parse(read('package.json'))
  for (const path of ['server/package.json', 'client/package.json'])
    assert.equal(JSON.parse(read(path)).version, version)
  for (const path of ['action.yml', '.pre-commit-hooks.yaml']) assert(read(path).includes(`whichrule@${version}`), path)
  assert(read('CHANGELOG.md').includes(`\n## ${version}`))
})
