/** How the tests against a real cluster use their list of known differences. */
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { test } from 'vitest'
import { findSurprises, knownDifferences, type Row } from '../../cluster/differences.ts'

const row: Row = { cases: ['Role ... = *'], whichrule: 'accepted', real: 'rejected', reason: 'An example.' }
const difference = { case: 'Role rules[0] = *', whichrule: 'accepted', real: 'rejected' }
const NEW = 'A new difference'
const GONE = 'This no longer differs'

const surprises = (...args: Parameters<typeof findSurprises>) =>
  findSurprises(...args).map(message => message.split(/[:.]/)[0])

test('a difference with a row is not a surprise', () => assert.deepEqual(surprises([difference], [row], 34), []))

test('a difference without a row is new', () => assert.deepEqual(surprises([difference], [], 34), [NEW]))

test('each case of a row has to differ', () => {
  assert.deepEqual(surprises([difference], [{ ...row, cases: [...row.cases, 'Binding'] }], 34), [GONE])
})

test('a row does not cover another answer, and a star is not a wildcard', () => {
  for (const change of [{ real: 'rejected twice' }, { whichrule: 'unknown' }, { case: 'Role rules[0] = get' }])
    assert.deepEqual(surprises([{ ...difference, ...change }], [row], 34), [NEW, GONE])
})

test('a row only counts in its versions', () => {
  const rows = [{ ...row, versions: '1.24-1.30' }]
  assert.deepEqual(surprises([], rows, 30), [GONE])
  assert.deepEqual(surprises([], rows, 31), [])
  assert.deepEqual(surprises([difference], rows, 31), [NEW])
})

test('each row is complete, and belongs to a comparison that exists', () => {
  const folder = new URL('../../cluster/', import.meta.url)
  const tests = readdirSync(folder).filter(name => name.endsWith('.test.ts'))
  const code = tests.map(name => readFileSync(new URL(name, folder), 'utf8')).join()
  for (const [title, rows] of Object.entries(knownDifferences)) {
    assert(code.includes(`'${title}'`), title)
    for (const { cases, whichrule, real, reason, versions: _, ...others } of rows) {
      assert(Array.isArray(cases) && cases.length > 0 && whichrule && real && reason, `${title}: ${cases}`)
      assert.deepEqual(others, {})
    }
  }
})
