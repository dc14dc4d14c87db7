import assert from 'node:assert/strict'
import { test } from 'vitest'
import { check } from '../../../server/src/index.ts'

const HEADER = 'apiVersion: audit.k8s.io/v1\nkind: Policy\n'

const checkText = (text: string) => check([{ uri: 'file:///policy.yaml', text }])

test('all of thousands of problems of one rule are listed', () => {
  const keys = Array.from({ length: 1_500 }, (_, i) => `key${i}: 1\n`).join('')
  const problems = checkText(`${HEADER}${keys}rules:\n- level: none\n`)
  const unknown = problems.filter(({ rule }) => rule === 'apiserver/unknown-field')
  assert.equal(unknown.length, 1_500)
  assert.ok(problems.some(({ rule }) => rule === 'apiserver/not-supported'))
})

test('advice is listed once, even if an alias repeats it', () => {
  const users = Array.from({ length: 100 }, (_, i) => `"u${i}*"`).join()
  const problems = checkText(`${HEADER}rules:\n- level: None\n  users: &a [${users}]\n- level: Metadata\n  users: *a\n`)
  const wildcards = problems.filter(({ rule }) => rule === 'audit/literal-wildcard')
  assert.equal(wildcards.length, 100)
})
