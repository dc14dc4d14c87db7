/** Tests Istio's check at the destination. The first rows are the examples of its reference for both kinds, written anew. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { explain, reach } from '../../../server/src/index.ts'

const SIDECARS = 'istio-injection: enabled'
const OUTSIDE = 'istio-injection: disabled'
const AMBIENT = 'istio.io/dataplane-mode: ambient'

const namespace = (name: string, labels = '') =>
  `{apiVersion: v1, kind: Namespace, metadata: {name: ${name}, labels: {${labels}}}}`

function pod(title: string, { labels = '', annotations = '', spec = '' } = {}) {
  const [inNamespace, name] = title.split('/')
  const metadata = `name: ${name}, namespace: ${inNamespace}, labels: {app: ${name}, ${labels}}, annotations: {${annotations}}`
  return `{apiVersion: v1, kind: Pod, metadata: {${metadata}}, spec: {serviceAccountName: ${name}, ${spec}}}`
}

const istio =
  (kind: string) =>
  (spec: string, { name = 'p', within = 'mill', annotations = '' } = {}) =>
    `{apiVersion: security.istio.io/v1, kind: ${kind}, metadata: {name: ${name}, namespace: ${within}, annotations: {${annotations}}}, spec: {${spec}}}`

const [authorization, authentication] = [istio('AuthorizationPolicy'), istio('PeerAuthentication')]
const allow = (rule: string) => authorization(`rules: [{${rule}}]`)
const deny = (rule: string) => authorization(`action: DENY, rules: [{${rule}}]`, { name: 'deny' })
const from = (source: string) => `from: [{source: {${source}}}]`
const to = (operation: string) => `to: [{operation: {${operation}}}]`

const NOTHING = authorization('', { name: 'nothing' })
const STRICT = authentication('mtls: {mode: STRICT}')
const ROOT = { within: 'istio-system' }
const LEDGER = 'selector: {matchLabels: {app: ledger}}'
const TILL = 'principals: [cluster.local/ns/mill/sa/till]'
const SERVICE = `{apiVersion: v1, kind: Service, metadata: {name: books, namespace: mill}, spec: {selector: {app: ledger}, ports: [{port: 80, targetPort: 8080}]}}`

/** A later object replaces one of these with the same name. */
const BASE = [
  ...[namespace('mill', SIDECARS), namespace('bank', SIDECARS), namespace('yard', OUTSIDE), namespace('field')],
  ...['mill/till', 'mill/ledger', 'bank/teller', 'yard/cart', 'field/crow'].map(title => pod(title)),
]

const filesOf = (objects: readonly string[]) => [{ uri: 'a.yaml', text: [...BASE, ...objects].join('\n---\n') }]

type Verdict = boolean | 'depends'

/** The verdicts are for these sources, which connect to port 8080 of mill/ledger. */
const SOURCES = ['mill/till', 'bank/teller', 'yard/cart']

