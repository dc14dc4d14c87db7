/** The conditions under which a part that matches nothing is a warning, and the rule that a denial names. */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { withEdits } from '../../support/ranges.ts'
import { type Files, helmRelease, join, object, open } from '../workspace/installed/files.ts'

const inShop = (apiVersion: string, kind: string, name: string, spec: string) =>
  object(apiVersion, kind, name, `spec: ${spec}`, 'namespace: shop')

const deployment = (name: string, labels = `app: ${name}`, container = '') =>
  inShop(
    'apps/v1',
    'Deployment',
    name,
    `{selector: {matchLabels: {${labels}}}, template: {metadata: {labels: {${labels}}}, spec: {containers: [{name: a, image: a${container}}]}}}`,
  )
const service = (name: string, port: number) =>
  inShop('v1', 'Service', name, `{selector: {app: ${name}}, ports: [{port: ${port}}]}`)
const policy = (name: string, labels: string, rules = 'policyTypes: [Ingress]') =>
  inShop('networking.k8s.io/v1', 'NetworkPolicy', name, `{podSelector: {matchLabels: {${labels}}}, ${rules}}`)
const pods = (app: string) => `{podSelector: {matchLabels: {app: ${app}}}}`

const RULES = ['netpol/selects-no-pods', 'netpol/wrong-port', 'netpol/wrong-dns-peer']
const problemsIn = (files: Files) =>
  open(files)
    .check()
    .filter(({ rule }) => RULES.includes(rule))
const warningsOf = (...objects: string[]) =>
  problemsIn({ 'all.yaml': join(...objects) }).flatMap(({ severity, message }) =>
    severity === 'warning' ? message : [],
  )

function applyFirstFix(files: Files): Files {
  const [problem] = problemsIn(files)
  assert.ok(problem?.fixes[0])
  return { ...files, [problem.uri]: withEdits(files[problem.uri] ?? '', problem.fixes[0].edits) }
}

describe('A policy that misses the workload of the same name', () => {
  const LEDGER = deployment('ledger', 'part: books')
  const MESSAGE =
    'This policy selects no pods, so it does not apply to Deployment "ledger". Its pods have "part: books".'
  const GAP = helmRelease('other', 'shop', 'other')

  test('has the name of the workload, or asks for it', () => {
    assert.deepEqual(warningsOf(LEDGER, policy('ledger', 'tier: back')), [MESSAGE])
    assert.deepEqual(warningsOf(LEDGER, policy('guard', 'app: ledger')), [MESSAGE])
    assert.deepEqual(warningsOf(LEDGER, policy('guard', 'app: ledger, tier: back')), [])
  })

  test('is no mistake if another policy is written for the workload', () => {
    const missing = policy('ledger', 'tier: back')
    assert.deepEqual(warningsOf(LEDGER, missing, policy('books', 'part: books')), [])
    assert.deepEqual(warningsOf(LEDGER, missing, policy('default-deny', '')), [MESSAGE])
  })

  test('needs equal names next to a gap', () => {
    assert.deepEqual(warningsOf(LEDGER, GAP, policy('ledger', 'tier: back')), [MESSAGE])
    assert.deepEqual(warningsOf(LEDGER, GAP, policy('guard', 'app: ledger')), [])
  })

  test('is not about a patch', () => {
    assert.deepEqual(warningsOf(deployment('ledger', ''), policy('ledger', 'app: ledger')), [])
  })

  test('can select a label that a controller adds', () => {
    assert.deepEqual(warningsOf(LEDGER, policy('ledger', 'job-name: ledger')), [])
  })

  test('can be one of Cilium, and its fix selects the workload', () => {
    const cilium = (labels: string) =>
      inShop(
        'cilium.io/v2',
        'CiliumNetworkPolicy',
        'ledger',
        `{endpointSelector: {matchLabels: {${labels}}}, ingress: [{}]}`,
      )
    assert.deepEqual(warningsOf(LEDGER, cilium('app: ledger')), [MESSAGE])
    assert.deepEqual(warningsOf(LEDGER, cilium('"k8s:part": books')), [])
    assert.deepEqual(warningsOf(LEDGER, cilium('io.cilium.k8s.policy.serviceaccount: default')), [])
    assert.deepEqual(problemsIn(applyFirstFix({ 'all.yaml': join(LEDGER, cilium('app: ledger')) })), [])
  })
})

describe('A label that kustomize adds to policies alone', () => {
  const project = (labels: string): Files => ({
    'kustomization.yaml': 'resources: [apps.yaml, policies]',
    'apps.yaml': join(deployment('ledger'), deployment('pilot')),
    'policies/kustomization.yaml': `resources: [all.yaml]\n${labels}\n`,
    'policies/all.yaml': join(policy('a', 'app: ledger'), policy('b', 'app: pilot')),
  })

  test.each([
    'commonLabels:\n  owner: guards',
    'labels:\n- pairs: {team: a}\ncommonLabels:\n  owner: guards',
    'labels:\n- pairs:\n    owner: guards\n  includeSelectors: true',
  ])('is one problem in the kustomization, which its fix removes: %j', labels => {
    const problems = problemsIn(project(labels))
    assert.deepEqual(
      problems.map(({ uri, related }) => [uri, related?.[0]?.uri]),
      [['policies/kustomization.yaml', 'policies/all.yaml']],
    )
    const fixed = applyFirstFix(project(labels))
    assert.deepEqual(problemsIn(fixed), [])
    assert.match(fixed['policies/kustomization.yaml'] ?? '', /owner: guards/)
  })
})

