import assert from 'node:assert/strict'
import { test } from 'vitest'
import { check, diff, explain } from '../../../server/src/index.ts'

const policy = (body: string) => ({ uri: 'policy.yaml', text: `apiVersion: audit.k8s.io/v1\nkind: Policy\n${body}` })

function answerTo(body: string) {
  const [answer] = explain([policy(body)], { user: 'alice', verb: 'delete', resource: 'pods', namespace: 'shop' })
  assert(answer?.kind === 'audit-policy')
  return answer
}

for (const [body, reason] of [
  ['omitStages: [RequestResponse]\nrules:\n  - level: Metadata\n', 'invalid omitStages'],
  ['rules:\n  - level: Metadata\n  - level: Everything\n', 'invalid level in rule 2'],
  ['rules:\n  - level: Metadata\n  - level: None\n    verbs: get\n', 'wrong type for verbs in rule 2'],
  ['rules:\n  - level: None\n    resources: [{group: a_b}]\n', 'invalid resources.group in rule 1'],
] as const) {
  test(`the answer says that kube-apiserver rejects a policy: ${reason}`, () => {
    const { verdict, outcome } = answerTo(body)
    assert(verdict.startsWith(`Does not load: kube-apiserver rejects the policy: ${reason}. As written, `), verdict)
    assert.match(outcome.dependsOn.join(), /rejects the policy/)
  })
}

for (const [rules, dependsOn] of [
  ['  - level: Metadata\n', []],
  [
    '  - level: None\n    users:\n      - team-{{ .Values.user }}\n  - level: Metadata\n',
    ['template values in rule 1'],
  ],
  ['  - level: {{ .Values.level }}\n', ['template values in rule 1']],
  ['  - level: Metadata\nomitStages: {{ .Values.stages }}\n', ['what the template adds to the policy']],
] as const) {
  test(`an answer depends on [${dependsOn}] for ${JSON.stringify(rules)}`, () =>
    assert.deepEqual(answerTo(`rules:\n${rules}`).outcome.dependsOn, dependsOn))
}

/** Each combination of a user, a group and a namespace is a class of its own, and none reaches the last rule. */
function tangled(level: string) {
  const rules = Array.from({ length: 150 }, (_, i) => [
    { level: 'Metadata', users: [`user-${i}`], resources: [{ resources: ['secrets'], resourceNames: ['x'] }] },
    { level: 'Metadata', namespaces: [`team-${i}`], resources: [{ resources: ['secrets'], resourceNames: ['x'] }] },
    { level: 'Metadata', userGroups: [`group-${i}`], resources: [{ resources: ['secrets'], resourceNames: ['x'] }] },
  ]).flat()
  const last = { level, resources: [{ resources: ['secrets'], resourceNames: ['x'] }] }
  return policy(
    `rules: ${JSON.stringify([...rules, { ...last, level: 'Metadata' }, last])}`.replace('"Metadata"', `"${level}"`),
  )
}

test('a search that stops at its limit says so', () => {
  const messages = check([tangled('Request')]).map(({ message }) => message)
  assert(messages.some(message => message.includes('too many requests')))
  const { audit, notCompared } = diff([tangled('Request')], [tangled('None')])
  assert.deepEqual(audit, [])
  assert.match(notCompared[0]?.reason ?? '', /too large: too many requests are logged differently/)
})