const ROWS: [about: string, objects: string[], verdicts: [Verdict, Verdict, Verdict]][] = [
  [
    'sources, operations and a token',
    [
      allow(
        `from: [{source: {${TILL}}}, {source: {namespaces: [test]}}], ${to('methods: [GET]')}, when: [{key: "request.auth.claims[iss]", values: [a]}]`,
      ),
    ],
    ['depends', false, false],
  ],
  [
    'DENY of a method from one namespace',
    [deny(`${from('namespaces: [bank]')}, ${to('methods: [POST]')}`)],
    [true, 'depends', true],
  ],
  ['DENY of a method on the port', [deny(to('methods: [POST], ports: ["8080"]'))], ['depends', 'depends', 'depends']],
  ['DENY of a method on another port', [deny(to('methods: [POST], ports: ["9090"]'))], [true, true, true]],
  ['AUDIT', [authorization('action: AUDIT, rules: [{}]')], [true, true, true]],
  ['an empty spec', [NOTHING], [false, false, false]],
  ['an empty rule', [allow('')], [true, true, true]],
  ['an empty rule in a second policy', [NOTHING, allow('')], [true, true, true]],
  ['a selector without rules', [authorization(LEDGER)], [false, false, false]],
  ['a selector for other pods', [authorization('selector: {matchLabels: {app: till}}')], [true, true, true]],
  ['a selector in the root namespace', [authorization(LEDGER, ROOT)], [false, false, false]],
  ['a policy of another namespace', [authorization('', { within: 'bank' })], [true, true, true]],
  [
    'a dry run',
    [authorization('action: DENY, rules: [{}]', { annotations: 'istio.io/dry-run: "true"' })],
    [true, true, true],
  ],
  [
    'CUSTOM',
    [authorization(`action: CUSTOM, provider: {name: a}, rules: [{${from('namespaces: [bank]')}}]`)],
    [true, 'depends', true],
  ],
  [
    'CUSTOM cannot allow',
    [NOTHING, authorization('action: CUSTOM, provider: {name: a}, rules: [{}]')],
    [false, false, false],
  ],
  ['STRICT in a namespace', [STRICT], [true, true, false]],
  ['STRICT in the mesh', [authentication('mtls: {mode: STRICT}', ROOT)], [true, true, false]],
  [
    'PERMISSIVE for one workload',
    [STRICT, authentication(`${LEDGER}, mtls: {mode: PERMISSIVE}`, { name: 'w' })],
    [true, true, true],
  ],
  [
    'DISABLE for the port',
    [authentication(`${LEDGER}, mtls: {mode: STRICT}, portLevelMtls: {8080: {mode: DISABLE}}`)],
    [true, true, true],
  ],
  [
    'UNSET inherits',
    [STRICT, authentication(`${LEDGER}, mtls: {mode: UNSET}, portLevelMtls: {80: {mode: DISABLE}}`, { name: 'w' })],
    [true, true, false],
  ],
  [
    'a workload policy in the root namespace is ignored',
    [authentication(`${LEDGER}, mtls: {mode: STRICT}`, ROOT)],
    [true, true, true],
  ],
  [
    'two policies of one level',
    [STRICT, authentication('mtls: {mode: PERMISSIVE}', { name: 'b' })],
    [true, true, 'depends'],
  ],
  ['DISABLE leaves no identity', [authentication('mtls: {mode: DISABLE}'), allow(from(TILL))], [false, false, false]],
  ['DENY wins', [allow(''), deny(from(TILL))], [false, true, true]],
  ['a prefix', [allow(from('principals: ["cluster.local/ns/bank/*"]'))], [false, true, false]],
  ['a suffix', [allow(from('principals: ["*/sa/till"]'))], [true, false, false]],
  [
    'a star in the middle is literal',
    [allow(from('principals: ["cluster.local/ns/*/sa/till"]'))],
    [false, false, false],
  ],
  ['any principal', [allow(from('principals: ["*"]'))], [true, true, false]],
  [
    'a principal with its scheme',
    [allow(from('principals: ["spiffe://cluster.local/ns/mill/sa/till"]'))],
    [false, false, false],
  ],
  ['another trust domain', [allow(from('principals: [example.org/ns/mill/sa/till]'))], ['depends', false, false]],
  [
    'notNamespaces matches a source without identity',
    [allow(from('notNamespaces: [mill, yard]'))],
    [false, true, true],
  ],
  ['serviceAccounts', [allow(from('serviceAccounts: [till, yard/cart]'))], [true, false, false]],
  ['two fields of one source', [allow(from(`${TILL}, namespaces: [bank]`))], [false, false, false]],
  [
    'a second rule with only a port',
    [authorization(`rules: [{${from(TILL)}}, {${to('ports: ["8080"]')}}]`)],
    [true, true, true],
  ],
  ['notPorts', [allow(to('notPorts: ["8080"]'))], [false, false, false]],
  [
    'when',
    [allow('when: [{key: source.namespace, values: [bank]}, {key: destination.port, notValues: ["22"]}]')],
    [false, true, false],
  ],
  ['a block for machines', [allow(from('ipBlocks: [203.0.113.4]'))], [false, false, false]],
  ['a block that may have pods', [allow(from('ipBlocks: [10.0.0.0/8]'))], ['depends', 'depends', 'depends']],
  ['an unknown field', [allow(from('principal: [a]'))], ['depends', 'depends', 'depends']],
  ['a number as a port', [allow(to('ports: [8080]'))], ['depends', 'depends', 'depends']],
  ["Linkerd's kind", [NOTHING.replace('security.istio.io/v1', 'policy.linkerd.io/v1alpha1')], [true, true, true]],
  [
    'a destination that opts out',
    [NOTHING, pod('mill/ledger', { labels: 'sidecar.istio.io/inject: "false"' })],
    [true, true, true],
  ],
  [
    'an opt-out as an annotation',
    [NOTHING, pod('mill/ledger', { annotations: 'sidecar.istio.io/inject: "false"' })],
    ['depends', 'depends', 'depends'],
  ],
  [
    'a disabled namespace wins over the pod',
    [STRICT, pod('yard/cart', { labels: 'sidecar.istio.io/inject: "true"' })],
    [true, true, false],
  ],
  [
    'an excluded port',
    [NOTHING, pod('mill/ledger', { annotations: 'traffic.sidecar.istio.io/excludeInboundPorts: "22,8080"' })],
    [true, true, true],
  ],
  ['one unknown namespace has both ends', [namespace('mill'), allow(from(TILL))], [true, 'depends', 'depends']],
  ['a revision', [namespace('mill', 'istio.io/rev: canary'), NOTHING], [false, false, false]],
  ['a managed root namespace', [authorization('', { within: 'aks-istio-system' })], ['depends', 'depends', 'depends']],
  [
    'ambient: a principal',
    [namespace('mill', AMBIENT), allow(`${from(TILL)}, ${to('ports: ["8080"]')}`)],
    [true, false, false],
  ],
  ['ambient: ALLOW with HTTP', [namespace('mill', AMBIENT), allow(to('paths: [/]'))], [false, false, false]],
  [
    'ambient: DENY with HTTP',
    [namespace('mill', AMBIENT), deny(`${from(TILL)}, ${to('paths: [/]')}`)],
    [false, true, true],
  ],
  [
    'a waypoint has its own identity',
    [namespace('mill', `${AMBIENT}, istio.io/use-waypoint: w`), allow(from(TILL))],
    ['depends', 'depends', false],
  ],
  [
    'a waypoint cannot allow',
    [namespace('mill', `${AMBIENT}, istio.io/use-waypoint: w`), NOTHING],
    [false, false, false],
  ],
  [
    'a policy for a Service',
    [namespace('mill', AMBIENT), SERVICE, authorization('targetRefs: [{kind: Service, name: books}]')],
    ['depends', 'depends', true],
  ],
  [
    'a policy for an ingress gateway',
    [authorization('targetRefs: [{kind: Gateway, name: public}]')],
    [true, true, true],
  ],
]

