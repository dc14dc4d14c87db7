import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { describe, it } from 'vitest'
import { check, explain, reach } from '../../../server/src/index.ts'
import { type Answers, answerTo, assertAnswers, networkPolicy, node, traceOf, withPods } from './policy-texts.ts'

const object = (kind: string, metadata: string, body: string) =>
  `{apiVersion: cilium.io/v2, kind: ${kind}, metadata: {${metadata}}, ${body}}`

const named = (name: string, body: string) => object('CiliumNetworkPolicy', `name: ${name}, namespace: shop`, body)
const ofShop = (rules: string, name = 'a', pods = '') => named(name, `spec: {endpointSelector: {${pods}}, ${rules}}`)
const ofCluster = (spec: string) => object('CiliumClusterwideNetworkPolicy', 'name: all', `spec: {${spec}}`)

const labels = (text: string) => `matchLabels: {${text}}`
const fromPods = (selector: string) => ofShop(`ingress: [{fromEndpoints: [{${selector}}]}]`)
const onPorts = (ports: string, more = '') => `toPorts: [{ports: [${ports}], ${more}}]`
const toPorts = (ports: string) => ofShop(`ingress: [{${onPorts(ports)}}]`)
const egress = (rule: string) => ofShop(`egress: [{${rule}}]`)
const lookups = (pattern: string, pods = '') =>
  ofShop(`egress: [{${onPorts('{port: "53"}', `rules: {dns: [{matchPattern: "${pattern}"}]}`)}}]`, 'dns', pods)
const service = (spec: string) =>
  `{apiVersion: v1, kind: Service, metadata: {name: front, namespace: lab, labels: {tier: a}}, spec: {${spec}}}`
const serviceOfWeb = (metadata: string) =>
  `{apiVersion: v1, kind: Service, metadata: {${metadata}}, spec: {selector: {app: web}}}`
const cidrGroup = (metadata: string, cidr: string) =>
  object('CiliumCIDRGroup', metadata, `spec: {externalCIDRs: [${cidr}]}`)

const NAMESPACE = 'io.kubernetes.pod.namespace'
const CLOSED = ofShop('ingress: [{}]', 'closed')
const NODES = [node('a', '192.168.0.1'), node('b', '192.168.0.2')]
/** It selects no pod, and only shows that Cilium runs. */
const ANY_POLICY = ofShop('ingress: [{}]', 'none', labels('app: none'))

const [IN, FROM_LAB, OUT] = ['shop/web -> shop/db 80', 'lab/web -> shop/db 80', '203.0.113.1 -> shop/db 80']

type Case = [title: string, documents: string[], answers: Answers]

const DECISION: Case[] = [
  [
    'a deny rule wins over rules of both kinds',
    [networkPolicy('podSelector: {}, ingress: [{}]'), ofShop('ingressDeny: [{fromEndpoints: [{}]}]')],
    { [IN]: false, [FROM_LAB]: true },
  ],
  [
    'rules of both kinds add up',
    [networkPolicy('podSelector: {}, ingress: [{ports: [{port: 81}]}]'), fromPods('')],
    { [IN]: true, [FROM_LAB]: false, 'lab/web -> shop/db 81': true },
  ],
  [
    'spec and all specs count',
    [
      named(
        'a',
        `spec: {endpointSelector: {}, ingress: [{}]}, specs: [{endpointSelector: {}, ingress: [{fromEntities: [world]}]}]`,
      ),
    ],
    { [IN]: false, [OUT]: true },
  ],
  ['a deny rule alone isolates', [ofShop('ingressDeny: [{fromEntities: [world]}]')], { [IN]: false }],
  [
    'enableDefaultDeny exempts its spec, whose rules still count',
    [ofShop('enableDefaultDeny: {ingress: false}, ingressDeny: [{fromEntities: [world]}]')],
    { [IN]: true, [OUT]: false },
  ],
  [
    'it does not exempt other specs',
    [CLOSED, ofShop('enableDefaultDeny: {ingress: false}, ingress: [{fromEntities: [world]}]')],
    { [IN]: false, [OUT]: true },
  ],
  [
    'a direction without rules is not isolated',
    [ofShop('enableDefaultDeny: {ingress: true}, ingress: [], egress: [{}]')],
    { [FROM_LAB]: true },
  ],
  [
    'only ingress from the own node is always allowed',
    [ofShop('ingress: [{}], egress: [{}]')],
    { '192.168.0.1 -> shop/web 80': true, 'shop/web -> 192.168.0.1 80': false },
  ],
]

