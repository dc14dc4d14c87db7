/** What an edit for a connection writes, and into which policy. */
import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { parseAllDocuments, stringify } from 'yaml'
import { openWorkspace } from '../../../server/src/index.ts'
import { cilium, denyAll, manifest, workload } from '../../support/allow-manifests.ts'

const open = (text: string) => openWorkspace([{ uri: 'a.yaml', text }])

/** The first edit: its title, and the last object of the file after it. */
function firstEdit(text: string, request: string) {
  const { edits, remaining } = open(text).allow(request)
  const [edit] = edits
  assert.ok(edit, remaining[0]?.reason)
  const editedText = edit.files[0]?.text ?? ''
  const verdicts = open(editedText)
    .explain(request)
    .map(({ outcome }) => 'allowed' in outcome && outcome.allowed)
  return { title: edit.title, verdicts, policy: parseAllDocuments(editedText).at(-1)?.toJS() }
}

function refusal(text: string, request: string): string {
  const { edits, remaining } = open(text).allow(request)
  assert.deepEqual(edits, [])
  return remaining[0]?.reason ?? ''
}

const PODS =
  workload('shop/web') + workload('shop/db') + workload('ops/job') + workload('ops/agent', 'hostNetwork: true')
const WEB_ISOLATED = PODS + cilium('web', 'egress', 'toCIDR: [0.0.0.0/1]')
const NAMESPACE = 'k8s:io.kubernetes.pod.namespace'
const TO_DNS = { toEndpoints: [{ matchLabels: { [NAMESPACE]: 'kube-system', 'k8s-app': 'kube-dns' } }] }
const DNS_PORTS = ['UDP', 'TCP'].map(protocol => ({ port: '53', protocol }))

const onPorts = (...ports: number[]) => ({
  toPorts: [{ ports: ports.map(port => ({ port: `${port}`, protocol: 'TCP' })) }],
})
const lookupRule = (lookup: object) => ({ ...TO_DNS, toPorts: [{ ports: DNS_PORTS, rules: { dns: [lookup] } }] })
const DNS_RULE = { ...TO_DNS, toPorts: [{ ports: DNS_PORTS }] }
const TO_NAME = { toFQDNs: [{ matchName: 'api.example.com' }], ...onPorts(443) }
const webWithEgress = (...rules: object[]) => PODS + cilium('web', 'egress', ...rules.map(rule => JSON.stringify(rule)))
const ciliumPolicy = (kind: string, place: string, body: object) =>
  manifest('cilium.io/v2', kind, place, stringify(body))