function ask(objects: readonly string[], request: string) {
  const [answer] = explain(filesOf(objects), request)
  assert.equal(answer?.kind, 'network-policy')
  return answer
}

test.each(ROWS)('%s', (_, objects, verdicts) => {
  assert.deepEqual(
    SOURCES.map(source => ask(objects, `${source} -> mill/ledger 8080`).outcome.allowed),
    verdicts,
  )
})

test.each(ROWS)('reach agrees: %s', (_, objects, verdicts) => {
  const { ends, matrix, verdicts: table } = reach(filesOf(objects))
  const indexOf = (title: string) => ends.findIndex(end => end.title === title)
  const listed = SOURCES.map((source): Verdict => {
    const {
      allowed,
      ports,
      certain = [],
      possible = [],
    } = table[matrix[indexOf(source)]?.[indexOf('mill/ledger')] ?? -1] ?? assert.fail()
    const hasPort = (ranges: typeof certain) =>
      ranges.some(({ protocol, first, last }) => protocol === 'TCP' && first <= 8080 && 8080 <= last)
    if (allowed !== 'depends') return hasPort(ports)
    return hasPort(certain) || (hasPort(possible) && 'depends')
  })
  assert.deepEqual(listed, verdicts)
})

const SKIPS = 'traffic.sidecar.istio.io/excludeOutboundPorts'
const ONLY_8080 = allow(to('ports: ["8080"]'))
const CLOSED = `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: closed, namespace: mill}, spec: {podSelector: {}}}`