const SELECTORS: Case[] = [
  ...['app', '"k8s:app"', '"any:app"'].map((key): Case => [key, [fromPods(labels(`${key}: web`))], { [IN]: true }]),
  ['no pod has another prefix', [fromPods(labels('"container:app": web'))], { [IN]: false }],
  ['reserved:world', [fromPods(labels('"reserved:world": ""'))], { [IN]: false, [OUT]: true }],
  ['a peer is in the own namespace', [fromPods('')], { [IN]: true, [FROM_LAB]: false }],
  ['the key of the namespace', [fromPods(labels(`${NAMESPACE}: lab`))], { [IN]: false, [FROM_LAB]: true }],
  [
    'any operator lifts the own namespace',
    [fromPods('matchExpressions: [{key: io.cilium.k8s.namespace.labels.team, operator: DoesNotExist}]')],
    { [IN]: false, [FROM_LAB]: true, [OUT]: false },
  ],
  [
    'the service account',
    [fromPods(labels('io.cilium.k8s.policy.serviceaccount: default'))],
    { [IN]: false, 'shop/db -> shop/web 80': true, 'shop/(a=b) -> shop/web 80': 'the labels of' },
  ],
  ['a dropped label', [fromPods(labels('pod-template-hash: abc'))], { [IN]: false }],
  [
    'the label of the cluster exists',
    [fromPods('matchExpressions: [{key: io.cilium.k8s.policy.cluster, operator: Exists}]')],
    { [IN]: true },
  ],
  [
    'another namespace in the subject is overwritten with k8s:',
    [ofShop('ingress: [{}]', 'a', labels(`"k8s:${NAMESPACE}": lab`))],
    { [IN]: false, 'shop/web -> lab/web 80': true },
  ],
  [
    'without k8s: it selects nothing',
    [ofShop('ingress: [{}]', 'a', labels(`${NAMESPACE}: lab`))],
    { [IN]: true, 'shop/web -> lab/web 80': true },
  ],
  [
    'a cluster-wide peer is any pod, but no address',
    [ofCluster('endpointSelector: {}, ingress: [{fromEndpoints: [{}]}]')],
    { [FROM_LAB]: true, [OUT]: false, '203.0.113.1 -> lab/web 80': false },
  ],
  ['a nodeSelector selects no pod', [ofCluster('nodeSelector: {}, ingress: [{}]')], { [IN]: true }],
  [
    'a pod with hostNetwork is its node',
    [ofCluster('endpointSelector: {}, ingress: [{}], egress: [{toEndpoints: [{}]}]')],
    { '203.0.113.1 -> lab/agent 80': true, 'shop/db -> lab/agent 80': false },
  ],
]

