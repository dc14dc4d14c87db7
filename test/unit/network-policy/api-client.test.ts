import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { check } from '../../../server/src/index.ts'
import { withEdits } from '../../support/ranges.ts'
import { assertAnswers, networkPolicy, pod } from './policy-texts.ts'

const object = (apiVersion: string, kind: string, fields: string, name = 'web') =>
  `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}, namespace: shop}, ${fields}}`

const role = (verb: string) =>
  object('rbac.authorization.k8s.io/v1', 'Role', `rules: [{apiGroups: [""], resources: [pods], verbs: [${verb}]}]`)
const client = (spec = '') => pod('shop/web', { spec: `serviceAccountName: web, ${spec}` })
const egress = (rules: string) =>
  networkPolicy(`podSelector: {matchLabels: {app: web}}, policyTypes: [Egress], egress: [${rules}]`)
const cilium = (fields: string) =>
  object('cilium.io/v2', 'CiliumNetworkPolicy', `spec: {endpointSelector: {}, ${fields}}`)

const DNS = '{ports: [{port: 53, protocol: UDP}]}'
const NO_TOKEN = 'automountServiceAccountToken: false'
const DENY_ALL = object(
  'networking.k8s.io/v1',
  'NetworkPolicy',
  'spec: {podSelector: {}, policyTypes: [Egress]}',
  'deny',
)

const CUT_OFF = {
  account: object('v1', 'ServiceAccount', ''),
  role: role('get'),
  binding: object(
    'rbac.authorization.k8s.io/v1',
    'RoleBinding',
    'roleRef: {kind: Role, name: web}, subjects: [{kind: ServiceAccount, name: web}]',
  ),
  pod: client(),
  policy: egress(DNS),
  further: '',
}

const problemsWith = (changes: Partial<typeof CUT_OFF>) =>
  check([{ uri: 'all.yaml', text: Object.values({ ...CUT_OFF, ...changes }).join('\n---\n') }]).filter(
    ({ rule }) => rule === 'netpol/caller-blocked',
  )

describe('a pod with a role that cannot reach kube-apiserver', () => {
  it.each<[string, Partial<typeof CUT_OFF>]>([
    ['a policy for DNS', {}],
    ['a default deny', { policy: DENY_ALL }],
    ['both of them', { further: DENY_ALL }],
    ['a rule for the cluster IP', { policy: egress('{to: [{ipBlock: {cidr: 10.96.0.1/32}}]}'), further: DENY_ALL }],
    ['a policy of Cilium', { policy: cilium('egress: [{toEndpoints: [{}]}]') }],
    [
      'a token that only the pod asks for',
      { account: object('v1', 'ServiceAccount', NO_TOKEN), pod: client('automountServiceAccountToken: true') },
    ],
  ])('is one problem, which its fix removes, with %s', (_, changes) => {
    const text = Object.values({ ...CUT_OFF, ...changes }).join('\n---\n')
    const [problem, ...further] = problemsWith(changes)
    assert.ok(problem)
    assert.deepEqual(further, [])
    const fixed = withEdits(text, problem.fixes?.[0]?.edits ?? [])
    assertAnswers(fixed, { 'shop/web -> kube-apiserver 443': true })
  })

  it.each([
    ['--leader-elect', 'warning'],
    ['--verbose', 'information'],
    ['--leader-elect=false', 'information'],
    ['--leader-elect, --kubeconfig=/other', 'information'],
  ])('with the arguments %s has severity %s', (args, severity) => {
    const spec = `spec: {serviceAccountName: web, containers: [{name: main, args: [${args}]}]}`
    const problems = problemsWith({ pod: object('v1', 'Pod', spec), policy: DENY_ALL })
    assert.deepEqual(
      problems.map(problem => problem.severity),
      [severity],
    )
  })

  it.each<[string, Partial<typeof CUT_OFF>]>([
    ['no binding', { binding: '' }],
    ['a role that only admission control reads', { role: role('use') }],
    ['a pod without the token', { pod: client(NO_TOKEN) }],
    ['an account without the token', { account: object('v1', 'ServiceAccount', NO_TOKEN) }],
    ['hostNetwork', { pod: client('hostNetwork: true') }],
    ['one of its ports', { policy: egress('{ports: [{port: 443}]}') }],
    ['a range that can contain it', { policy: egress('{to: [{ipBlock: {cidr: 192.0.2.0/24}}]}') }],
    [
      'a rule for its port and its pods',
      { policy: egress('{to: [{podSelector: {matchLabels: {app: api}}}], ports: [{port: 6443}]}') },
    ],
    ['the entity', { further: cilium('egress: [{toEntities: [kube-apiserver]}]') }],
    ['a rule that denies it on purpose', { further: cilium('egressDeny: [{toEntities: [kube-apiserver]}]') }],
    ['a policy that is not evaluated', { further: object('projectcalico.org/v3', 'NetworkPolicy', 'spec: {}') }],
  ])('is not reported with %s', (_, changes) => assert.deepEqual(problemsWith(changes), []))

  it.each([
    ['all.yaml', 1],
    ['all.yaml, "https://example.com/policies.yaml"', 0],
  ])('is only reported without a gap: %s', (resources, count) => {
    const problems = check([
      { uri: 'all.yaml', text: Object.values(CUT_OFF).join('\n---\n') },
      { uri: 'kustomization.yaml', text: `resources: [${resources}]` },
    ])
    assert.equal(problems.filter(({ rule }) => rule === 'netpol/caller-blocked').length, count)
  })
})
