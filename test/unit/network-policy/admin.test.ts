import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { type Answers, answerTo, assertAnswers, networkPolicy, node, traceOf, withPods } from './policy-texts.ts'

const SHOP = 'subject: {namespaces: {matchLabels: {team: sales}}}'

const object = (kind: string, version: string, name: string, spec: string) =>
  `{apiVersion: policy.networking.k8s.io/${version}, kind: ${kind}, metadata: {name: ${name}}, spec: {${spec}}}`

const tiered =
  (tier: string) =>
  (priority: number, rules: string, name = `${tier.toLowerCase()}-${priority}`) =>
    object('ClusterNetworkPolicy', 'v1alpha2', name, `tier: ${tier}, priority: ${priority}, ${SHOP}, ${rules}`)
const [admin, baseline] = [tiered('Admin'), tiered('Baseline')]
const older = (rules: string) => object('AdminNetworkPolicy', 'v1alpha1', 'old', `priority: 5, ${SHOP}, ${rules}`)
const olderBaseline = (rules: string) =>
  object('BaselineAdminNetworkPolicy', 'v1alpha1', 'default', `${SHOP}, ${rules}`)

const tcp = (port: number) => `protocols: [{tcp: {destinationPort: {number: ${port}}}}]`
const from = (action: string, more = '', peer = 'namespaces: {}') => `{action: ${action}, from: [{${peer}}], ${more}}`
const to = (action: string, peer: string, more = '') => `{action: ${action}, to: [{${peer}}], ${more}}`
const ingress = (...rules: string[]) => `ingress: [${rules}]`
const egress = (...rules: string[]) => `egress: [${rules}]`

const ONLY_80 = networkPolicy('podSelector: {}, ingress: [{ports: [{port: 80}]}]')
const DENY_IPV4 = to('Deny', 'networks: [0.0.0.0/0]')