const RULES: Case[] = [
  ['an empty rule matches nothing', [CLOSED], { [IN]: false, [OUT]: false }],
  [
    'only ports match every peer',
    [toPorts('{port: "80"}')],
    { [FROM_LAB]: true, [OUT]: true, 'shop/web -> shop/db 81': false },
  ],
  ['an empty toPorts is every port', [ofShop('ingress: [{fromEndpoints: [{}], toPorts: []}]')], { [IN]: true }],
  ...['Endpoints', 'Entities', 'CIDR', 'CIDRSet', 'Nodes'].map(
    (list): Case => [
      `an empty from${list}`,
      [ofShop(`ingress: [{from${list}: [], ${onPorts('{port: "80"}')}}]`)],
      { [IN]: false },
    ],
  ),
  ['an empty list of ports', [toPorts('')], { [IN]: false }],
  ['ICMP', [ofShop('ingress: [{fromEndpoints: [{}], icmps: [{fields: [{type: 8}]}]}]')], { [IN]: false }],
  ['no protocol is all three', [toPorts('{port: "80"}')], { 'shop/web -> shop/db SCTP 80': true }],
  ['port 0', [toPorts('{port: "0", protocol: UDP}')], { 'shop/web -> shop/db UDP 9': true, [IN]: false }],
  [
    'endPort only counts above the port',
    [toPorts('{port: "70", endPort: 80}, {port: "90", endPort: 85}')],
    { [IN]: true, 'shop/web -> shop/db 85': false, 'shop/web -> shop/db 90': true },
  ],
  [
    'a named port never matches an address',
    [egress(onPorts('{port: sql}'))],
    { 'shop/web -> shop/db 5432': true, 'shop/web -> 203.0.113.1 5432': false },
  ],
  [
    'a CIDR matches no pod and no node',
    [...NODES, egress('toCIDR: [0.0.0.0/0]')],
    {
      'shop/web -> 203.0.113.1 80': true,
      [IN]: false,
      'shop/web -> 192.168.0.2 80': false,
      'shop/web -> [::2] 80': false,
    },
  ],
  [
    'except narrows only its item',
    [egress('toCIDRSet: [{cidr: 203.0.113.0/24, except: [203.0.113.0/25]}, {cidr: 203.0.113.1/32}]')],
    { 'shop/web -> 203.0.113.1 80': true, 'shop/web -> 203.0.113.2 80': false },
  ],
  ...['cidrGroupRef: g', `cidrGroupSelector: {${labels('a: b')}}`].map(
    (item): Case => [
      item,
      [egress(`toCIDRSet: [{${item}}]`), cidrGroup('name: g, labels: {a: b}', '203.0.113.0/24')],
      { 'shop/web -> 203.0.113.1 80': true, 'shop/web -> 198.51.100.1 80': false },
    ],
  ),
  [
    'except also narrows a CiliumCIDRGroup',
    [egress('toCIDRSet: [{cidrGroupRef: g, except: [203.0.113.0/25]}]'), cidrGroup('name: g', '203.0.113.0/24')],
    { 'shop/web -> 203.0.113.200 80': true, 'shop/web -> 203.0.113.1 80': false },
  ],
  [
    'cidrGroupSelector leaves out a group with other labels',
    [
      egress(`toCIDRSet: [{cidrGroupSelector: {${labels('role: partner')}}}]`),
      cidrGroup('name: partner, labels: {role: partner}', '203.0.113.0/24'),
      cidrGroup('name: office, labels: {role: office}', '198.51.100.0/24'),
    ],
    { 'shop/web -> 203.0.113.1 80': true, 'shop/web -> 198.51.100.1 80': false },
  ],
  ...['k8sService: {serviceName: front}', `k8sServiceSelector: {selector: {${labels('tier: a')}}, namespace: lab}`].map(
    (item): Case => [
      item,
      [service('selector: {app: web}'), egress(`toServices: [{${item}}]`)],
      { 'shop/db -> lab/web 80': true, 'shop/db -> shop/web 80': false },
    ],
  ),
  [
    'toServices leaves out a Service with the same name in another namespace',
    [
      egress('toServices: [{k8sService: {serviceName: front, namespace: lab}}]'),
      serviceOfWeb('name: front, namespace: lab'),
      serviceOfWeb('name: front, namespace: shop'),
    ],
    { 'shop/db -> lab/web 80': true, 'shop/db -> shop/web 80': false },
  ],
  [
    'toServices leaves out a Service with other labels',
    [
      egress(`toServices: [{k8sServiceSelector: {selector: {${labels('tier: a')}}}}]`),
      serviceOfWeb('name: front, namespace: lab, labels: {tier: a}'),
      serviceOfWeb('name: front, namespace: shop, labels: {tier: b}'),
    ],
    { 'shop/db -> lab/web 80': true, 'shop/db -> shop/web 80': false },
  ],
]

const ENDS = ['lab/web', '192.168.0.1', '192.168.0.2', '203.0.113.1', 'kube-apiserver']