describe('A pod that a Cilium policy isolates', () => {
  it.each([
    ['shop/db 8080', [{ toEndpoints: [{ matchLabels: { app: 'db' } }], ...onPorts(8080) }, DNS_RULE]],
    [
      'ops/job 8080',
      [{ toEndpoints: [{ matchLabels: { [NAMESPACE]: 'ops', app: 'job' } }], ...onPorts(8080) }, DNS_RULE],
    ],
    ['ops/unseen 8080', [{ toEndpoints: [{ matchLabels: { [NAMESPACE]: 'ops' } }], ...onPorts(8080) }, DNS_RULE]],
    ['192.0.2.1 443', [{ toCIDR: ['192.0.2.1/32'], ...onPorts(443) }]],
    ['ops/agent 8080', [{ toEntities: ['host', 'remote-node'], ...onPorts(8080) }]],
    ['kube-apiserver 8443', [{ toEntities: ['kube-apiserver'], ...onPorts(8443) }]],
    ['kube-system/kube-dns UDP 53', [DNS_RULE]],
    ['kube-system/coredns UDP 53', [DNS_RULE]],
    ['api.example.com 443', [lookupRule({ matchPattern: '*' }), TO_NAME]],
  ])('gets a rule for %s in that policy', (destination, rules) => {
    const { title, policy, verdicts } = firstEdit(WEB_ISOLATED, `shop/web -> ${destination}`)
    assert.match(title, /in CiliumNetworkPolicy shop\/web/)
    assert.doesNotMatch(title, /also allows.*(kube-apiserver|example)/)
    assert.deepEqual(policy.spec.egress.slice(1), rules)
    assert.deepEqual(verdicts, [true])
  })

  it('gets a port in the rule for the same peer', () => {
    const toDb = { toEndpoints: [{ matchLabels: { app: 'db' } }] }
    const { policy } = firstEdit(webWithEgress({ ...toDb, ...onPorts(80) }), 'shop/web -> shop/db 8080')
    assert.deepEqual(policy.spec.egress, [{ ...toDb, ...onPorts(80, 8080) }])
  })

  it('gets a peer in a list of the same kind', () => {
    const toRange = { toCIDR: ['198.51.100.0/24'], ...onPorts(443) }
    const toNodes = { toEntities: ['host'], ...onPorts(443) }
    const { policy } = firstEdit(webWithEgress(toNodes, toRange), 'shop/web -> 192.0.2.1 443')
    assert.deepEqual(policy.spec.egress, [toNodes, { ...toRange, toCIDR: ['198.51.100.0/24', '192.0.2.1/32'] }])
  })

  it('gets no port in a rule with a proxy', () => {
    const toPorts = [{ ports: [{ port: '80', protocol: 'TCP' }], rules: { http: [{ method: 'GET' }] } }]
    const filtered = { toEndpoints: [{ matchLabels: { app: 'db' } }], toPorts }
    const { policy } = firstEdit(webWithEgress(filtered), 'shop/web -> shop/db 8080')
    assert.deepEqual(policy.spec.egress[0], filtered)
  })

  it('gets only the dns rule if it has a rule for the name', () => {
    const { policy } = firstEdit(webWithEgress(TO_NAME), 'shop/web -> api.example.com 443')
    assert.deepEqual(policy.spec.egress, [TO_NAME, lookupRule({ matchPattern: '*' })])
  })

  it('can look up only one more name if its lookups are limited', () => {
    const limited = lookupRule({ matchName: 'example.org' })
    const { policy } = firstEdit(webWithEgress(limited), 'shop/web -> api.example.com 443')
    assert.deepEqual(policy.spec.egress, [limited, lookupRule({ matchName: 'api.example.com' }), TO_NAME])
  })

  it('gets the rule in its own item of specs', () => {
    const specFor = (app: string) => ({ endpointSelector: { matchLabels: { app } }, ingress: [onPorts(80)] })
    const text = PODS + ciliumPolicy('CiliumNetworkPolicy', 'shop/both', { specs: [specFor('web'), specFor('db')] })
    const { specs } = firstEdit(text, 'shop/web -> shop/db 8080').policy
    assert.deepEqual(specs[0], specFor('web'))
    assert.deepEqual(specs[1].ingress[1], { fromEndpoints: [{ matchLabels: { app: 'web' } }], ...onPorts(8080) })
  })

  const DENY_EGRESS = { spec: { endpointSelector: {}, egress: [{}] } }

  it.each([
    ['CiliumNetworkPolicy', 'shop/deny'],
    ['CiliumClusterwideNetworkPolicy', 'deny'],
  ])('gets a new CiliumNetworkPolicy if the %s also selects other workloads', (kind, place) => {
    const { title, verdicts } = firstEdit(PODS + ciliumPolicy(kind, place, DENY_EGRESS), 'shop/web -> shop/db 8080')
    assert.match(title, /^Allow TCP 8080 from shop\/web to shop\/db in a new CiliumNetworkPolicy\. Also allow DNS/)
    assert.deepEqual(verdicts, [true])
  })

  it('gets the new policy next to its HelmRelease, not next to a cluster-wide policy', () => {
    const release = 'spec: { chart: { spec: { chart: web, sourceRef: { kind: HelmRepository, name: charts } } } }'
    const { edits } = openWorkspace([
      { uri: 'admin.yaml', text: ciliumPolicy('CiliumClusterwideNetworkPolicy', 'deny', DENY_EGRESS) },
      { uri: 'web.yaml', text: manifest('helm.toolkit.fluxcd.io/v2', 'HelmRelease', 'shop/web', release) },
    ]).allow('shop/(app=web) -> 192.0.2.1 443')
    assert.equal(edits[0]?.files[0]?.uri, 'web.yaml')
  })

  it('gets the rule in its own policy for the other direction', () => {
    const shared = ciliumPolicy('CiliumNetworkPolicy', 'shop/deny', DENY_EGRESS)
    const text = PODS + shared + cilium('web', 'ingress', 'fromEntities: [world]')
    const { policy } = firstEdit(text, 'shop/web -> shop/db 8080')
    assert.deepEqual(policy.spec.egress, [
      { toEndpoints: [{ matchLabels: { app: 'db' } }], ...onPorts(8080) },
      DNS_RULE,
    ])
  })
})