const REQUESTS: [request: string, objects: string[], verdict: RegExp][] = [
  ['mill/till -> books.mill.svc 80', [SERVICE, ONLY_8080], /^Allowed: Rule 1 of AuthorizationPolicy mill\/p/],
  ['mill/till -> books.mill.svc 80', [namespace('mill', AMBIENT), SERVICE, ONLY_8080], /^Allowed: Rule 1/],
  ['mill/till -> mill/ledger 9090', [ONLY_8080], /^Denied: .* allows port 8080, not 9090/],
  ['mill/till -> mill/ledger', [ONLY_8080], /^Allowed on TCP 8080\b/],
  ['mill/till -> mill/ledger', [NOTHING], /^Denied: .* allows nothing/],
  ['mill/till -> mill/ledger UDP 53', [NOTHING], /^Allowed/],
  ['mill/till -> mill/ledger 15020', [NOTHING], /^Allowed: Port 15020 bypasses/],
  ['mill/ledger -> mill/ledger 80', [NOTHING], /^Allowed/],
  ['mill/till -> mill/ledger 8080', [CLOSED, allow('')], /^Denied: mill\/closed denies all ingress/],
  [
    'field/crow -> mill/ledger 8080',
    [STRICT],
    /^Depends: It is denied if namespace field is outside the mesh.* requires mTLS/,
  ],
  ['internet -> mill/edge-istio 443', [STRICT], /^Depends: It is denied if mill\/edge-istio is not a gateway/],
  ['internet -> mill/ghost 443', [STRICT], /^Denied/],
  ['mill/till -> books.mill.svc 80', [STRICT, SERVICE, pod('mill/till', { annotations: `${SKIPS}: "80"` })], /^Denied/],
  [
    'mill/till -> books.mill.svc 80',
    [STRICT, SERVICE, pod('mill/till', { annotations: `${SKIPS}: "8080"` })],
    /^Allowed/,
  ],
  [
    'mill/till -> mill/ledger 80',
    [authorization('selector: {matchLabels: {service.istio.io/canonical-name: ledger}}')],
    /^Depends/,
  ],
  [
    'mill/till -> mill/ledger 80',
    [
      namespace('mill', `${AMBIENT}, istio.io/use-waypoint: w, istio.io/use-waypoint-namespace: bank`),
      authorization('targetRefs: [{kind: Gateway, name: w}]', { within: 'bank' }),
    ],
    /^Depends: It is up to AuthorizationPolicy bank\/p/,
  ],
  [
    'mill/ghost -> mill/ledger 8080',
    [allow(from(TILL))],
    /^Depends: It is allowed if mill\/ghost has the service account till/,
  ],
  ['mill/ghost -> mill/ledger 8080', [allow(from('namespaces: [mill]'))], /^Allowed/],
  ['bank/ghost -> mill/ledger 8080', [allow(from(TILL))], /^Denied/],
  ['internet -> mill/ledger 8080', [STRICT], /^Denied: .* requires mTLS/],
  ['203.0.113.4 -> mill/ledger 8080', [allow(from('ipBlocks: [203.0.113.4]'))], /^Allowed/],
  ['203.0.113.5 -> mill/ledger 8080', [allow(from('ipBlocks: [203.0.113.4]'))], /^Denied/],
  ['kubelet -> mill/ledger 8080', [STRICT], /^Depends: It is denied if it is not a health probe/],
]

test.each(REQUESTS)('%s (%#)', (request, objects, verdict) => {
  assert.match(ask(objects, request).verdict, verdict)
})

test('reach lists the sources that only a rule names', () => {
  const { ends } = reach(
    filesOf([allow('from: [{source: {namespaces: [bank]}}, {source: {serviceAccounts: [ops/probe]}}]')]),
  )
  const others = ends.filter(({ type }) => type === 'others').map(({ title }) => title)
  assert.deepEqual(
    others.filter(title => /bank|ops/.test(title)),
    ['other pods in bank', 'pods with the service account ops/probe'],
  )
})