const ENTITIES = Object.entries({
  all: [true, true, true, true, true],
  cluster: [true, true, true, false, true],
  host: [false, true, false, false, 'where kube-apiserver runs'],
  'remote-node': [false, false, true, false, 'where kube-apiserver runs'],
  world: [false, false, false, true, false],
  'host, remote-node, world': [false, true, true, true, true],
  'kube-apiserver': [false, 'the addresses of kube-apiserver', 'the addresses of kube-apiserver', false, true],
  'ingress, health, init, unmanaged, none': [false, false, false, false, false],
}).map(([names, results]): Case => {
  const answers = Object.fromEntries(results.map((result, i) => [`shop/web -> ${ENDS[i]} 80`, result]))
  return [names, [...NODES, egress(`toEntities: [${names}]`)], answers]
})

const NAMES = Object.entries({
  'matchName: Pay.Example.com.': { 'pay.example.com': true, 'PAY.example.com.': true, 'a.pay.example.com': false },
  'matchPattern: "*.example.com"': { 'a.example.com': true, 'example.com': false, 'a.b.example.com': false },
  'matchPattern: "api*.example.com"': { 'api.example.com': true, 'api-2.example.com': true, 'a.example.com': false },
  'matchPattern: "**.example.com"': { 'a.b.example.com': true, 'example.com': false },
  'matchPattern: "*"': { 'a.b.example.org': true, '203.0.113.1': 'the DNS names', 'lab/web': false },
}).map(([item, results]): Case => {
  const answers = Object.fromEntries(Object.entries(results).map(([end, result]) => [`shop/web -> ${end} 443`, result]))
  return [item, [lookups('*'), egress(`toFQDNs: [{${item}}]`)], answers]
})

const REJECTED = Object.entries({
  'a spec has no rules': 'ingress: [], egress: []',
  'a rule has both fromEndpoints and fromCIDR': 'ingress: [{fromEndpoints: [{}], fromCIDR: [10.0.0.0/8]}]',
  'a rule has both icmps and toPorts': `ingress: [{icmps: [{}], ${onPorts('{port: "1"}')}}]`,
  'the port "1-65535" is invalid': `ingress: [{${onPorts('{port: "1-65535"}')}}]`,
  'a selector is invalid': 'ingress: [{fromEndpoints: [{matchExpressions: [{key: app, operator: In}]}]}]',
  'a path is not a valid regular expression': `ingress: [{${onPorts('{port: "1", protocol: TCP}', 'rules: {http: [{path: "/(?!a)"}]}')}}]`,
  'http rules have a port without': `ingress: [{${onPorts('{port: "1"}', 'rules: {http: [{}]}')}}]`,
  'an ingress rule has dns rules': `ingress: [{${onPorts('{port: "53"}', 'rules: {dns: [{matchName: a}]}')}}]`,
  'dns rules have no port': `egress: [{${onPorts('', 'rules: {dns: [{matchName: a}]}')}}]`,
  'dns rules have a range': `egress: [{${onPorts('{port: "53", endPort: 54}', 'rules: {dns: [{matchName: a}]}')}}]`,
  'layer 7 rules have port 0': `ingress: [{${onPorts('{port: "0", protocol: TCP}', 'rules: {http: [{}]}')}}]`,
  'an except is not inside its cidr': 'ingress: [{fromCIDRSet: [{cidr: 10.0.0.0/8, except: [11.0.0.0/8]}]}]',
})

const NETWORK_POLICIES: Case[] = [
  [
    'an ipBlock matches no pod',
    [
      ANY_POLICY,
      networkPolicy('podSelector: {}, policyTypes: [Egress], egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0}}]}]'),
    ],
    { [IN]: false, 'shop/web -> 203.0.113.1 80': true, 'shop/web -> kube-apiserver 443': false },
  ],
  [
    'a rule without peers opens kube-apiserver',
    [ANY_POLICY, networkPolicy('podSelector: {}, egress: [{ports: [{port: 443}, {port: 6443}]}]')],
    { 'shop/web -> kube-apiserver 443': true },
  ],
  [
    'a podSelector does not see dropped labels',
    [ANY_POLICY, networkPolicy(`podSelector: {${labels('pod-template-hash: abc')}}`)],
    { 'lab/web -> shop/web 80': true },
  ],
  [
    'rules that policyTypes omits may be enforced',
    [ANY_POLICY, networkPolicy('podSelector: {}, policyTypes: [Ingress], egress: [{ports: [{port: 80}]}]')],
    { 'shop/web -> lab/web 80': true, 'shop/web -> lab/web 81': 'the version of Cilium' },
  ],
]

