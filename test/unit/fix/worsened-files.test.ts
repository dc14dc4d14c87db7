import assert from 'node:assert/strict'
import { test } from 'vitest'
import type { Problem } from '../../../server/src/api/problem.ts'
import { findWorsenedFiles } from '../../../server/src/features/fix/worsened-files.ts'
import { reportOn } from '../cli/report.ts'

const UNKNOWN: Partial<Problem> = {
  rule: 'apiserver/unknown-field',
  apiServer: { type: 'UnknownField', path: 'rules[0].verb', stage: 'decode', message: 'no', fatal: false },
}
const FATAL: Partial<Problem> = {
  rule: 'apiserver/not-supported',
  apiServer: {
    type: 'NotSupported',
    path: 'rules[0].level',
    stage: 'validation',
    message: 'no',
    fatal: true,
  },
}
const TWICE: Partial<Problem> = { rule: 'yaml/duplicate-key' }
const ADVICE: Partial<Problem> = { rule: 'audit/verb-never-sent' }
const HINT: Partial<Problem> = { rule: 'audit/unreachable-rule', severity: 'warning' }

const table: { name: string; before: Partial<Problem>[]; after: Partial<Problem>[]; broken: boolean }[] = [
  { name: 'a file without errors is not worse', before: [ADVICE], after: [], broken: false },
  { name: 'an error that moves is the old one', before: [ADVICE], after: [{ ...ADVICE, path: 'x' }], broken: false },
  { name: 'a fix that causes another error is rejected', before: [HINT], after: [ADVICE], broken: true },
  { name: 'advice that shows a new warning is not', before: [ADVICE], after: [HINT, HINT], broken: false },
  { name: 'a right name may show an error in its value', before: [UNKNOWN], after: [ADVICE], broken: false },
  { name: 'a fix that repeats a key is rejected', before: [UNKNOWN], after: [TWICE], broken: true },
  { name: 'a policy that loaded is not made one that does not', before: [UNKNOWN], after: [FATAL], broken: true },
  { name: 'one that did not load may still not', before: [UNKNOWN, FATAL], after: [FATAL, FATAL], broken: false },
  { name: 'each document counts alone', before: [TWICE], after: [{ ...TWICE, document: 1 }], broken: true },
]

for (const { name, before, after, broken } of table) {
  test(name, () => {
    const [was, is] = [before, after].map(problems => reportOn('', problems).problems)
    assert.deepEqual([...findWorsenedFiles(was ?? [], is ?? [])], broken ? ['policy.yaml'] : [])
  })
}
