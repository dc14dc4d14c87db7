import { type Case, testHovers } from './hovers.ts'
import { egress, from, ingress, policy, SHOP } from './texts.ts'

const policies: Case[] = [
  {
    it: 'kind tells the policy in plain words',
    text: ingress(
      '- from:\n  - podSelector: { matchLabels: { app: web } }\n  - namespaceSelector: { matchLabels: { team: alice } }\n  ports: [{ port: 5432 }]',
    ).replace('kind: Net', 'kind: |Net'),
    on: 'NetworkPolicy',
    says: [
      '**NetworkPolicy db**',
      'Selects pods with app=db in namespace shop.',
      '**Ingress** · the selected pods accept traffic only from:',
      '1. pods with app=web in namespace shop, or every pod in namespaces with team=alice: TCP 5432',
      '**Egress** · not restricted by this policy.',
      'Traffic that another policy allows is also allowed.',
      'Whether a changed policy affects existing connections',
    ],
    never: ['In these files', 'template', 'policyTypes are'],
  },
  {
    it: 'a key has its effect and the description of the field',
    text: ingress('- ports: [{ port: 5432 }]').replace('ingress:', 'ing|ress:'),
    on: 'ingress',
    says: ['the selected pods accept traffic only from', 'Replies on an allowed connection need no rule.'],
  },
  {
    it: 'the name tells the same, with the workloads of other files',
    text: policy('podSelector: {}\npolicyTypes: [Ingress]').replace('name: db', 'name: d|b'),
    files: SHOP,
    on: 'db',
    says: ['Selects every pod in namespace shop. In these files: Deployment db, Deployment web.'],
    never: ['client'],
  },
  {
    it: 'spec says what is denied, not even DNS being left',
    text: policy('podSelector: {}\npolicyTypes: [Ingress, Egress]').replace('spec:', 'sp|ec:'),
    on: 'spec',
    says: [
      '**Ingress** · all traffic to the selected pods is blocked.',
      '**Egress** · all traffic from the selected pods is blocked, including DNS.',
    ],
  },
  {
    it: 'a policy without a namespace is about its own, whichever that is',
    text: policy('podSelector: {}\ningress: [{ from: [{ podSelector: {} }] }]', 'name: db').replace('spec:', 'sp|ec:'),
    on: 'spec',
    says: ['every pod in this namespace.', '1. every pod in this namespace: every port'],
    never: ['namespace default'],
  },
  {
    it: 'missing policyTypes are named, and why Egress is among them',
    text: policy('podSelector: {}\negress: [{}]').replace('spec:', 'sp|ec:'),
    on: 'spec',
    says: [
      'policyTypes is not set and defaults to Ingress and Egress, because there are egress rules.',
      '**Egress** · all traffic from the selected pods is allowed (rule 1).',
    ],
  },
  {
    it: 'rules of a direction that is not listed have no effect',
    text: policy('podSelector: {}\npolicyTypes: [Ingress]\n|egress:\n- {}'),
    on: 'egress',
    says: ['**Egress** · not restricted by this policy: policyTypes does not list Egress, so egress has no effect.'],
  },
  {
    it: 'an empty list denies nothing where it makes no type',
    text: policy('podSelector: {}\negress: [|]'),
    on: '[]',
    says: ['**Egress** · not restricted by this policy: an empty egress has no effect without policyTypes.'],
  },
  {
    it: 'an empty list of ingress rules denies everything',
    text: policy('podSelector: {}\ningress: |[]'),
    on: '[]',
    says: ['**Ingress** · all traffic to the selected pods is blocked.'],
  },
  {
    it: 'policyTypes tells both directions',
    text: policy('podSelector: {}\npolicy|Types: [Egress]'),
    on: 'policyTypes',
    says: ['**Ingress** · not restricted', '**Egress** · all traffic from the selected pods is blocked'],
  },
  {
    it: 'one type tells its direction',
    text: policy('podSelector: {}\npolicyTypes: [Ingress, Egr|ess]'),
    on: 'Egress',
    says: ['**Egress** · '],
    never: ['**Ingress**'],
  },
  {
    it: 'other policies for the same pods are named, but not this one in another file',
    text: ingress('- ports: [{ port: 80 }]').replace('spec:', 'sp|ec:'),
    files: [
      ...SHOP,
      policy('podSelector: {}', 'name: all, namespace: shop'),
      policy('podSelector: {}', 'name: db, namespace: shop'),
      policy('podSelector: {}', 'name: far, namespace: mail'),
      policy('podSelector: { matchLabels: { app: web } }', 'name: web, namespace: shop'),
    ],
    on: 'spec',
    says: [
      'Other policies that select some or all of these pods: shop/all. Traffic that any of them allows is also allowed.',
    ],
  },
  {
    it: 'only the first of many rules are told',
    text: ingress('- ports: [{ port: 80 }]\n'.repeat(15)).replace('ingress:', 'ingr|ess:'),
    on: 'ingress',
    says: ['12. any source: TCP 80', 'And 3 more rules.'],
    never: ['13. '],
  },
  {
    it: 'what a template fills in stays open',
    text: policy(
      'podSelector: { matchLabels: { app: "{{ .Values.app }}" } }\ningress:\n{{- toYaml .Values.rules }}',
    ).replace('spec:', 'sp|ec:'),
    files: SHOP,
    on: 'spec',
    says: ['pods with app={{…}}', 'Part of this comes from a template or could not be read.'],
    never: ['In these files'],
  },
  {
    it: 'types that a template fills in are not guessed',
    text: policy('podSelector: {}\npolicyTypes: {{ toYaml .Values.types }}\ningress: []').replace('spec:', 'sp|ec:'),
    on: 'spec',
    says: [
      '**Ingress** · depends on the template, which fills in policyTypes.',
      '**Egress** · depends on the template',
    ],
    never: ['policyTypes is not set', 'is blocked'],
  },
]