describe('what no policy blocks', () => {
  it.each(['shop/web -> localhost 5432', 'shop/web -> 127.0.0.1 5432', 'kubelet -> shop/web 8080'])(
    'needs no edit: %s',
    request => {
      const text = PODS + denyAll('shop/egress', 'Egress') + denyAll('shop/ingress', 'Ingress')
      assert.deepEqual(open(text).allow(request).edits, [])
    },
  )
})

describe('kube-apiserver', () => {
  const NATIVE = PODS + denyAll('shop/deny', 'Egress')

  it('is opened on both ports, or on the one that the request names', () => {
    const titlesFor = (port: number) =>
      open(NATIVE)
        .allow(`shop/web -> kube-apiserver ${port}`)
        .edits.map(({ title }) => title.split(' from ')[0])
    assert.deepEqual(titlesFor(443), ['Allow TCP 443 and TCP 6443'])
    assert.deepEqual(titlesFor(6443), ['Allow TCP 6443'])
  })

  it.each(['kube-apiserver', 'kubernetes.default.svc 443', '10.96.0.1 443'])('needs both ports as %s', destination => {
    const { policy } = firstEdit(WEB_ISOLATED, `shop/web -> ${destination}`)
    assert.deepEqual(policy.spec.egress[1], { toEntities: ['kube-apiserver'], ...onPorts(443, 6443) })
  })

  it('needs a Cilium rule in a cluster with Cilium, also if a NetworkPolicy isolates the pod', () => {
    const text = NATIVE + cilium('db', 'ingress', 'fromEntities: [world]')
    const { title, verdicts } = firstEdit(text, 'shop/web -> kube-apiserver 6443')
    assert.match(title, /in a new CiliumNetworkPolicy/)
    assert.deepEqual(verdicts, [true])
  })
})

describe('Pods whose labels no file shows', () => {
  const ISOLATED = PODS + denyAll('shop/deny')

  it('are allowed by their namespace', () => {
    const { title, policy, verdicts } = firstEdit(ISOLATED, 'watch/scraper -> shop/db 8080')
    assert.match(title, /from all pods of namespace watch to shop\/db .*\(no file shows the labels of watch\/scraper\)/)
    assert.deepEqual(policy.spec.ingress[0].from, [
      { namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'watch' } } },
    ])
    assert.deepEqual(verdicts, [true])
  })

  it('get no edit without a namespace, or with a typo', () => {
    assert.match(refusal(ISOLATED, 'scraper -> shop/db 8080'), /do not name the namespace/)
    assert.match(refusal(ISOLATED, 'shop/wbe -> shop/db 8080'), /Did you mean shop\/web/)
  })

  it('get a request with labels if a policy has to select them', () => {
    const text = PODS + cilium('courier', 'ingress', 'fromEntities: [world]')
    const suggestion = 'shop/web -> shop/(app=courier) TCP 9090'
    assert.ok(refusal(text, 'shop/web -> shop/courier 9090').endsWith(`as in "${suggestion}"`))
    assert.match(firstEdit(text, suggestion).title, /in CiliumNetworkPolicy shop\/courier$/)
  })

  it('get the request for the pods that are denied, and the one with their name first', () => {
    const text = ['cart', 'till'].map(app => cilium(app, 'egress', 'toEntities: [host]')).join('')
    const allowing = cilium('bank', 'egress', 'toEntities: [world]')
    const adviceFor = (name: string) => refusal(allowing + text, `shop/${name} -> 192.0.2.1 443`)
    assert.match(adviceFor('job'), /"shop\/\(app=cart\) -> 192.0.2.1 TCP 443". .* denied for shop\/\(app=till\)$/)
    assert.match(adviceFor('till'), /"shop\/\(app=till\) -> /)
  })

  it.each(['shop/courier -> 192.0.2.1 443', 'ops/job -> shop/courier 9090', 'shop/courier -> shop/ledger 9090'])(
    'need no labels for %s if the whole namespace is isolated',
    request => {
      const { title, verdicts } = firstEdit(PODS + denyAll('shop/deny', 'Ingress, Egress'), request)
      assert.match(title, /all pods of namespace shop .*no file shows the labels of shop\/courier/)
      assert.deepEqual(verdicts, [true])
    },
  )
})