const PAY = egress('toFQDNs: [{matchName: pay.example.com}]')
const TO_PAY = 'shop/web -> pay.example.com 443'

const OPEN: Case[] = [
  ['an unknown field', [ofShop('ingress: [{fromPlanets: [{}]}]')], { [IN]: 'the unknown field "fromPlanets"' }],
  [
    'the Service of kube-apiserver forwards to an unknown port',
    [egress(`toEntities: [kube-apiserver], ${onPorts('{port: "6443"}')}`)],
    {
      'shop/web -> kubernetes.default.svc 443': 'the port of kube-apiserver',
      'shop/web -> default/kubernetes 443': 'the port of kube-apiserver',
      'shop/web -> kube-apiserver 6443': true,
    },
  ],
  [
    'kube-apiserver does not connect from the own node',
    [ofShop('ingress: [{fromEntities: [remote-node, world]}]'), ofShop('ingressDeny: [{fromEntities: [host]}]', 'b')],
    { 'kube-apiserver -> shop/db 443': true },
  ],
  ['the address of a name', [egress('toCIDR: [203.0.113.0/24]')], { [TO_PAY]: 'the address of pay.example.com' }],
  ['a name has an IPv4 address', [egress('toCIDR: ["::/0"]')], { [TO_PAY]: false }],
  ['toFQDNs without a dns rule', [PAY], { [TO_PAY]: false, 'shop/web -> 203.0.113.1 443': false }],
  ['a dns rule for other names', [PAY, lookups('*.example.org')], { [TO_PAY]: false }],
  ['a dns rule for other pods', [PAY, lookups('*', labels('app: db'))], { [TO_PAY]: 'the DNS lookups of other pods' }],
  ['a missing Service', [egress('toServices: [{k8sService: {serviceName: front}}]')], { [IN]: 'Service front' }],
  [
    'a Service without a selector',
    [service('ports: []'), egress(`toServices: [{k8sService: {serviceName: front}}], ${onPorts('{port: "80"}')}`)],
    { [IN]: 'Service front', 'shop/web -> shop/db 81': false },
  ],
  [
    'toServices in egressDeny',
    [
      service('selector: {app: web}'),
      ofShop('egress: [{toEntities: [all]}], egressDeny: [{toServices: [{k8sService: {serviceName: front}}]}]'),
    ],
    { 'shop/db -> lab/web 80': 'the version of Cilium', [IN]: true },
  ],
  [
    'a missing CiliumCIDRGroup',
    [ofShop('ingress: [{fromCIDRSet: [{cidrGroupRef: g}]}]')],
    { [OUT]: 'CiliumCIDRGroup g', [IN]: false },
  ],
  ['toGroups', [egress('toGroups: [{aws: {}}]')], { 'shop/web -> 203.0.113.1 80': 'a cloud group', [IN]: false }],
  [
    'the name of the cluster',
    [fromPods(labels('io.cilium.k8s.policy.cluster: a'))],
    { [IN]: 'the cluster', [FROM_LAB]: false },
  ],
  ['the node of a pod with hostNetwork', [CLOSED], { 'lab/agent -> shop/db 80': 'where lab/agent runs' }],
  ['all nodes', [ofShop('ingress: [{fromEntities: [remote-node]}]')], { 'lab/agent -> shop/db 80': true }],
  ['toNodes', [...NODES, egress('toNodes: [{}]')], { 'shop/web -> 192.168.0.2 80': 'options', [IN]: false }],
  [
    'a policy for nodes',
    [...NODES, ofCluster('nodeSelector: {}, ingress: [{}]')],
    { 'lab/web -> 192.168.0.2 80': 'CiliumClusterwideNetworkPolicy all', 'lab/web -> lab/agent 80': 'all' },
  ],
  ['world-ipv4', [ofShop('ingress: [{fromEntities: [world-ipv4]}]')], { [OUT]: '"world-ipv4"' }],
  [
    'authentication',
    [ofShop('ingress: [{fromEndpoints: [{}], authentication: {mode: required}}]')],
    { [IN]: 'options', [FROM_LAB]: false },
  ],
  [
    'a named port with endPort',
    [toPorts('{port: sql, endPort: 5440}')],
    { 'shop/web -> shop/db 5432': true, 'shop/web -> shop/db 5440': 'endPort', 'shop/web -> shop/db 5441': false },
  ],
  [
    'fromRequires',
    [ofShop('ingress: [{fromEndpoints: [{}]}, {fromRequires: [{}]}]')],
    { [IN]: 'fromRequires', [FROM_LAB]: false },
  ],
  [
    'a value that a script fills in',
    [ofShop(`ingress: [{fromCIDR: ["\${LAN}"]}]`)],
    { [OUT]: 'template values', [IN]: false },
  ],
]

