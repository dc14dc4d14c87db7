import assert from 'node:assert/strict'
import { test } from 'vitest'
import { hasOnlyAuditPolicies } from '../../../client/src/coexist/only-policies.ts'
import { type DiagnosticKey, removeRepeatedDiagnostics } from '../../../client/src/coexist/repeats.ts'

const said = (source: string, code: string | undefined, line: number, character = 2): DiagnosticKey => ({
  source,
  code,
  range: { start: { line, character }, end: { line, character: character + 5 } },
})

const kept = (supported: DiagnosticKey[], others: DiagnosticKey[]): DiagnosticKey[] =>
  removeRepeatedDiagnostics(supported, others, one => one)

const syntax = said('whichrule', 'yaml/syntax', 4)

test('a syntax error that the other extension also reports is shown once', () =>
  assert.deepEqual(kept([syntax], [said('YAML', undefined, 4)]), []))

test('syntax errors on adjacent lines are the same', () => {
  assert.deepEqual(kept([syntax], [said('YAML', undefined, 5)]), [])
  assert.deepEqual(kept([syntax], [said('YAML', undefined, 3)]), [])
})

test('a syntax error that only Go reports stays', () => {
  assert.deepEqual(kept([syntax], []), [syntax])
  assert.deepEqual(kept([syntax], [said('YAML', undefined, 9)]), [syntax])
})

test('an unknown field that the other extension also reports is shown once', () => {
  const unknown = said('whichrule', 'apiserver/unknown-field', 4)
  assert.deepEqual(kept([unknown], [said('YAML', undefined, 4)]), [])
  assert.deepEqual(kept([unknown], [said('YAML', undefined, 4, 9)]), [unknown])
})

test('a rejection that a $schema comment also finds is shown once', () => {
  const invalid = said('whichrule', 'apiserver/invalid', 4)
  assert.deepEqual(kept([invalid], [said('yaml-schema: https://example.com/policy.json', undefined, 4)]), [])
})

test('a problem with the content of an item or a key is shown once', () => {
  const required = said('whichrule', 'apiserver/required', 4)
  assert.deepEqual(kept([required], [said('YAML', undefined, 4, 4)]), [])
  assert.deepEqual(kept([required], [said('YAML', undefined, 5, 4)]), [])
  assert.deepEqual(kept([required], [said('YAML', undefined, 5, 2)]), [required])
})

test('one diagnostic of the other extension does not hide two problems', () => {
  const both = [said('whichrule', 'apiserver/required', 4), said('whichrule', 'apiserver/invalid', 4)]
  assert.deepEqual(kept(both, [said('YAML', undefined, 4)]), both)
})

test('advice stays, whatever another extension reports there', () => {
  const meaning = said('whichrule', 'netpol/peers-or-not-and', 4)
  assert.deepEqual(kept([meaning], [said('YAML', undefined, 4)]), [meaning])
})

test('other extensions have no effect', () =>
  assert.deepEqual(kept([syntax], [said('yamllint', undefined, 4)]), [syntax]))

const POLICY = 'apiVersion: audit.k8s.io/v1\nkind: Policy\n'
const only: [what: string, text: string, answer: boolean][] = [
  ['one policy', POLICY, true],
  ['policies behind each other', `# first\n---\n${POLICY}--- # second\n${POLICY}`, true],
  ['a policy beside another object', `${POLICY}---\nkind: ConfigMap\n`, false],
  ['a policy within another object', `kind: ConfigMap\ndata:\n  a: |\n    ${POLICY}`, false],
  ['nothing', '# empty\n', false],
]
for (const [what, text, answer] of only) {
  test(`${what} ${answer ? 'gets' : 'does not get'} a schema`, () => assert.equal(hasOnlyAuditPolicies(text), answer))
}
