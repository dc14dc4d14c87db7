/** A policy of another kind only silences a rule if it can change what the rule says. */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { check } from '../../../server/src/index.ts'

const workload = (namespace = 'shop', spec = '') => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: ${namespace}}
spec: {template: {metadata: {labels: {app: web}}, spec: {${spec}containers: [{name: a, ports: [{containerPort: 8080}]}]}}}`
const WEB = workload()
const SERVICE = `apiVersion: v1
kind: Service
metadata: {name: web, namespace: shop}
spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 8080}]}`

const policy = (spec: string, selector = '{}') => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: own, namespace: shop}
spec: {podSelector: ${selector}, ${spec}}`
const admin = (rules: string, { name = 'guard', priority = 10, tier = 'Admin', subject = ALL } = {}) =>
  `apiVersion: policy.networking.k8s.io/v1alpha2
kind: ClusterNetworkPolicy
metadata: {name: ${name}}
spec: {tier: ${tier}, priority: ${priority}, subject: ${subject}, ${rules}}`
const cilium = (spec: string, selector = '{}') => `apiVersion: cilium.io/v2
kind: CiliumClusterwideNetworkPolicy
metadata: {name: wide}
spec: {endpointSelector: ${selector}, ${spec}}`

const ALL = '{namespaces: {}}'
const LAB = '{namespaces: {matchLabels: {kubernetes.io/metadata.name: lab}}}'
const pods = (labels: string) => `{pods: {podSelector: {matchLabels: {${labels}}}}}`
const net = (cidr: string) => `{networks: [${cidr}]}`
const on = (protocol: string, port: number) => `, protocols: [{${protocol}: {destinationPort: {number: ${port}}}}]`
const to = (action: string, peer: string, ports = '') => `{action: ${action}, to: [${peer}]${ports}}`
const from = (action: string, peer: string, ports = '') => `{action: ${action}, from: [${peer}]${ports}}`
const egress = (...rules: string[]) => `egress: [${rules}]`
const ingress = (...rules: string[]) => `ingress: [${rules}]`
const GUARDRAIL = admin(`${egress(to('Deny', net('169.254.169.254/32')))}, ${ingress(from('Deny', LAB))}`)
const NO_DEFAULT_DENY = 'enableDefaultDeny: {ingress: false, egress: false}'

/** Each row has further documents, and the only message, or undefined for none. */
function rows(rule: string, base: string[], table: Record<string, [string[], RegExp?]>): void {
  describe(rule, () => {
    test.each(Object.entries(table))('%s', (_, [more, expected]) => {
      const files = [...base, ...more].map((text, i) => ({ uri: `file:///work/${i}.yaml`, text }))
      const problems = check(files, { presets: ['security'] })
      assert.deepEqual(
        problems.filter(
          one => one.rule.startsWith('yaml/') || (one.severity === 'error' && one.message.includes('olicy')),
        ),
        [],
      )
      const messages = problems.filter(one => one.rule === `netpol/${rule}`).map(({ message }) => message)
      assert.equal(messages.length, expected ? 1 : 0, messages.join('\n'))
      if (expected) assert.match(messages.join(), expected)
    })
  })
}

rows('dns-blocked', [WEB, policy('policyTypes: [Egress], egress: [{to: [{podSelector: {}}]}]')], {
  'an Admin rule allows DNS': [[admin(egress(to('Accept', pods('k8s-app: kube-dns'))))]],
  'Cilium allows DNS': [[cilium('egress: [{toEndpoints: [{}], toPorts: [{ports: [{port: "53"}]}]}]')]],
  'Cilium allows another DNS server': [
    [cilium('egress: [{toCIDR: [192.0.2.1/32], toPorts: [{ports: [{port: "53"}]}]}]')],
  ],
  'an unrelated Admin policy': [[GUARDRAIL], /no egress rule/],
  'a Deny rule for port 53': [[admin(egress(to('Deny', net('192.0.2.1/32'), on('udp', 53))))], /no egress rule/],
  'the Baseline tier is not read': [
    [admin(egress(to('Accept', ALL, on('udp', 53))), { tier: 'Baseline' })],
    /no egress rule/,
  ],
  'Cilium allows the world': [[cilium('egress: [{toEntities: [world]}]')], /no egress rule/],
  'Cilium allows a name': [
    [
      cilium(
        'egress: [{toFQDNs: [{matchName: example.com}], toPorts: [{ports: [{port: "853"}], rules: {dns: [{matchPattern: "*"}]}}]}]',
      ),
    ],
    /no egress rule/,
  ],
})

