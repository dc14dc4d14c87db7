import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'vitest'
import { createEditedText } from '../../../server/src/features/fix/apply-fixes.ts'
import type { Fix, Problem } from '../../../server/src/index.ts'
import { check } from '../../../server/src/index.ts'

interface Diagnostic {
  code: string
  severity: string
  doc: number
  path: string
  contains: string[]
  fix: { replace: string; with: string } | null
}

interface Validation {
  id: string
  title: string
  yaml: string
  expect: { diagnostics: Diagnostic[]; absent: string[] }
}

const table: { validation: Validation[] } = JSON.parse(
  readFileSync(new URL('../../cases/label-permission/cases.json', import.meta.url), 'utf8'),
)

/**
 * Maps each check code in the table to its rule, and to a pattern that distinguishes its message from the rule's other
 * messages.
 */
const CHECKS: Readonly<Record<string, [rule: string, message: RegExp]>> = {
  'invalid-json': ['invalid', /JSON is invalid/],
  'annotation-not-string': ['invalid', /must be a string/],
  'not-object': ['invalid', /the JSON is/],
  'value-not-array': ['invalid', /is not a list/],
  'value-not-string': ['invalid', /is not a string/],
  'annotation-wrong-place': ['annotation-wrong-place', /The permission is|belongs on a Role/],
  'annotation-misspelled': ['annotation-wrong-place', /allows no bucket/],
  'binding-clusterrole-ignored': ['binding-ignored', /a RoleBinding/],
  'group-subject-ignored': ['binding-ignored', /ignores groups/],
  'duplicate-key': ['duplicate-key', /is repeated/],
  'key-matches-nothing': ['key-matches-nothing', /no guarded resource/],
  'glob-unsupported': ['key-matches-nothing', /wildcards/],
  'key-case': ['key-matches-nothing', /case-sensitive/],
  'key-has-group': ['key-matches-nothing', /API group/],
  'key-not-plural': ['key-matches-nothing', /plurals/],
  'key-subresource': ['key-matches-nothing', /subresources/],
  'key-whitespace': ['key-matches-nothing', /a space/],
  'resource-without-key': ['rules-disagree', /no key/],
  'key-not-granted': ['rules-disagree', /rules do not/],
  'read-not-filtered': ['rules-disagree', /restrict reads/],
  'rule-core-group': ['rules-disagree', /core group/],
  'allow-all': ['unguarded', /every bucket/],
  'webhook-not-registered': ['unguarded', /never called/],
  'value-never-matches': ['value-never-matches', /No label value can/],
  'annotation-empty': ['value-never-matches', /annotation has no effect/],
  'empty-list': ['value-never-matches', /has no label values/],
}

function hasCode({ rule, message }: Problem, code: string): boolean {
  const [name, words] = CHECKS[code.replace('sdewan/', '')] ?? assert.fail(`unknown code ${code}`)
  return rule === `sdewan/${name}` && words.test(message)
}

const checked = (text: string): Problem[] => check([{ uri: 'roles.yaml', text }])

function applyFix(text: string, { edits }: Fix): string {
  const edited = createEditedText(text)
  edited.add(edits)
  return edited.result()
}

const told = (problems: readonly Problem[]): string =>
  problems.map(({ severity, rule, path, message }) => `${severity} ${rule} ${path}: ${message}`).join('\n')

const loud = (problems: readonly Problem[]): Problem[] =>
  problems.filter(({ severity }) => severity === 'error' || severity === 'warning')

for (const { id, title, yaml, expect } of table.validation) {
  test(`${id}: ${title}`, () => {
    const problems = checked(yaml)
    if (expect.diagnostics.length === 0) assert.equal(told(loud(problems)), '')
    for (const absent of expect.absent) assert.ok(!problems.some(problem => hasCode(problem, absent)), told(problems))
    for (const diagnostic of expect.diagnostics) assertReported(diagnostic, problems, yaml)
    const others = loud(problems).filter(problem => !expect.diagnostics.some(({ code }) => hasCode(problem, code)))
    assert.equal(told(others), '', 'one fault is one problem')
  })
}

function assertReported(diagnostic: Diagnostic, problems: readonly Problem[], yaml: string): void {
  const { code, severity, doc, path, contains, fix } = diagnostic
  const found = problems.find(problem => hasCode(problem, code) && problem.document === doc && problem.path === path)
  assert.ok(found, `${code} at ${path}, but:\n${told(problems)}`)
  if (severity !== 'hint') assert.equal(found.severity, severity)
  for (const words of contains) assert.ok(found.message.toLowerCase().includes(words.toLowerCase()), found.message)
  if (!fix) return
  assert.equal(yaml.split(fix.replace).length, 2)
  const corrected = yaml.replace(fix.replace, () => fix.with)
  assert.ok(
    found.fixes.map(one => applyFix(yaml, one)).includes(corrected),
    found.fixes.map(one => `${one.title}\n${applyFix(yaml, one)}`).join('\n'),
  )
  assert.equal(told(loud(checked(corrected))), '')
}