describe('A typo', () => {
  const from = (...apps: string[]) => policy('guard', '', `ingress: [{from: [${apps.map(pods).join()}]}]`)

  test('is a warning if it is one edit in a word without digits', () => {
    assert.equal(warningsOf(deployment('worker'), from('wokrer')).length, 1)
    assert.deepEqual(warningsOf(deployment('worker'), from('docker')), [])
    assert.deepEqual(warningsOf(deployment('s3api'), from('s3apu')), [])
  })

  test('names the nearest label', () => {
    assert.match(warningsOf(deployment('docker'), deployment('worker'), from('woker')).join(), /app: worker/)
  })

  test('is found next to a label that is not a string', () => {
    assert.equal(warningsOf(deployment('worker'), deployment('db', 'app: db, version: 1'), from('wokrer')).length, 1)
  })

  test('of kube-system is none if a namespace has that name', () => {
    const dns = policy(
      'dns',
      '',
      'egress: [{to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: cube-system}}}]}]',
    )
    assert.equal(warningsOf(dns).length, 1)
    assert.deepEqual(warningsOf(dns, object('v1', 'Namespace', 'cube-system')), [])
  })
})

describe('A port that the pods do not have', () => {
  const rule = (app: string, port: number) => `{from: [${pods(app)}], ports: [{port: ${port}}]}`
  const allowing = (...rules: string[]) => policy('ledger', 'app: ledger', `ingress: [${rules.join()}]`)
  const OTHERS = [deployment('pilot'), deployment('clerk'), service('ledger', 7140)]
  const warnings = (...objects: string[]) => warningsOf(deployment('ledger'), ...OTHERS, ...objects)

  test('is a typo if the similar port is closed to the peer', () => {
    assert.match(warnings(allowing(rule('pilot', 7141), rule('clerk', 7140))).join(), /Did you mean 7140/)
    assert.deepEqual(warnings(allowing(rule('pilot', 7141), rule('pilot', 7140))), [])
  })

  test('is one problem if nothing gets in', () => {
    assert.deepEqual(warnings(allowing(rule('pilot', 80), rule('clerk', 443))), [
      'Deployment "ledger" has no port 80. Service "ledger" sends to 7140, which no rule allows.',
    ])
  })

  test('is no mistake if the workload mentions it, or the namespace has a gap', () => {
    const typo = allowing(rule('pilot', 7141))
    assert.deepEqual(warningsOf(deployment('ledger', 'app: ledger', ', args: ["--admin=:7141"]'), ...OTHERS, typo), [])
    const settings = object('v1', 'ConfigMap', 'settings', 'data: {ADMIN: "7141"}', 'namespace: shop')
    const reading = deployment('ledger', 'app: ledger', ', envFrom: [{configMapRef: {name: settings}}]')
    assert.deepEqual(warningsOf(reading, settings, ...OTHERS, typo), [])
    assert.deepEqual(warnings(typo, helmRelease('other', 'shop', 'other')), [])
  })
})

describe('The reason of a denial', () => {
  const reasonOf = (rules: string) => {
    const objects = [
      deployment('pilot'),
      deployment('clerk'),
      deployment('ledger', 'app: ledger', ', ports: [{containerPort: 9000}]'),
      policy('out', 'app: pilot', rules),
    ]
    return open({ 'all.yaml': join(...objects) }).explain('shop/pilot -> shop/ledger 7140')[0]?.reason ?? ''
  }
  const DNS = '{ports: [{port: 53, protocol: UDP}, {port: 53}]}'
  const to = (app: string, port: number) => `{to: [${pods(app)}], ports: [{port: ${port}}]}`

  test.each([
    ['names no rule if there is only that for DNS', [DNS], /^No egress rule of shop\/out allows it/],
    [
      'prefers the rule for the destination to one for its port',
      [to('clerk', 7140), to('ledger', 80)],
      /^Egress rule 2/,
    ],
    ['prefers a peer without pods to a sound one', [to('clerk', 7140), to('books', 7140)], /^Egress rule 2/],
    ['prefers a port that the pods lack', [to('ledger', 9000), to('ledger', 80)], /^Egress rule 2/],
    ['prefers a typo to a further port', [to('ledger', 80), to('legder', 7140)], /^Egress rule 2/],
  ])('%s', (_, rules, expected) => assert.match(reasonOf(`egress: [${rules.join()}]`), expected))
})

test('A label value that only differs in a digit is not a typo', () => {
  const suggestsLabel = (written: string) =>
    problemsIn({ 'all.yaml': join(deployment('ledger', 'shard: books1'), policy('guard', `shard: ${written}`)) }).some(
      ({ message }) => message.includes('Did you mean'),
    )
  assert.equal(suggestsLabel('boks1'), true)
  assert.equal(suggestsLabel('books2'), false)
})