const DENY_OUT = to('Deny', net('0.0.0.0/0'))
rows('dns-blocked', [WEB], {
  'Deny to all addresses': [[admin(egress(DENY_OUT))], /also denies the cluster DNS, so pods such as "web"/],
  'the rule for DNS comes too late': [[admin(egress(DENY_OUT, to('Accept', ALL, on('udp', 53))))], /also denies/],
  'an earlier rule for DNS': [[admin(egress(to('Accept', net('192.0.2.1/32'), on('udp', 53)), DENY_OUT))]],
  'an earlier network may have the DNS pods': [[admin(egress(to('Accept', net('10.0.0.0/8')), DENY_OUT))]],
  'an earlier policy passes': [[admin(egress(DENY_OUT)), admin(egress(to('Pass', ALL)), { name: 'b', priority: 1 })]],
  'a Baseline Deny': [[admin(egress(DENY_OUT), { tier: 'Baseline' })], /also denies/],
  'a NetworkPolicy replaces the Baseline tier': [
    [admin(egress(DENY_OUT), { tier: 'Baseline' }), policy('egress: [{}]')],
  ],
})

rows('unprotected-workloads', [WEB, policy('policyTypes: [Ingress]', '{matchLabels: {role: payments}}')], {
  'a guardrail': [[GUARDRAIL], /restricts ingress for 1/],
  'only Accept rules': [[admin(ingress(from('Accept', ALL)))], /restricts ingress for 1/],
  'Cilium isolates other pods': [[cilium('egress: [{}]', '{matchLabels: {app: db}}')], /restricts ingress for 1/],
  'Cilium isolates the pods': [[cilium('ingress: [{}]')]],
  'a Baseline Deny': [[admin(ingress(from('Deny', ALL)), { tier: 'Baseline' })]],
})
rows('unprotected-workloads', [WEB], { 'files without NetworkPolicies': [[GUARDRAIL]] })

rows('opt-out-label', [policy('policyTypes: [Ingress]', '{matchExpressions: [{key: open, operator: DoesNotExist}]}')], {
  'a guardrail': [[GUARDRAIL], /can avoid/],
  'Cilium isolates all pods': [[cilium('ingress: [{}]')]],
})

rows('sensitive-port-open', [WEB, policy('ingress: [{ports: [{port: 5432}]}]')], {
  'a guardrail': [[GUARDRAIL], /every pod and every address/],
  'Admin denies all pods': [[admin(ingress(from('Deny', ALL)))], /to addresses anywhere/],
  'Admin denies another port': [[admin(ingress(from('Deny', ALL, on('tcp', 22))))], /every pod and every address/],
  'Cilium denies the world': [[cilium('ingressDeny: [{fromEntities: [world]}]')], /every pod in every namespace/],
  'Cilium denies everyone': [[cilium('ingressDeny: [{fromEntities: [all]}]')]],
})

const INTERNET = policy('policyTypes: [Egress], egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0}}]}]')
rows('metadata-reachable', [WEB, INTERNET], {
  'Admin denies the address': [[GUARDRAIL]],
  'Cilium denies the address': [[cilium('egressDeny: [{toCIDR: [169.254.0.0/16]}]')]],
  'Admin denies another address': [[admin(egress(to('Deny', net('192.0.2.0/24'))))], /includes 169/],
})

rows('implied-ingress-isolation', [WEB, policy('egress: [{}]')], {
  'a guardrail': [[GUARDRAIL], /also blocks/],
  'Cilium isolates the pods anyway': [[cilium('ingress: [{}]')]],
})

rows('deny-expected', [policy('policyTypes: [Ingress]'), policy('ingress: [{}]').replace('own', 'open')], {
  'it still blocks nothing itself': [[GUARDRAIL], /blocks no ingress/],
})

rows('caller-blocked', [WEB, SERVICE, policy('policyTypes: [Ingress]')], {
  'a guardrail': [[GUARDRAIL], /Clients outside/],
  'Admin accepts pods': [[admin(ingress(from('Accept', ALL)))], /Clients outside/],
  'Cilium allows another port': [
    [cilium('ingress: [{fromEntities: [world], toPorts: [{ports: [{port: "9"}]}]}]')],
    /Clients/,
  ],
  'Cilium allows the world': [[cilium('ingress: [{fromEntities: [world]}]')]],
})

