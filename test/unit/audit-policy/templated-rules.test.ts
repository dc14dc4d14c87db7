import assert from 'node:assert/strict'
import { it } from 'vitest'
import { rules } from '../../../server/src/analyzers/audit-policy/rules/index.ts'
import { PLACEHOLDER } from '../../../server/src/yaml/placeholder.ts'
import { policyOf, type RuleLiteral } from './policy-of.ts'

/** Each of these rules would be reported if it did not depend on a template expression. */
const doubtful: [string, RuleLiteral][] = [
  ['a group that a template fills in', { resources: [{ group: PLACEHOLDER, resources: ['deployments'] }] }],
  ['a group with a part from a template', { resources: [{ group: `apps.${PLACEHOLDER}`, resources: ['pods'] }] }],
  [
    'a resource with a part from a template',
    { resources: [{ group: '', resources: [`${PLACEHOLDER}s`, `pods/${PLACEHOLDER}*`] }] },
  ],
  ['a level from a template', { level: PLACEHOLDER, omitStages: ['ResponseComplete'], users: ['alice'] }],
]

for (const [name, rule] of doubtful) {
  it(`${name} is left alone`, () => {
    const policy = policyOf({
      omitStages: ['RequestReceived'],
      rules: [{ level: 'Metadata', ...rule, incomplete: true }],
      incomplete: true,
    })
    assert.deepEqual(
      rules.flatMap(one => one.run(policy, 37)).map(finding => `${finding.rule}: ${finding.message}`),
      [],
    )
  })
}

it('a rule to which a template may add is left alone', () => {
  const rule: RuleLiteral = {
    level: 'RequestResponse',
    verbs: ['watch'],
    resources: [
      {},
      { group: 'rbac' },
      { group: 'v1' },
      { group: 'extensions' },
      { group: '', resources: ['deployments', 'Pod'] },
    ],
    omitStages: ['ResponseComplete'],
    incomplete: true,
  }
  assert.deepEqual(
    rules.flatMap(one => one.run(policyOf({ rules: [rule], incomplete: true }), 37)).map(finding => finding.rule),
    [],
  )
})
