import assert from 'node:assert/strict'
import { onTestFinished, test, vi } from 'vitest'
import { analyzers } from '../../../server/src/analyzers/index.ts'
import { type CheckOptions, check } from '../../../server/src/index.ts'

const rule = analyzers.find(({ id }) => id === 'rbac')?.rules.find(({ preset }) => preset === 'security')
assert(rule && 'run' in rule)
const { id, docs } = rule

test.each<[string, CheckOptions, string, boolean]>([
  ['without its preset', {}, '', false],
  ['with its preset', { presets: ['security'] }, '', true],
  ['with a severity', { rules: { [id]: 'warning' } }, '', true],
  ['when it is disabled', { presets: ['security'], rules: { [id]: 'off' } }, '', false],
  ['for a disable comment, which is then not unused', {}, `# whichrule-disable ${id}\n`, true],
])('whether a rule runs %s', (_, options, comment, runs) => {
  const run = vi.spyOn(rule as { run(): unknown }, 'run')
  onTestFinished(() => run.mockRestore())
  check([{ uri: 'role.yaml', text: comment + docs.bad }], options)
  assert.equal(run.mock.calls.length > 0, runs)
})
