/**
 * Tests connections that reach policies in another form than the query states: traffic of kube-apiserver, and traffic
 * in an ambient mesh.
 */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { check, explain, reach } from '../../../server/src/index.ts'

const object = (apiVersion: string, kind: string, name: string, spec: string, labels = '') =>
  `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}, namespace: shop, labels: {${labels}}}, spec: {${spec}}}`
const pod = (name: string, labels = '') => object('v1', 'Pod', name, '', `app: ${name}, ${labels}`)
const policy = (spec: string) => object('networking.k8s.io/v1', 'NetworkPolicy', 'p', `podSelector: {}, ${spec}`)
const ingress = (rule: string) => policy(`ingress: [{${rule}}]`)
const from = (block: string) => ingress(`from: [{ipBlock: {${block}}}]`)
const filesOf = (...objects: string[]) => [{ uri: 'a.yaml', text: objects.join('\n---\n') }]

const SYSTEM = 'namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}'
const BLOCK = 'ipBlock: {cidr: 10.0.0.0/24}'
const MODE = 'istio.io/dataplane-mode'
const MESH = `{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {${MODE}: ambient}}}`
const [WEB, DB] = [pod('web'), pod('db')]
const [OWN_PORT, TUNNEL] = [ingress('ports: [{port: 80}]'), ingress('ports: [{port: 15008}]')]
const EGRESS = policy('policyTypes: [Egress], egress: [{ports: [{port: 80}]}]')

const ROWS: [request: string, objects: string[], verdict: RegExp, assumes: string[]][] = [
  ['kube-apiserver -> shop/db 80', [DB, ingress(`from: [{${SYSTEM}}]`)], /^Denied: .*[Ii]ngress/, ['apiserver-node']],
  [
    'kube-system/kube-apiserver -> db 80',
    [DB, ingress(`from: [{${SYSTEM}}]`)],
    /^Denied: .*[Ii]ngress/,
    ['apiserver-node'],
  ],
  [
    'kube-apiserver -> db 80',
    [DB, ingress(`from: [{${BLOCK}}]`)],
    /^Depends: It is allowed if 10.0.0.0\/24 cont/,
    ['apiserver-node'],
  ],
  ['kube-apiserver -> db 80', [DB, from('cidr: 0.0.0.0/0')], /^Allowed: Ingress rule 1/, ['apiserver-node']],
  ['kube-apiserver -> db 80', [DB, from('cidr: "::/0"')], /^Depends: It is allowed if ::/, ['apiserver-node']],
  ['kube-apiserver -> db 80', [DB, from('cidr: 0.0.0.0/0, except: [10.0.0.0/8]')], /not excluded/, ['apiserver-node']],
  ['kube-apiserver -> db 80', [DB, OWN_PORT], /^Allowed: Ingress rule 1/, []],
  ['web -> db 80', [MESH, WEB, DB, OWN_PORT], /^Denied: Ingress.*arrives on port 15008/, ['ambient-mesh']],
  ['web -> db 80', [MESH, WEB, DB, EGRESS], /^Denied: Egress.*arrives on port 15008/, ['ambient-mesh']],
  ['web -> db 80', [MESH, WEB, DB, TUNNEL], /^Allowed: Ingress rule 1/, ['ambient-mesh']],
  [
    'web -> db',
    [MESH, WEB, DB, OWN_PORT],
    /^Denied: Ingress rule 1 of shop\/p allows TCP 80, not TCP 15008\. Both pods are in Istio's ambient mode, so the traffic arrives on port 15008, assuming no waypoint/,
    ['ambient-mesh'],
  ],
  ['web -> db', [MESH, WEB, DB, TUNNEL], /^Allowed on (every TCP port|all TCP ports|TCP 1-65535)/, ['ambient-mesh']],
  ['web -> db UDP 80', [MESH, WEB, DB, ingress('ports: [{port: 80, protocol: UDP}]')], /^Allowed/, []],
  ['web -> db 80', [MESH, WEB, pod('db', `${MODE}: none`), OWN_PORT], /^Allowed/, []],
  ['web -> db 80', [WEB, pod('db', `${MODE}: ambient`), OWN_PORT], /^Allowed.*outside the mesh/, ['ambient-mesh']],
  ['1.1.1.1 -> db 80', [MESH, DB, OWN_PORT], /^Allowed/, []],
]

for (const [request, objects, verdict, assumes] of ROWS) {
  test(`${request}: ${verdict.source}`, () => {
    const [answer] = explain(filesOf(...objects), request)
    assert(answer?.kind === 'network-policy')
    assert.match(answer.verdict, verdict)
    assert.deepEqual(answer.outcome.assumes, assumes)
  })
}

test('the steps say that the address of kube-apiserver is unknown', () => {
  const files = filesOf(DB, ingress(`from: [{${BLOCK}}, {${SYSTEM}}]`))
  const steps = JSON.stringify(explain(files, 'kube-apiserver -> db 80'))
  assert.match(steps, /the address of kube-apiserver is unknown/)
  assert.doesNotMatch(steps, /is (not )?an address/)
})

test('reach says that the mesh has a tunnel', () => {
  assert.deepEqual(reach(filesOf(MESH, WEB, DB, OWN_PORT)).assumes, ['ambient-mesh'])
  assert.deepEqual(reach(filesOf(WEB, DB, OWN_PORT)).assumes, [])
})

const CALLED = [
  WEB,
  object('v1', 'Service', 'web', 'selector: {app: web}, ports: [{port: 443}]'),
  object('apiregistration.k8s.io/v1', 'APIService', 'web', 'service: {name: web, namespace: shop}'),
]

const PEERS: [peer: string, severities: string[]][] = [
  ['podSelector: {}', ['warning']],
  [SYSTEM, ['information']],
  [`${SYSTEM}, podSelector: {matchLabels: {component: kube-apiserver}}`, ['information']],
  [`${SYSTEM}, podSelector: {matchLabels: {k8s-app: konnectivity-agent}}`, []],
  ['namespaceSelector: {matchLabels: {policy-group.network.openshift.io/host-network: ""}}', []],
  [BLOCK, []],
]

for (const [peer, severities] of PEERS) {
  test(`an APIService whose pods allow ${peer}`, () => {
    const problems = check(filesOf(...CALLED, ingress(`from: [{${peer}}]`)))
    const found = problems.flatMap(({ rule, severity }) => (rule === 'netpol/caller-blocked' ? severity : []))
    assert.deepEqual(found, severities)
  })
}
