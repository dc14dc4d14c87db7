/** Changes of the policies for administrators and of Cilium, and the line that causes each. */
import assert from 'node:assert/strict'
import { it } from 'vitest'
import { admin, cilium, manifest, podsWith, service, workload } from '../../support/allow-manifests.ts'
import { diffAfter, linesOf } from './project.ts'

const PODS = workload('shop/web') + workload('shop/db')

const rule = (action: string, app = 'web') => `{ action: ${action}, from: [${podsWith(app)}] }`
const ISOLATED = manifest(
  'networking.k8s.io/v1',
  'NetworkPolicy',
  'shop/db',
  'spec: { podSelector: { matchLabels: { app: db } } }',
)
const DNS = "{ toEndpoints: [{}], toPorts: [{ ports: [{ port: '53' }], rules: { dns: [{ matchPattern: '*' }] } }] }"
const egress = (...rules: string[]) => cilium('web', 'egress', ...rules)
const group = (cidr: string) =>
  manifest('cilium.io/v2', 'CiliumCIDRGroup', 'vpn', `spec:\n  externalCIDRs:\n    - 10.0.0.0/8\n    - ${cidr}`)
const node = (address: string) =>
  manifest('v1', 'Node', 'one', `status:\n  addresses: [{ type: InternalIP, address: ${address} }]`)
const TO_NODES = admin('Admin', 1, '{ action: Deny, to: [{ nodes: {} }] }').replace('ingress', 'egress')
const TO_SERVICE = egress('toServices: [{ k8sService: { serviceName: data, namespace: shop } }]')
const TO_GROUP = egress('toCIDRSet: [{ cidrGroupRef: vpn }]')
const BY_ACCOUNT = cilium(
  'db',
  'ingress',
  'fromEndpoints: [{ matchLabels: { io.cilium.k8s.policy.serviceaccount: job } }]',
)
const TO_ANY_ADDRESS = ISOLATED.replace(
  '} } }',
  '} }, policyTypes: [Egress], egress: [{ to: [{ ipBlock: { cidr: 0.0.0.0/0 } }] }] }',
)
const TO_EXAMPLE = "{ toFQDNs: [{ matchName: example.com }], toPorts: [{ ports: [{ port: '443', protocol: TCP }] }] }"
const NAMES = egress('toFQDNs: [{ matchName: example.com }]', 'toEndpoints: [{}]')