const ON_81 = 'shop/web -> shop/db 81'
const withSpecField = (field: string) => ofShop(`ingress: [{fromEndpoints: [{}]}], ${field}`, 'a', labels('app: db'))

const UNKNOWN: Case[] = [
  [
    'cluster-mesh is known',
    [ofShop('ingress: [{fromEntities: [cluster-mesh]}], egress: [{toEntities: [cluster-mesh]}]')],
    { [FROM_LAB]: true, [OUT]: false, 'shop/web -> kube-apiserver 6443': true },
  ],
  [
    'an entity, next to a known one',
    [ofShop(`ingress: [{fromEntities: [world, next], ${onPorts('{port: "80"}')}}]`)],
    { [IN]: 'the unknown value "next" in fromEntities', [OUT]: true, [ON_81]: false },
  ],
  [
    'an entity in a deny rule',
    [ofShop('ingress: [{fromEndpoints: [{}]}], ingressDeny: [{fromEntities: [next]}]')],
    { [IN]: '"next"', [FROM_LAB]: false },
  ],
  ['a reserved label', [fromPods(labels('"reserved:next": ""'))], { [IN]: 'the unknown entity "next"' }],
  ['a field of a peer', [egress('toCIDRSet: [{asn: 1}]')], { 'shop/web -> 203.0.113.1 80': '"asn"' }],
  [
    'a protocol',
    [toPorts('{port: "80", protocol: QUIC}, {port: "81", protocol: TCP}')],
    { [IN]: '"QUIC"', [ON_81]: true, 'shop/web -> shop/db 82': false },
  ],
  ['a field of a port', [toPorts('{port: "79", count: 2}, {port: "81"}')], { [IN]: '"count"', [ON_81]: true }],
  [
    'a field of toPorts',
    [ofShop(`ingress: [{fromEndpoints: [{}], ${onPorts('{port: "80"}', 'invert: true')}}]`)],
    { [IN]: '"invert"', [ON_81]: '"invert"', [FROM_LAB]: false },
  ],
  ['a field of icmps', [ofShop('ingress: [{icmps: [{next: 1}]}]')], { [IN]: '"next"' }],
  ['a layer 7 protocol', [ofShop(`ingress: [{${onPorts('{port: "80"}', 'rules: {grpc: []}')}}]`)], { [IN]: true }],
  [
    'a field of a dns rule',
    [PAY, egress(onPorts('{port: "53"}', 'rules: {dns: [{matchRegex: a}]}')).replace('name: a', 'name: dns')],
    { [TO_PAY]: '"matchRegex"' },
  ],
  [
    'a field of a spec',
    [withSpecField('tier: Admin')],
    { [IN]: '"tier"', [FROM_LAB]: '"tier"', 'shop/db -> lab/web 80': '"tier"', 'lab/web -> shop/web 80': true },
  ],
  ['a field of enableDefaultDeny', [withSpecField('enableDefaultDeny: {all: false}')], { [FROM_LAB]: '"all"' }],
  ['a spec with only unknown rules', [ofShop('ingressPass: [{}]')], { [IN]: '"ingressPass"' }],
  [
    'a field of the selector is dropped',
    [ofShop('ingress: [{}]', 'a', `${labels('app: x')}, or: {}`)],
    { [IN]: 'the error in' },
  ],
  ['a misspelled field is dropped', [ofShop('ingress: [{fromEndpoint: [{}]}]')], { [IN]: false }],
  ['a field next to spec', [named('a', 'overrides: []')], { [IN]: '"overrides"' }],
  [
    'harmless fields and protocols',
    [
      withSpecField('description: a, labels: [{key: a, source: b}], log: {value: a}'),
      ofShop(`ingress: [{icmps: [{fields: [{type: 8, family: IPv4}]}]}, {${onPorts('{protocol: VRRP}')}}]`, 'b'),
    ],
    { [IN]: true, [FROM_LAB]: false },
  ],
]