const rules: Case[] = [
  {
    it: 'the dash of a rule says who may connect to what',
    text: ingress(
      '|- from: [{ podSelector: { matchLabels: { app: web } } }]\n  ports: [{ port: 80 }, { port: 53, protocol: UDP }]',
    ),
    files: SHOP,
    on: '-',
    says: [
      '**Ingress rule 1 of 1**',
      'Pods with app=web in namespace shop can connect to the selected pods: TCP 80, UDP 53.',
      'In these files: Deployment web.',
    ],
  },
  {
    it: 'an egress rule says what the selected pods may connect to',
    text: egress('- to: [{ ipBlock: { cidr: 10.0.0.0/8 } }]\n|- ports: [{ port: 443 }]'),
    on: '-',
    says: [
      '**Egress rule 2 of 2**',
      'The selected pods can connect to everything, inside and outside the cluster: TCP 443.',
    ],
  },
  {
    it: 'an empty rule allows everything',
    text: ingress('- |{}'),
    on: '{}',
    says: ['All traffic to the selected pods is allowed, and no other NetworkPolicy can block that.'],
  },
  {
    it: 'unless it has no effect',
    text: policy('podSelector: {}\npolicyTypes: [Ingress]\negress:\n|- {}'),
    on: '-',
    says: ['All traffic from the selected pods is allowed.', 'No effect: policyTypes does not list Egress.'],
    never: ['no other policy'],
  },
  {
    it: 'an empty list of peers is everybody',
    text: ingress('- from: |[]'),
    on: '[]',
    says: ['**from** · empty: from everywhere, inside and outside the cluster.'],
  },
  {
    it: 'an empty list of ports is every port',
    text: ingress('- por|ts: []'),
    on: 'ports',
    says: ['**ports** · empty: all ports and protocols.'],
  },
  {
    it: 'of several peers one is enough',
    text: from('- podSelector: {}\n- namespaceSelector: {}').replace('from:', 'fr|om:'),
    on: 'from',
    says: [
      '**from** · any one of these 2 peers is enough (OR):',
      '1. every pod in namespace shop',
      '2. every pod in every namespace',
    ],
  },
]

testHovers('hover of a NetworkPolicy and its rules', [...policies, ...rules])