/** Before, after, and for each entry the text of its line and what it says. DB and WEB are all pods with that label. */
const ROWS: Record<string, [string, string, ...string[]]> = {
  'an added Deny rule': [
    admin('Admin', 1, rule('Pass', 'x')),
    admin('Admin', 1, rule('Pass', 'x'), rule('Deny')),
    '- { action: Deny, from: [{ pods: # DB - no longer from WEB',
  ],
  'a removed Deny rule': [
    admin('Admin', 1, rule('Pass', 'x'), rule('Deny')),
    admin('Admin', 1, rule('Pass', 'x')),
    'ingress: # DB + from WEB on every port',
  ],
  'Pass instead of Accept': [
    ISOLATED + admin('Admin', 1, rule('Accept')),
    ISOLATED + admin('Admin', 1, rule('Pass')),
    '- { action: Pass, from: [{ pods: # shop/db - no longer from WEB',
  ],
  'the order of rules': [
    admin('Admin', 1, rule('Accept'), rule('Deny')),
    admin('Admin', 1, rule('Deny'), rule('Accept')),
    '- { action: Deny, from: [{ pods: # DB - no longer from WEB',
  ],
  'a priority': [
    admin('Admin', 1, rule('Accept')) + admin('Admin', 2, rule('Deny')).replace('guard', 'other'),
    admin('Admin', 3, rule('Accept')) + admin('Admin', 2, rule('Deny')).replace('guard', 'other'),
    'priority: 3 # DB - no longer from WEB',
  ],
  'a tier': [
    ISOLATED + admin('Admin', 1, rule('Accept')),
    ISOLATED + admin('Baseline', 1, rule('Accept')),
    'tier: Baseline # shop/db - no longer from WEB',
  ],
  'pods that no file shows': [
    '',
    admin('Admin', 1, rule('Deny', 'x')).replace('app: db', 'app: api'),
    '- { action: Deny, from: [{ pods: # pods with app=api in every namespace - no longer from pods with app=x in every namespace',
  ],
  'the address of a node': [
    TO_NODES + node('10.0.0.1'),
    TO_NODES + node('10.0.0.2'),
    'addresses: [{ type: InternalIP,  # DB + to 10.0.0.1 on every port',
    'addresses: [{ type: InternalIP,  # DB - no longer to 10.0.0.2',
  ],
  'nodes that no file shows': ['', TO_NODES, '- { action: Deny, to: [{ nodes:  # DB - no longer to nodes'],
  'a DNS name': [
    egress(DNS),
    egress(DNS, "toFQDNs: [{ matchPattern: '*.example.com' }]"),
    "- toFQDNs: [{ matchPattern: '*.e # shop/web + to *.example.com on every port",
  ],
  'a DNS name without a dns rule': [
    egress('toEndpoints: [{}]'),
    NAMES,
    '- toFQDNs: [{ matchName: example # ? changes CiliumNetworkPolicy shop/web | The dns rule that toFQDNs needs is not in these files.',
  ],
  'a DNS name next to a range with other ports': [
    egress(DNS, "{ toCIDR: [10.0.0.0/8], toPorts: [{ ports: [{ port: '22' }] }] }"),
    egress(DNS, "{ toCIDR: [10.0.0.0/8], toPorts: [{ ports: [{ port: '22' }] }] }", TO_EXAMPLE),
    '- { toFQDNs: [{ matchName: examp # shop/web + to example.com on TCP 443',
  ],
  "Cilium's Ingress": [
    egress('toEndpoints: [{}]'),
    egress('toEndpoints: [{}]', 'toEntities: [ingress]'),
    "- toEntities: [ingress] # shop/web + to Cilium's Ingress on every port",
  ],
  'a filter of requests': [
    egress(DNS),
    egress(DNS.replace("'*'", 'example.com')),
    '- { toEndpoints: [{}], toPorts:  # ? changes the layer 7 rules of CiliumNetworkPolicy shop/web | Whichrule does not evaluate layer 7 rules.',
  ],
  'a policy that Cilium rejects': [
    '',
    egress('{ toEndpoints: [{}], toCIDR: [10.0.0.0/8] }'),
    'apiVersion: cilium.io/v2 # ? adds CiliumNetworkPolicy shop/web | Cilium rejects it: a rule has both toEndpoints and toCIDR. "whichrule check" shows the error.',
  ],
  "the pod's node, which always reaches it": [
    ISOLATED,
    ISOLATED + cilium('db', 'ingress', 'fromEntities: [host]'),
    'apiVersion: cilium.io/v2 # ? adds CiliumNetworkPolicy shop/db | These files show no effect.',
  ],
  'the dns rule in another policy': [
    NAMES,
    NAMES + egress(DNS).replace('name: web', 'name: dns'),
    '- { toEndpoints: [{}], toPorts:  # shop/web + to example.com on every port',
  ],
  'kube-apiserver': [
    egress(DNS),
    egress(DNS, 'toEntities: [kube-apiserver]'),
    '- toEntities: [kube-apiserver] # shop/web + to kube-apiserver on every port',
  ],
  "the pod's node": [
    egress(DNS),
    egress(DNS, 'toEntities: [host]'),
    "- toEntities: [host] # shop/web + to the pod's node on every port",
  ],
  'other nodes': [
    egress(DNS),
    egress(DNS, 'toEntities: [remote-node]'),
    '- toEntities: [remote-node] # shop/web + to other nodes on every port',
  ],
  'a deny rule of Cilium': [
    egress(DNS),
    `${egress(DNS)}  egressDeny:\n    - toEndpoints: [{ matchLabels: { app: db } }]\n`,
    '- toEndpoints: [{ matchLabels: { # shop/web - no longer to shop/db on TCP 53, UDP 53, SCTP 53',
  ],
  'a Service': [
    TO_SERVICE + service('shop/data', 'db'),
    TO_SERVICE + service('shop/data', 'web'),
    'spec: { selector: { app: web },  # shop/web + to shop/web on every port',
    'spec: { selector: { app: web },  # shop/web - no longer to shop/db',
  ],
  'a CIDR group': [
    TO_GROUP + group('192.0.2.0/24'),
    TO_GROUP + group('192.0.2.0/25'),
    '- 192.0.2.0/25 # shop/web - no longer to 192.0.2.128/25',
  ],
  'a service account': [
    BY_ACCOUNT + workload('shop/job'),
    BY_ACCOUNT + workload('shop/job', 'serviceAccountName: job'),
    'serviceAccountName: job # shop/db + from shop/job on every port',
    'serviceAccountName: job # ? changes Deployment shop/job, which runs as ServiceAccount job | These files do not show whether that account has bindings elsewhere. Check that by hand.',
  ],
  'the first policy of Cilium': [
    TO_ANY_ADDRESS,
    TO_ANY_ADDRESS + egress('toEntities: [all]'),
    'kind: CiliumNetworkPolicy # shop/db - no longer to kube-apiserver and other nodes',
  ],
}

const TO_CLUSTER = egress('toEntities: [cluster]')
const WITH_TIER = `${TO_CLUSTER}  tier: Admin\n`

it.each([
  ['an added entity', egress('toEntities: [all]'), egress('toEntities: [all, next]'), 'value "next"'],
  ['a removed entity', egress('toEntities: [all, next]'), egress('toEntities: [all]'), 'value "next"'],
  ['an added field', TO_CLUSTER, WITH_TIER, 'field "tier"'],
  ['a removed field', WITH_TIER, TO_CLUSTER, 'field "tier"'],
  ['a changed field', WITH_TIER, WITH_TIER.replace('Admin', 'Baseline'), 'field "tier"'],
  ['a change next to a field', WITH_TIER, WITH_TIER.replace('[cluster]', '[all]'), 'field "tier"'],
  ['a field of icmps', egress('icmps: [{ next: 1 }]'), egress('icmps: [{ next: 2 }]'), 'field "next"'],
  ['other clusters', TO_CLUSTER, egress('toEntities: [cluster-mesh]'), 'other clusters'],
])('what is unknown in a Cilium policy is not compared: %s', (_, before, after, expected) => {
  const lines = linesOf(diffAfter({ 'pods.yaml': PODS, 'a.yaml': before }, { 'a.yaml': after }))
  const matching = lines.filter(
    line => line.includes('? changes CiliumNetworkPolicy shop/web |') && line.includes(expected),
  )
  assert.equal(matching.length, 1, lines.join('\n'))
})

it.each(Object.entries(ROWS))('%s', (_, [before, after, ...expected]) => {
  const lines = linesOf(diffAfter({ 'pods.yaml': PODS, 'a.yaml': before }, { 'a.yaml': after }))
  const withText = (_: string, number: string) => `${after.split('\n')[Number(number) - 1]?.trim().slice(0, 32)} #`
  const short = (line: string) =>
    line.replace(/shop\/(db|web) and pods with app=\1 in every namespace/g, (_, app) => app.toUpperCase())
  assert.deepEqual(
    lines.map(line => short(line.replace(/^a\.yaml:(\d+)/, withText))),
    expected,
  )
})
