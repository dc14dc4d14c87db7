import assert from 'node:assert/strict'
import { it } from 'vitest'
import { rules } from '../../../server/src/analyzers/audit-policy/rules/index.ts'
import { PLACEHOLDER } from '../../../server/src/yaml/placeholder.ts'
import { policyOf, type RuleLiteral } from './policy-of.ts'

const said = (rule: RuleLiteral) => {
  const policy = policyOf({
    omitStages: ['RequestReceived'],
    rules: [{ level: 'Metadata', ...rule }],
    incomplete: true,
  })
  return rules.flatMap(one => one.run(policy, 37)).map(({ rule: id, severity }) => `${severity} ${id}`)
}

/** Each of these rules would be reported if it did not depend on a template expression. */
const doubtful: [string, RuleLiteral][] = [
  ['a verb from a template', { verbs: [PLACEHOLDER, `${PLACEHOLDER}*`] }],
  [
    'a user with a star behind a part from a template',
    { users: [`${PLACEHOLDER}:*`, `system:serviceaccount:${PLACEHOLDER}`] },
  ],
  ['a namespace from a template', { namespaces: [PLACEHOLDER], resources: [{ group: '', resources: ['nodes'] }] }],
  ['a URL with a part from a template', { nonResourceURLs: [`/api/v1/${PLACEHOLDER}`, `/healthz?${PLACEHOLDER}`] }],
  ['two entries from a template', { users: [PLACEHOLDER, PLACEHOLDER] }],
  [
    'names beside a verb from a template',
    {
      verbs: [PLACEHOLDER, 'create'],
      resources: [{ group: 'apps', resources: ['deployments'], resourceNames: ['web'] }],
    },
  ],
]

for (const [name, rule] of doubtful) {
  it(`${name} is left alone`, () => assert.deepEqual(said({ ...rule, incomplete: true }), []))
}

it('a rule that a template may guard is not said to log credentials', () => {
  const policy = policyOf({ rules: [{ level: 'RequestResponse' }], incomplete: true })
  assert.deepEqual(
    rules.flatMap(one => one.run(policy, 37)).filter(({ rule }) => rule === 'audit/credentials-logged'),
    [],
  )
})

it('a verb that no request has is reported although a template may add others, but the rule is not called dead', () => {
  assert.deepEqual(said({ verbs: ['lst'], incomplete: true }), ['warning audit/verb-never-sent'])
  assert.ok(said({ verbs: ['lst'] }).includes('warning audit/verb-never-sent'))
})
