import assert from 'node:assert/strict'
import { test } from 'vitest'
import { check } from '../../../server/src/index.ts'

const problemsOf = (rules: string) =>
  check([
    {
      uri: 'file:///policy.yaml',
      text: `apiVersion: audit.k8s.io/v1\nkind: Policy\nomitStages: [RequestReceived]\nrules:\n${rules}  - level: Metadata\n`,
    },
  ])

test('a rule that loses its condition to a misspelled key has only this problem', () => {
  const found = problemsOf('  - level: Metadata\n    verb: [get]\n  - level: Request\n    users: [ada]\n')
  assert.deepEqual(
    found.map(({ rule }) => rule),
    ['apiserver/unknown-field'],
  )
})

test('a group that is only a version becomes the core group, also next to singular names', () => {
  const [found] = problemsOf(
    '  - level: Metadata\n    resources:\n      - {group: v1, resources: [secret, pod/exec]}\n',
  )
  assert.equal(found?.rule, 'audit/unknown-resource')
  assert.deepEqual(
    found?.fixes.map(({ edits }) => edits.map(({ newText }) => newText)),
    [['""']],
  )
})

test('credentials that several rules log are one problem, with the other rules as related places', () => {
  const [found, ...others] = problemsOf(
    '  - {level: Request, verbs: [create], resources: [{group: "", resources: [configmaps, pods/*]}]}\n' +
      '  - {level: Request, users: [ada]}\n' +
      '  - {level: RequestResponse, users: [bob], resources: [{group: "", resources: [secrets]}]}\n',
  )
  assert.deepEqual(others, [])
  assert.equal(found?.rule, 'audit/credentials-logged')
  assert.equal(found?.range.start.line, 5)
  assert.deepEqual(
    found?.related?.map(({ range, message }) => [range.start.line, message]),
    [[6, 'This rule also logs the bodies of secrets.']],
  )
  assert.equal(found?.fixes[0]?.title, 'Log secrets and tokenreviews at level Metadata only')
})