const CASES: [title: string, documents: string[], answers: Answers][] = [
  [
    'the first rule that matches decides',
    [admin(1, ingress(from('Accept', tcp(80)), from('Deny')))],
    { 'lab/web -> shop/db 80': true, 'lab/web -> shop/db 81': false, 'shop/db -> lab/web 81': true },
  ],
  [
    'the lowest priority comes first, wherever it is written',
    [admin(20, ingress(from('Accept'))), admin(3, ingress(from('Deny', tcp(80))))],
    { 'lab/web -> shop/db 80': false, 'lab/web -> shop/db 81': true },
  ],
  [
    'Accept and Deny override a NetworkPolicy',
    [ONLY_80, admin(1, ingress(from('Deny', tcp(80)), from('Accept', tcp(81))))],
    { 'lab/web -> shop/db 80': false, 'lab/web -> shop/db 81': true, 'lab/web -> shop/db 82': false },
  ],
  [
    'Pass skips the whole tier',
    [ONLY_80, admin(1, ingress(from('Pass'))), admin(2, ingress(from('Deny', tcp(80)), from('Accept')))],
    { 'lab/web -> shop/db 80': true, 'lab/web -> shop/db 81': false },
  ],
  [
    'Accept at egress does not skip ingress',
    [ONLY_80, admin(1, egress(to('Accept', 'namespaces: {}')))],
    { 'shop/web -> shop/db 81': false },
  ],
  ['Accept isolates no pod', [admin(1, ingress(from('Accept', tcp(80))))], { 'lab/web -> shop/db 81': true }],
  [
    'the Baseline tier is not read for a direction in which the pod is isolated',
    [
      ONLY_80,
      baseline(1, `${ingress(from('Deny', tcp(80)), from('Accept'))}, ${egress(to('Deny', 'namespaces: {}'))}`),
    ],
    { 'lab/web -> shop/db 80': true, 'lab/web -> shop/db 81': false, 'shop/db -> lab/web 80': false },
  ],
  [
    'Pass in the Baseline tier allows, and priorities of different tiers are not compared',
    [baseline(0, ingress(from('Pass', tcp(80)), from('Deny'))), admin(1000, ingress(from('Accept', tcp(81))))],
    { 'lab/web -> shop/db 80': true, 'lab/web -> shop/db 81': true, 'lab/web -> shop/db 82': false },
  ],
  [
    'pods without a namespaceSelector are those of all namespaces',
    [admin(1, ingress(from('Deny', '', 'pods: {podSelector: {matchLabels: {app: web}}}')))],
    { 'lab/web -> shop/db 80': false, 'shop/web -> shop/db 80': false, 'kube-system/dns -> shop/db 80': true },
  ],
  [
    'a range has both ends, and one protocol',
    [admin(1, ingress(from('Deny', 'protocols: [{udp: {destinationPort: {range: {start: 80, end: 90}}}}]')))],
    { 'lab/web -> shop/db UDP 90': false, 'lab/web -> shop/db UDP 91': true, 'lab/web -> shop/db TCP 80': true },
  ],
  [
    'a port of SCTP is not a port of TCP',
    [admin(1, ingress(from('Deny', 'protocols: [{sctp: {destinationPort: {number: 9003}}}]')))],
    { 'lab/web -> shop/db SCTP 9003': false, 'lab/web -> shop/db TCP 9003': true },
  ],
  [
    "a named port has the number and the protocol of the destination's port",
    [admin(1, ingress(from('Deny', 'protocols: [{destinationNamedPort: stats}]')))],
    { 'lab/web -> shop/db UDP 8125': false, 'lab/web -> shop/db TCP 8125': true, 'lab/web -> shop/web UDP 8125': true },
  ],
  [
    'the older kinds have the same tiers, and TCP by default',
    [
      older(
        ingress(from('Allow', 'ports: [{portNumber: {port: 80}}, {portRange: {start: 1, end: 2}}, {namedPort: sql}]')),
      ),
      olderBaseline(ingress(from('Deny'))),
    ],
    {
      ...{ 'lab/web -> shop/db 80': true, 'lab/web -> shop/db UDP 80': false },
      ...{ 'lab/web -> shop/db 2': true, 'lab/web -> shop/db 5432': true },
    },
  ],
  [
    'a portNumber only matches its protocol',
    [older(ingress(from('Deny', 'ports: [{portNumber: {protocol: UDP, port: 53}}]')))],
    { 'lab/web -> shop/db UDP 53': false, 'lab/web -> shop/db TCP 53': true },
  ],
  [
    'equal priorities only matter if the results differ',
    [ONLY_80, admin(1, ingress(from('Pass')), 'a'), admin(1, ingress(from('Deny')), 'b')],
    { 'lab/web -> shop/db 80': 'the order of the policies with priority 1', 'lab/web -> shop/db 81': false },
  ],
  [
    'both versions only matter if the results differ',
    [older(ingress(from('Deny'))), admin(1, ingress(from('Deny', tcp(80))))],
    { 'lab/web -> shop/db 80': false, 'lab/web -> shop/db 81': 'the API version' },
  ],
  [
    'no selector matches a pod with hostNetwork, or an address',
    [admin(1, ingress(from('Deny')))],
    { 'lab/agent -> shop/db 80': true, '203.0.113.1 -> shop/db 80': true },
  ],
  [
    'networks match the address of a pod, and 0.0.0.0/0 every pod',
    [admin(1, egress(to('Accept', 'networks: [10.1.0.0/16]'), DENY_IPV4))],
    {
      'shop/web -> shop/db 80': true,
      'shop/web -> kube-system/dns UDP 53': "the pod's address",
      'shop/web -> [2001:db8::1] 80': true,
    },
  ],
  [
    'nodes are those in the files',
    [
      node('a', '192.168.0.1'),
      node('b', '192.168.0.2'),
      admin(1, egress(to('Deny', 'nodes: {matchLabels: {pool: a}}'))),
    ],
    {
      'shop/web -> 192.168.0.1 22': false,
      'shop/web -> 192.168.0.2 22': true,
      'shop/web -> lab/agent 22': 'the node of',
    },
  ],
  [
    'without Nodes, any address can be that of one',
    [admin(1, egress(to('Deny', 'nodes: {}', tcp(22))))],
    { 'shop/db -> 192.168.0.9 22': 'Nodes', 'shop/db -> 192.168.0.9 23': true, 'shop/db -> lab/agent 22': false },
  ],
  [
    'a wildcard in a domain name is one or more labels',
    [admin(1, egress(to('Accept', 'domainNames: ["*.example.com"]', tcp(443)), DENY_IPV4))],
    {
      ...{ 'shop/web -> a.b.example.com 443': true, 'shop/web -> example.com 443': false },
      ...{ 'shop/web -> 203.0.113.1 443': 'the DNS names', 'shop/web -> 203.0.113.1 80': false },
    },
  ],
  ['a pod reaches itself', [admin(1, ingress(from('Deny')))], { 'shop/db -> shop/db 80': true }],
  [
    'a policy of Antrea with the same kind is not evaluated',
    ['{apiVersion: crd.antrea.io/v1beta1, kind: ClusterNetworkPolicy, metadata: {name: a}, spec: {priority: 1}}'],
    { 'lab/web -> shop/db 80': 'ClusterNetworkPolicy a' },
  ],
  [
    'a policy that kube-apiserver rejects is left out',
    [admin(1, ingress(from('Deny'))).replace('priority: 1', 'priority: 2000')],
    { 'lab/web -> shop/db 80': 'the error in' },
  ],
]

