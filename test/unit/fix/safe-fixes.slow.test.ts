import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { test } from 'vitest'
import { rulePages } from '../../../server/src/rules/index.ts'
import { withoutDrawings } from '../../support/fixture.ts'
import { applySafeFixes, findWeakenedRequests, isAcceptedWithSafeFix } from '../../support/safe-fixes.ts'

const root = new URL('../../fixtures/', import.meta.url)
const texts = [
  ...readdirSync(root).flatMap(folder =>
    readdirSync(new URL(`${folder}/`, root))
      .filter(file => !file.includes('.fixed.'))
      .map(file => ({
        name: `${folder}/${file}`,
        text: withoutDrawings(readFileSync(new URL(`${folder}/${file}`, root), 'utf8')),
      })),
  ),
  ...rulePages.flatMap(({ id, docs }) =>
    docs.bad === undefined ? [] : [{ name: `the example of ${id}`, text: docs.bad }],
  ),
]

let changed = 0
for (const { name, text } of texts) {
  const file = { uri: 'file:///policy.yaml', text }
  if (!isAcceptedWithSafeFix(file)) continue
  changed++
  test(`nothing is recorded less or allowed in addition after the safe fixes of ${name}`, () => {
    assert.deepEqual(findWeakenedRequests(file, applySafeFixes(file)), [])
  })
}

test('there are texts to try', () => assert.ok(changed > 30, `${changed}`))
