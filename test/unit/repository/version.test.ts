import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { test } from 'vitest'
import { root } from '../../../scripts/paths.ts'

const read = (path: string): string => readFileSync(`${root}/${path}`, 'utf8')

const { version } = JSON.parse(read('package.json'))

/** A version of the npm package, the action, the pre-commit hook or a packed file. */
const REFERENCE = /(?:whichrule(?:@v?|-|\.git#v)|whichrule\s+rev: v)(\d+\.\d+\.\d+)/g

test('The packages and the changelog have the same version', () => {
  for (const path of ['server/package.json', 'client/package.json'])
    assert.equal(JSON.parse(read(path)).version, version, path)
  assert(read('CHANGELOG.md').includes(`\n## ${version}`), 'CHANGELOG.md')
})

test('The action runs this version', () => {
  assert(read('action.yml').includes(`whichrule@${version}`))
})

test('The examples in the pages name this version', () => {
  const guides = readdirSync(`${root}/docs`).filter(name => name.endsWith('.md'))
  const references = ['README.md', ...guides.map(name => `docs/${name}`)].flatMap(page =>
    Array.from(read(page).matchAll(REFERENCE), ([text, named]) => ({ page, text, named })),
  )
  assert.notDeepEqual(references, [])
  assert.deepEqual(
    references.filter(({ named }) => named !== version),
    [],
  )
})