describe('Under the policies of administrators', () => {
  for (const [title, documents, answers] of CASES) it(title, () => assertAnswers(withPods(...documents), answers))
})

describe('The answer under the policies of administrators', () => {
  const yaml = withPods(
    ONLY_80,
    baseline(1, ingress(from('Accept'))),
    admin(9, ingress(from('Accept'))),
    admin(5, ingress(from('Pass', tcp(80)), from('Deny', 'name: no-lab'), from('Accept'))),
  )

  it('names the tier, the priority and the rule, and why the earlier rules do not match', () => {
    const { verdict, outcome } = answerTo(yaml, 'lab/web -> shop/db 81')
    const policy = 'ClusterNetworkPolicy admin-5'
    assert.equal(verdict, `Denied: Ingress rule 2 "no-lab" of ${policy} (Admin tier, priority 5) denies it`)
    assert.deepEqual(outcome.byPolicies, [
      { direction: 'ingress', policy, effect: 'deny', rule: 1, tier: 'Admin', priority: 5 },
    ])
    assert.deepEqual(traceOf(yaml, 'lab/web -> shop/db 81').slice(1, -1), [
      `no-match ${policy}: Admin tier, priority 5: denies it`,
      'no-match rule 1: matches the peer, but is for TCP 80, not TCP 81',
      'match rule 2 "no-lab": denies it (peer 1 selects lab/web; every port)',
      'not-reached rule 3: an earlier rule decides',
      'not-reached ClusterNetworkPolicy admin-9: Admin tier, priority 9: an earlier policy decides',
      'not-reached shop/plain: an earlier policy decides',
      'not-reached ClusterNetworkPolicy baseline-1: Baseline tier, priority 1: an earlier policy decides',
    ])
  })

  it('names the rule that passes the connection on', () => {
    assert.equal(
      answerTo(yaml, 'lab/web -> shop/db 80').verdict,
      'Allowed: Ingress rule 1 of shop/plain allows it. ' +
        'Ingress rule 1 of ClusterNetworkPolicy admin-5 (Admin tier, priority 5) passes it on',
    )
  })

  it('does not name a rule that only may match, if the result is the same without it', () => {
    const closed = networkPolicy('podSelector: {}, policyTypes: [Egress]')
    const namesIn = (...documents: string[]) =>
      answerTo(withPods(...documents), 'shop/db -> 203.0.113.1 22').outcome.byPolicies.map(({ policy }) => policy)
    assert.deepEqual(namesIn(closed, admin(1, egress(to('Deny', 'nodes: {}')))), ['shop/plain'])
    assert.deepEqual(namesIn(admin(1, egress(to('Pass', 'nodes: {}'), to('Accept', 'nodes: {}')))), [])
  })

  it('says that the unknown address of a pod is assumed to be in no narrow range', () => {
    const { outcome } = answerTo(
      withPods(admin(1, egress(to('Deny', 'networks: [10.0.0.0/24]')))),
      'shop/web -> lab/web 80',
    )
    assert.deepEqual([outcome.allowed, outcome.assumes], [true, ['ipBlock-pod-ip']])
  })
})

it('An answer next to a policy of Calico does not say what the other policies would do', () => {
  const calico = '{apiVersion: projectcalico.org/v3, kind: GlobalNetworkPolicy, metadata: {name: a}, spec: {}}'
  for (const port of [80, 81])
    assert.equal(
      answerTo(withPods(ONLY_80, calico), `lab/web -> shop/db ${port}`).verdict,
      'Depends: It is up to GlobalNetworkPolicy a, which is not evaluated',
    )
})
