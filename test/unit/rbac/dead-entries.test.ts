import assert from 'node:assert/strict'
import { test } from 'vitest'
import { check } from '../../../server/src/index.ts'

const rule = (group: string, resources: string, verbs: string): string =>
  `{apiGroups: [${group}], resources: [${resources}], verbs: [${verbs}]}`
const onRbac = (resources: string, verbs: string): string => rule('rbac.authorization.k8s.io', resources, verbs)

function problemsIn(...rules: string[]) {
  const head = 'apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole\nmetadata: {name: a}\nrules:\n'
  const text = head + rules.map(one => `- ${one}\n`).join('')
  return check([{ uri: 'file:///role.yaml', text }], { presets: ['tidy'] }).filter(
    ({ rule }) => rule !== 'rbac/escalating-grant',
  )
}

const LEFTOVERS = [
  rule('""', 'pods/log', 'get, list'),
  rule('policy', 'podsecuritypolicies, poddisruptionbudgets', '"*"'),
  rule('""', 'services, service', 'get'),
]
const MISTAKES = [rule('extensions', 'deployments', 'get'), rule('""', 'pods', 'get, GET')]

test.each([...LEFTOVERS, rule('""', 'pods', 'get, GET')])('removing a dead entry is not safe: %s', dead => {
  const fixes = problemsIn(dead).flatMap(({ fixes }) => fixes)
  assert.deepEqual(
    fixes.map(({ safe, risk }) => ({ safe, risk })),
    [{ safe: false, risk: 'grant less' }],
  )
})

test('removing a duplicate is safe, also in a role that creates roles', () => {
  const [problem] = problemsIn(onRbac('roles', 'create'), rule('""', 'pods', 'get, get'))
  assert.equal(problem?.fixes[0]?.safe, true)
})

test.each([
  onRbac('roles', 'create'),
  onRbac('clusterroles', 'patch'),
  onRbac('rolebindings', 'update'),
  onRbac('clusterrolebindings', '"*"'),
])('no problem says that an entry has no effect next to %s', granting => {
  assert.deepEqual(problemsIn(granting, ...LEFTOVERS), [])
  const problems = problemsIn(granting, ...MISTAKES)
  assert.equal(problems.length, MISTAKES.length)
  for (const { message, fixes } of problems) {
    assert.match(message, /matches nothing.* may still need it/)
    assert.ok(fixes.every(({ title }) => !title.includes('grants nothing')))
    assert.ok(fixes.every(({ safe }) => !safe))
  }
})

test.each([onRbac('roles', 'get'), onRbac('roles', 'create, escalate'), onRbac('"*"', '"*"')])(
  'dead entries are not needed next to %s',
  other => {
    assert.equal(problemsIn(other, ...LEFTOVERS).length, LEFTOVERS.length)
  },
)
