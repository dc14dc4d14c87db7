import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { check } from '../../../server/src/index.ts'

const problemsIn = (text: string, options: Parameters<typeof check>[1] = {}) =>
  check([{ uri: 'file:///a.yaml', text }], options)
const rulesIn = (text: string) => problemsIn(text).map(({ severity, rule }) => `${severity} ${rule}`)
const fixesIn = (text: string) => problemsIn(text).flatMap(({ fixes }) => fixes.map(({ title }) => title))

const policy = (rule: string, selector = '{}') => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web}
spec:
  podSelector: ${selector}
  ingress:
  - ${rule}
`
const account = (name: string, arn = 'arn:aws:iam::123456789012:role/web') => `apiVersion: v1
kind: ServiceAccount
metadata:
  name: ${name}
  annotations: {eks.amazonaws.com/role-arn: "${arn}"}
`

describe('text that is written on purpose', () => {
  const CASES: [name: string, text: string, expected: string[]][] = [
    ['an empty list next to ports', policy('{from: [], ports: [{port: 80}]}'), ['information netpol/empty-list']],
    ['but not without ports', policy('{from: []}'), ['warning netpol/empty-list']],
    ['a placeholder in a name', account('TEAM_NAME-dev'), []],
    ['but not a word without an underscore', account('TEAM'), ['error apiserver/invalid']],
    ['but not a word with lowercase letters', account('Team_NAME'), ['error apiserver/invalid']],
    ['a placeholder for a port', policy('ports: [{port: WEB_PORT}]'), []],
    ['a placeholder in an annotation', account('web', 'arn:aws:iam::ACCOUNT_ID:role/web'), []],
    ['an empty annotation', account('web', ''), []],
    [
      'a Jinja variable with hashes',
      policy('from:\n    - podSelector:\n        matchLabels:\n          a: #{ a }#'),
      [],
    ],
    ['but not a comment that mentions one', `# See #{ a }#\n${account('TEAM')}`, ['error apiserver/invalid']],
  ]
  for (const [name, text, expected] of CASES) it(name, () => assert.deepEqual(rulesIn(text), expected))
})

describe('the advice for an exception in IPv6 notation', () => {
  const excepting = (cidr: string, except: string) =>
    policy(`from: [{ipBlock: {cidr: "${cidr}", except: ["${except}"]}}]`)

  for (const kubernetesVersion of ['1.35', '1.36'])
    for (const cidr of ['::/0', '0.0.0.0/0'])
      it(`is to remove it if the IPv4 form is not inside ${cidr}, in ${kubernetesVersion}`, () => {
        const problems = problemsIn(excepting(cidr, '::ffff:0:0/96'), { kubernetesVersion })
        assert.ok(problems.length > 0)
        for (const { message, fixes } of problems) {
          assert.match(message, /Remove this exception/)
          assert.deepEqual(
            fixes.map(({ title }) => title),
            ['Remove the exception ::ffff:0:0/96'],
          )
        }
      })

  it('is the IPv4 form if that is valid', () =>
    assert.deepEqual(fixesIn(excepting('0.0.0.0/0', '::ffff:10.0.0.0/104')), ['Change to 10.0.0.0/8']))
})

describe('the advice for a port that two Services have', () => {
  const service = (name: string, targetPort: number) => `---
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {selector: {app: web}, ports: [{port: 443, targetPort: ${targetPort}}]}
`
  const POD = `---
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec: {containers: [{name: main, image: web}]}
`
  const withPorts = (ports: string) =>
    policy(`ports: ${ports}`, '{matchLabels: {app: web}}') + POD + service('api', 7443) + service('webhook', 9443)

  it('names both ports of the pods, and prefers neither', () => {
    const [problem] = problemsIn(withPorts('[{port: 443}]'))
    assert.match(problem?.message ?? '', /7443 for "api" or 9443 for "webhook"/)
    assert.deepEqual(
      problem?.fixes.map(({ preferred }) => preferred),
      [false, false],
    )
  })

  it('does not open the second if the rule allows one', () =>
    assert.deepEqual(fixesIn(withPorts('[{port: 443}, {port: 9443}]')), []))
})

describe('the advice for an audit rule that never applies', () => {
  const shadowing = (resource: string) => `apiVersion: audit.k8s.io/v1
kind: Policy
rules:
- level: Metadata
- level: RequestResponse
  resources: [{group: "", resources: [${resource}]}]
`
  const MOVE = 'Move rule 2 before rule 1'

  it('is to move it', () => assert.ok(fixesIn(shadowing('services')).includes(MOVE)))

  it('is not to move it if it would log credentials', () => {
    assert.ok(!fixesIn(shadowing('secrets')).includes(MOVE))
    assert.ok(problemsIn(shadowing('secrets')).some(({ message }) => message.includes('the bodies of secrets')))
  })
})
