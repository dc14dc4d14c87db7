import assert from 'node:assert/strict'
import { test } from 'vitest'
import { check } from '../../../server/src/index.ts'

const HEADER = 'apiVersion: audit.k8s.io/v1\nkind: Policy\n'

const checkText = (text: string) => check([{ uri: 'file:///policy.yaml', text }])

test('only the first hundred of thousands of problems of one rule are listed, and the last one says so', () => {
  const keys = Array.from({ length: 1_500 }, (_, i) => `key${i}: 1\n`).join('')
  const problems = checkText(`${HEADER}${keys}rules:\n- level: none\n`)
  const unknown = problems.filter(({ rule }) => rule === 'apiserver/unknown-field')
  assert.equal(unknown.length, 100)
  assert.match(unknown.at(-1)?.message ?? '', /Only the first 100 problems of apiserver\/unknown-field/)
  assert.doesNotMatch(unknown.at(-2)?.message ?? '', /Only the first/)
  assert.ok(problems.some(({ rule }) => rule === 'apiserver/not-supported'))
})

test('a hundred problems are all that there are, even if an alias repeats them', () => {
  const users = Array.from({ length: 100 }, (_, i) => `"u${i}*"`).join()
  const problems = checkText(`${HEADER}rules:\n- level: None\n  users: &a [${users}]\n- level: Metadata\n  users: *a\n`)
  const wildcards = problems.filter(({ rule }) => rule === 'audit/literal-wildcard')
  assert.equal(wildcards.length, 100)
  assert.doesNotMatch(wildcards.at(-1)?.message ?? '', /Only the first/)
})