const TABLES = {
  'Unknown fields and values of Cilium': UNKNOWN,
  'How Cilium decides': DECISION,
  "Cilium's selectors": SELECTORS,
  "Cilium's rules": RULES,
  "Cilium's entities": ENTITIES,
  "Cilium's DNS names": NAMES,
  'NetworkPolicies under Cilium': NETWORK_POLICIES,
  'What the files leave open under Cilium': OPEN,
}

for (const [subject, cases] of Object.entries(TABLES))
  describe(subject, () => {
    for (const [title, documents, answers] of cases) it(title, () => assertAnswers(withPods(...documents), answers))
  })

describe('A policy that the agent rejects is left out as a whole, and named', () => {
  for (const [reason, rules] of REJECTED)
    it(reason, () => {
      const policy = named('a', `specs: [{endpointSelector: {}, ingress: [{}]}, {endpointSelector: {}, ${rules}}]`)
      const { outcome, verdict } = answerTo(withPods(policy), IN)
      assert.equal(outcome.allowed, true)
      assert.equal(
        verdict.split(`CiliumNetworkPolicy shop/a is left out; Cilium rejects it, because ${reason}`).length,
        2,
        verdict,
      )
    })
})

it('A policy that kube-apiserver rejects is left out, and named', () => {
  const { outcome, verdict } = answerTo(withPods(toPorts('{port: "81", protocol: tcp}')), IN)
  assert.equal(outcome.allowed, 'depends')
  assert.match(verdict, /^Allowed by these files: CiliumNetworkPolicy a has an error. kube-apiserver rejects .*"tcp"/)
})