rows(
  'caller-blocked',
  [WEB, policy('policyTypes: [Egress], egress: [{to: [{namespaceSelector: {}}], ports: [{port: 6443}]}]')],
  {
    'a guardrail for egress': [[GUARDRAIL], /Allow the endpoint addresses/],
    'Admin accepts the nodes': [[admin(egress(to('Accept', '{nodes: {}}')))]],
    'Cilium allows pods': [[cilium('egress: [{toEndpoints: [{}]}]')], /Allow the entity kube-apiserver/],
    'Cilium allows kube-apiserver': [[cilium('egress: [{toEntities: [kube-apiserver]}]')]],
  },
)

rows(
  'host-network-pod',
  [workload('shop', 'hostNetwork: true, '), policy('ingress: [{from: [{podSelector: {matchLabels: {app: web}}}]}]')],
  {
    'a guardrail': [[GUARDRAIL], /Try an ipBlock/],
    Cilium: [[cilium(`${NO_DEFAULT_DENY}, ingress: [{}]`)], /Allow host and remote-node/],
  },
)

const DENY_IN = from('Deny', ALL)
rows('overridden-by-admin', [WEB, policy('ingress: [{from: [{podSelector: {}}], ports: [{port: 80}]}]')], {
  'all is denied': [[admin(ingress(DENY_IN))], /rule 1 of ClusterNetworkPolicy guard \(Admin tier, priority 10\)/],
  'an unrelated Pass': [[admin(ingress(from('Pass', LAB), DENY_IN))], /rule 2 of/],
  'a Pass for some of the peers': [[admin(ingress(from('Pass', pods('tier: edge')), DENY_IN))]],
  'an Accept for the port': [[admin(ingress(from('Accept', ALL, on('tcp', 80)), DENY_IN))]],
  'only some of the pods': [[admin(ingress(DENY_IN), { subject: pods('app: web') })]],
  'unknown labels of the namespace': [
    [admin(ingress(DENY_IN), { subject: '{namespaces: {matchExpressions: [{key: a, operator: DoesNotExist}]}}' })],
  ],
  'the Baseline tier': [[admin(ingress(DENY_IN), { tier: 'Baseline' })]],
})
rows('overridden-by-admin', [INTERNET], {
  'one address of the range': [[GUARDRAIL]],
  'the first half of the range': [[admin(egress(to('Deny', net('0.0.0.0/1'))))]],
  'both halves': [[admin(egress(to('Deny', net('0.0.0.0/1, 128.0.0.0/1'))))], /no effect/],
  'a Pass inside the range': [[admin(egress(to('Pass', net('192.0.2.0/24')), DENY_OUT))]],
})

rows('admin-same-priority', [WEB, admin(ingress(from('Deny', ALL, on('tcp', 80))), { subject: pods('app: web') })], {
  'Accept and Deny': [[admin(ingress(from('Accept', LAB)), { name: 'a' })], /rule 1 of ClusterNetworkPolicy a first/],
  'Pass to no NetworkPolicy': [[admin(ingress(from('Pass', LAB)), { name: 'z' })], /ClusterNetworkPolicy guard/],
  'Pass to a default deny': [[admin(ingress(from('Pass', LAB)), { name: 'z' }), policy('policyTypes: [Ingress]')]],
  'other ports': [[admin(ingress(from('Accept', LAB, on('tcp', 81))), { name: 'a' })]],
  'other pods': [[admin(ingress(from('Accept', LAB)), { name: 'a', subject: pods('tier: db') })]],
  'another tier': [[admin(ingress(from('Accept', LAB)), { name: 'a', tier: 'Baseline' })]],
  'an earlier policy decides': [
    [admin(ingress(from('Accept', LAB)), { name: 'a' }), admin(ingress(DENY_IN), { name: 'b', priority: 1 })],
  ],
})

rows(
  'admin-rule-covered',
  [admin(egress(to('Accept', LAB)), { name: 'late', priority: 20, subject: pods('app: web') })],
  {
    'an earlier policy': [[admin(egress(to('Pass', ALL)))], /rule 1 of ClusterNetworkPolicy guard \(priority 10\)/],
    'all addresses': [[admin(egress(DENY_OUT))], /never reached/],
    'a narrower subject': [[admin(egress(to('Deny', ALL)), { subject: LAB })]],
    'fewer ports': [[admin(egress(to('Deny', ALL, on('tcp', 80))))]],
    nodes: [[admin(egress(to('Deny', '{nodes: {}}')))]],
    'a later policy': [[admin(egress(to('Deny', ALL)), { priority: 30 })]],
    'another tier': [[admin(egress(to('Deny', ALL)), { tier: 'Baseline' })]],
  },
)
