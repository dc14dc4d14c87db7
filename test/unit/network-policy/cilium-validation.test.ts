import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { describe, it } from 'vitest'
import { check } from '../../../server/src/index.ts'
import { applyFixes } from '../../support/fixture.ts'

interface Case {
  id: string
  yaml: string
  /** The results of kube-apiserver 1.34 with Cilium's CRDs. Those of the agent come from its source. */
  rejectedBy: 'apiserver' | 'agent' | null
  /** The problem can be on any of these lines, counted from 1. */
  lines?: number[]
  atMost?: 'warning'
}

const table = new URL('../../cases/network-policy/cilium-validation.json', import.meta.url)
const cases: Case[] = JSON.parse(readFileSync(table, 'utf8'))

const RULES = { apiserver: /^apiserver\//, agent: /^netpol\/rejected-by-cilium$/ }

const rejectionsIn = (text: string) =>
  check([{ uri: 'policy.yaml', text }]).filter(({ rule }) => Object.values(RULES).some(rules => rules.test(rule)))

describe('A Cilium policy has a problem where it is rejected', () => {
  for (const { id, yaml, rejectedBy, lines = [], atMost } of cases)
    it(id, () => {
      const problems = rejectionsIn(yaml)
      assert.equal(problems.length, rejectedBy ? 1 : 0, problems.map(({ message }) => message).join('\n'))
      for (const { rule, range, severity, fixes } of problems) {
        assert.match(rule, RULES[rejectedBy ?? 'agent'])
        assert.ok(lines.includes(range.start.line + 1), `line ${range.start.line + 1}`)
        if (atMost) assert.equal(severity, atMost)
        assert.ok(!fixes.some(({ safe }) => safe), 'A fix makes the policy block connections, so it is never safe.')
      }
    })
})

const policy = (rules: string) =>
  `apiVersion: cilium.io/v2\nkind: CiliumNetworkPolicy\nmetadata: {name: a}\nspec:\n  endpointSelector: {}\n  ${rules}\n`

const withPorts = (ports: string, more = '') => `ingress: [{toPorts: [{ports: [${ports}]${more}}]}]`

const HTTP = ', rules: {http: [{}]}'

const FIXES: [broken: string, fixed: string][] = [
  [withPorts('{port: 80}'), withPorts('{port: "80"}')],
  [withPorts('{port: "80", protocol: tcp}'), withPorts('{port: "80", protocol: TCP}')],
  [withPorts('{port: "80-90"}'), withPorts('{port: "80", endPort: 90}')],
  [withPorts('{port: "80"}', HTTP), withPorts('{port: "80", protocol: TCP}', HTTP)],
  ['ingressDeny: []\n  ingress: []', 'ingressDeny: []\n  ingress:\n    - {}'],
  ['ingress: [{ports: [{port: "80"}]}]', withPorts('{port: "80"}')],
  ['ingress: [{toEndpoints: [{}]}]', 'ingress: [{fromEndpoints: [{}]}]'],
  ['ingress: [{fromCIDR: [192.0.2.7]}]', 'ingress: [{fromCIDR: [192.0.2.7/32]}]'],
  ['egress: [{toFQDNs: [{matchName: "*.a.org"}]}]', 'egress: [{toFQDNs: [{matchPattern: "*.a.org"}]}]'],
]

describe('The preferred fix repairs the policy', () => {
  for (const [broken, fixed] of FIXES)
    it(broken, () => {
      assert.equal(applyFixes(policy(broken), rejectionsIn(policy(broken))), policy(fixed))
      assert.deepEqual(rejectionsIn(policy(fixed)), [])
    })
})

const SEVERITIES: [rules: string, severities: string[]][] = [
  ['ingress: [{fromEntities: [wrld]}]', ['error']],
  ['ingress: [{fromEntities: [moon]}]', ['warning']],
  ['ingress: [{fromEndpoints: [{or: {}}]}]', ['error']],
  ['ingress: [{fromEndpoints: [{matchExpressions: [{key: a, operator: Like}]}]}]', ['error']],
  ['ingress: [{}]\n  policyTypes: [Ingress]', ['error']],
  ['ingress: [{fromRequires: [{}]}]', ['warning']],
  [withPorts('{port: "9092", protocol: TCP}', ', rules: {kafka: [{topic: a}]}'), ['warning']],
  [withPorts('{port: "80", protocol: TCP}', ', rules: {l7proto: a, l7: [{b: c}]}'), ['warning', 'warning']],
  [withPorts('{port: "80", protocol: TCP}', ', rules: {}'), ['error']],
  [withPorts('{port: "80", protocol: ICMP}'), ['error']],
  // The unknown field may be the rules that the spec seems to lack.
  ['ingressPass: [{}]', ['warning']],
  ['ingress: []\n  ingressPass: [{}]', ['warning']],
  [withPorts('{port: APP_PORT}'), []],
  ['ingress:\n  {{- range .Values.rules }}\n  - {{ toJson . }}\n  {{- end }}', []],
  [
    'egress:\n  - toPorts: []\n    {{- if .a }}\n    toEntities: [world]\n    {{- else }}\n    toCIDR: [10.0.0.0/8]\n    {{- end }}',
    [],
  ],
]

describe('What another version of Cilium or a template can make valid is no error', () => {
  for (const [rules, severities] of SEVERITIES)
    it(rules, () =>
      assert.deepEqual(
        rejectionsIn(policy(rules)).map(({ severity }) => severity),
        severities,
      ),
    )
})

const WITHOUT_SPEC: [fields: string, problems: string[]][] = [
  ['spec:', ['error apiserver/invalid']],
  ['specs: []', ['error netpol/rejected-by-cilium']],
  ['sepc: {}', ['error apiserver/unknown-field']],
  ['ruleSets: []', ['warning apiserver/unknown-field']],
  ['{{- include "spec" . }}', []],
]

describe('A policy without a spec has at most one problem', () => {
  for (const [fields, problems] of WITHOUT_SPEC)
    it(fields, () => {
      const text = `apiVersion: cilium.io/v2\nkind: CiliumNetworkPolicy\nmetadata: {name: a}\n${fields}\n`
      assert.deepEqual(
        rejectionsIn(text).map(({ severity, rule }) => `${severity} ${rule}`),
        problems,
      )
    })
})
