import assert from 'node:assert/strict'
import { it } from 'vitest'
import { apiServerExample, LOG_FLAG, POLICY_FLAG } from '../../../server/src/analyzers/kube-apiserver/rules/examples.ts'
import { check, explain, type SourceText } from '../../../server/src/index.ts'

const policyWith = (rule: string): SourceText => ({
  uri: 'policy.yaml',
  text: `apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{ ${rule} }]\n`,
})

const isAdvised = (...files: SourceText[]): boolean =>
  check(files, { presets: ['tidy'] }).some(({ rule }) => rule === 'audit/request-received-logged')

it.each([
  ['level: Metadata', true],
  ['level: Request, verbs: [create]', true],
  ['level: Request, verbs: [patch]', false],
  ['level: RequestResponse', false],
])('omitting RequestReceived is only advised if a patch in YAML keeps an event: %s', (rule, expected) => {
  assert.equal(isAdvised(policyWith(rule)), expected)
})

it.each([
  ['blocking', true],
  ['blocking-strict', false],
])('omitting RequestReceived is only advised if the mode does not need it: %s', (mode, expected) => {
  const text = apiServerExample({ flags: [POLICY_FLAG, LOG_FLAG, `audit-log-mode: ${mode}`] })
  assert.equal(isAdvised(policyWith('level: Metadata'), { uri: 'kubeadm.yaml', text }), expected)
})

it.each([
  ['level: Request, omitStages: [RequestReceived]', true],
  ['level: Request', false],
  ['level: Metadata, omitStages: [RequestReceived]', false],
])('the answer says if a patch can leave no event: %s', (rule, expected) => {
  const [answer] = explain([policyWith(rule)], 'patch pods web -n shop --as alice', { kubernetesVersion: '1.36' })
  assert.equal(JSON.stringify(answer?.trace).includes('the event can be lost'), expected)
})

it('Kubernetes 1.37 keeps the event of a patch in YAML', () => {
  const options = { kubernetesVersion: '1.37' }
  const policy = policyWith('level: Request, omitStages: [RequestReceived]')
  assert.doesNotMatch(JSON.stringify(explain([policy], 'patch pods web -n shop', options)), /can leave no event/)
})

const OMITS = 'omitStages: [RequestReceived]'

it.each([
  ['blocking-strict', `${OMITS}\nrules: [{ level: Metadata }]`, 1],
  ['blocking-strict', `rules: [{ level: Request, verbs: [create], ${OMITS} }, { level: Metadata, ${OMITS} }]`, 1],
  ['blocking-strict', `rules: [{ level: Metadata, verbs: [watch], ${OMITS} }, { level: Metadata }]`, 0],
  ['blocking', `${OMITS}\nrules: [{ level: Metadata }]`, 0],
])('mode blocking-strict is reported if no request has RequestReceived: %s, %j', (mode, fields, expected) => {
  const problems = check([
    { uri: 'policy.yaml', text: `apiVersion: audit.k8s.io/v1\nkind: Policy\n${fields}\n` },
    { uri: 'kubeadm.yaml', text: apiServerExample({ flags: [POLICY_FLAG, LOG_FLAG, `audit-log-mode: ${mode}`] }) },
  ])
  assert.equal(problems.filter(({ rule }) => rule === 'audit/blind-spot').length, expected)
})