describe('The answer under Cilium', () => {
  it('states its assumption, and that a proxy filters requests', () => {
    const policy = ofShop(`ingress: [{${onPorts('{port: "80", protocol: TCP}', 'rules: {http: [{path: /a}]}')}}]`)
    const { outcome, verdict } = answerTo(withPods(policy), IN)
    assert.deepEqual([outcome.allowed, outcome.assumes], [true, ['cilium-defaults']])
    assert.match(verdict, /A proxy filters/)
  })

  it('shows the rule that denies, and those that it overrides', () => {
    const yaml = withPods(ofShop('ingress: [{fromEntities: [all]}, {}], ingressDeny: [{fromEntities: [world]}]'))
    assert.deepEqual(traceOf(yaml, OUT).slice(0, -1), [
      'no-match ingress of shop/db: CiliumNetworkPolicy shop/a decides',
      'no-match CiliumNetworkPolicy shop/a: denies it',
      'match deny rule 1: denies it (peer 1: the entity world includes 203.0.113.1; every port)',
      'not-reached rule 1: would allow it (peer 1: the entity all includes 203.0.113.1; every port)',
      'no-match rule 2: has no peers and no ports, so it does not match',
    ])
  })

  it('describes port 0 without a protocol as every port', () => {
    assert.match(traceOf(withPods(toPorts('{port: "0"}')), IN).join('\n'), /^match rule 1: .*; every port\)?$/m)
  })

  it('says that a deny rule isolates', () => {
    assert.match(
      answerTo(withPods(ofShop('egressDeny: [{toEntities: [world]}]')), IN).verdict,
      /enableDefaultDeny\.egress/,
    )
  })

  it('counts the policies of another target, also if both define the same namespace', () => {
    const files = Object.entries({
      'apps/kustomization.yaml': 'resources: [pods.yaml]',
      'apps/pods.yaml': withPods(),
      'policies/kustomization.yaml': 'resources: [closed.yaml]',
      'policies/closed.yaml': `${CLOSED}\n---\n{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {team: sales}}}`,
    }).map(([uri, text]) => ({ uri, text }))
    assert.deepEqual(explain(files, OUT)[0]?.table?.[0], {
      verdict: 'denied',
      word: 'Denied',
      targets: ['apps with policies'],
    })
  })

  it('lists the ports that are certain next to those that are open, and a pod once', () => {
    const named = `{toEndpoints: [{${labels(`app: a, ${NAMESPACE}: shop`)}}]}, {toEndpoints: [{${labels('app: a')}}]}`
    const rules = `egress: [{toFQDNs: [{matchName: a.org}], ${onPorts('{port: "443", protocol: TCP}')}}, {toCIDR: [203.0.113.0/24]}, ${named}]`
    const { ends, verdicts } = reach([{ uri: 'a.yaml', text: withPods(lookups('*'), ofShop(rules)) }])
    const toName = ends
      .flatMap(end => (end.type === 'workload' ? end.outside.to : []))
      .find(one => one.title === 'a.org')
    const { allowed, certain = [] } = verdicts[toName?.verdict ?? -1] ?? {}
    assert.deepEqual([allowed, certain.at(1)], ['depends', { protocol: 'TCP', first: 443, last: 443 }])
    assert.equal(ends.filter(({ title }) => title.includes('app=a ')).length, 1)
  })

  it('says that a name needs a dns rule', () => {
    assert.match(answerTo(withPods(PAY), TO_PAY).verdict, /the name pay\.example\.com needs a dns rule/)
  })
})

it('The expectations on the page about Cilium hold, and fail without its dns rule', () => {
  const page = readFileSync(new URL('../../../docs/cilium.md', import.meta.url), 'utf8')
  const text = page.split('```yaml\n')[1]?.split('```')[0] ?? ''
  const problemsIn = (text: string) => check([{ uri: 'web.yaml', text }]).map(({ rule }) => rule)
  assert.deepEqual(problemsIn(text), [])
  assert.deepEqual(problemsIn(text.replace('matchPattern: "*"', 'matchName: example.org')), ['expect/unmet'])
})

describe('A policy of Cilium that blocks the cluster DNS', () => {
  const problemsIn = (...documents: string[]) =>
    check([{ uri: 'a.yaml', text: withPods(...documents) }]).map(({ rule, path }) => `${rule} ${path}`)
  const LONE_DENY = 'egressDeny: [{toCIDR: [169.254.169.254/32]}]'

  it('is reported if it allows pods or names, or only denies', () => {
    assert.deepEqual(problemsIn(ofShop('egress: [{toEndpoints: [{}]}]')), ['netpol/dns-blocked spec.egress'])
    assert.deepEqual(problemsIn(PAY), ['netpol/dns-blocked spec.egress[0].toFQDNs'])
    assert.deepEqual(problemsIn(ofCluster(`endpointSelector: {}, ${LONE_DENY}`)), [
      'netpol/dns-blocked spec.egressDeny',
    ])
  })

  it('is not reported if another policy allows DNS, if it isolates no pod, or if it needs no names', () => {
    assert.deepEqual(problemsIn(PAY, lookups('*')), [])
    assert.deepEqual(problemsIn(ofShop(`enableDefaultDeny: {egress: false}, ${LONE_DENY}`)), [])
    assert.deepEqual(problemsIn(ofShop('egress: [{}, {toEntities: [kube-apiserver]}]')), [])
  })
})
