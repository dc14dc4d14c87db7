import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { listSentences } from '../../../server/src/api/sentences.ts'
import { formatConnection } from '../../../server/src/request/line/connection.ts'
import { parseRequest } from '../../../server/src/request/parse-request.ts'
import { notesOf } from '../../support/sentences.ts'
import { answerTo, assertAnswers, networkPolicy, outcomeOf, pod, withPods } from './policy-texts.ts'

const withEgress = (rules: string, ...objects: string[]) =>
  withPods(networkPolicy(`podSelector: {}, policyTypes: [Egress], egress: [${rules}]`), ...objects)
const toBlock = (block: string) => withEgress(`{to: [{ipBlock: {${block}}}]}`)
const PUBLIC = 'cidr: 0.0.0.0/0, except: [10.0.0.0/8, 192.168.0.0/16]'

describe('well-known names', () => {
  it.each([
    ['world -> web 80', 'internet → web TCP 80'],
    ['web -> dns', 'web → kube-system/kube-dns UDP 53'],
    ['web -> kube-dns 53', 'web → kube-system/kube-dns UDP 53'],
    ['web -> dns TCP', 'web → kube-system/kube-dns TCP 53'],
    ['web -> dns 53/TCP', 'web → kube-system/kube-dns TCP 53'],
    ['web -> dns 9153', 'web → kube-system/kube-dns TCP 9153'],
    ['web -> shop/dns 53', 'web → shop/dns TCP 53'],
  ])('reads %s', (line, expected) => {
    const parsed = parseRequest(line)
    const [request] = 'requests' in parsed ? parsed.requests : []
    assert.equal(request && 'from' in request && formatConnection(request), expected)
  })

  it('prefers a workload of that name', () => {
    const text = withEgress('{to: [{podSelector: {}}]}', pod('shop/world'))
    assertAnswers(text, { 'shop/web -> world 80': true, 'shop/web -> internet 80': false })
  })
})

describe('public addresses', () => {
  it.each<[string, boolean, boolean | string, boolean]>([
    ['cidr: 0.0.0.0/0', true, true, false],
    [PUBLIC, true, true, true],
    ['cidr: 10.0.0.0/8', false, false, true],
    ['cidr: 203.0.113.0/24', false, 'the address of', false],
    ['cidr: 0.0.0.0/0, except: [203.0.113.0/24]', true, 'the address of', false],
  ])('are compared with %s', (block, internet, host, isAssumed) => {
    assertAnswers(toBlock(block), { 'shop/web -> internet 443': internet, 'shop/web -> example.com 443': host })
    assert.equal(outcomeOf(toBlock(block), 'shop/web -> example.com 443').assumes.includes('public-address'), isAssumed)
  })

  it.each<[string[], boolean]>([
    [['cidr: "::/0"'], true],
    [['cidr: 64.0.0.0/2', 'cidr: 128.0.0.0/2'], true],
    [['cidr: 0.0.0.0/0, except: [29.0.0.0/8]'], true],
    [['cidr: 0.0.0.0/2'], false],
  ])('are the internet if the allowed ranges are large enough: %j', (blocks, isAllowed) => {
    const text = withEgress(blocks.map(block => `{to: [{ipBlock: {${block}}}], ports: [{port: 443}]}`).join(', '))
    assertAnswers(text, { 'shop/web -> internet 443': isAllowed, 'shop/web -> internet 80': false })
    assert.equal(answerTo(text, 'shop/web -> internet').extent, isAllowed ? 'on TCP 443' : undefined)
  })

  it('never shows the sample address of the internet', () => {
    for (const block of [PUBLIC, 'cidr: 10.0.0.0/8'])
      assert.doesNotMatch(JSON.stringify(answerTo(toBlock(block), 'shop/web -> internet 443')), /29\.47\./)
  })
})

describe('the port or nodePort of a Service', () => {
  const service = `{apiVersion: v1, kind: Service, metadata: {name: front, namespace: shop},
    spec: {type: NodePort, selector: {app: db}, ports: [{port: 80, targetPort: sql, nodePort: 31080}]}}`

  it.each([5432, 31080])('means the port of the pod for a rule with %i', port => {
    const text = withPods(networkPolicy(`podSelector: {}, ingress: [{ports: [{port: ${port}}]}]`), service)
    const isAllowed = port === 5432
    assertAnswers(text, { 'internet -> shop/front 31080': isAllowed, 'internet -> shop/db 31080': isAllowed })
    assertAnswers(text, { 'internet -> shop/web 31080': !isAllowed, 'internet -> shop/db 80': isAllowed })
  })
})

it('Pods that are only known by their name label have a short title', () => {
  const text = networkPolicy('podSelector: {matchLabels: {app.kubernetes.io/name: cache}}')
  const { reason } = answerTo(text, 'internet -> shop/(app.kubernetes.io/name=cache) 80')
  assert.match(reason, /denies all ingress of shop\/cache$/)
})

describe('a name that no file has', () => {
  const policyIn = (namespace: string, spec: string) => networkPolicy(spec).replace('shop', namespace)
  const PEER = `{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: store}},
    podSelector: {matchLabels: {app: till}}}`
  const TEXT = [
    policyIn('attic', 'podSelector: {}'),
    policyIn('vault', `podSelector: {matchLabels: {role: ledger}}, ingress: [{from: [${PEER}]}]`),
  ].join('\n---\n')

  it('is the first reason, with the pods that have it as a label value', () => {
    const answer = answerTo(TEXT, 'till -> ledger 5432')
    const { reason, suggestion } = answer
    assert.equal(
      reason,
      'till and ledger are not in these files. Did you mean store/(app=till) and vault/(role=ledger)?',
    )
    assert.equal(notesOf(answer)[0], 'It is allowed if store/till has app=till and vault/ledger has role=ledger')
    assert(suggestion && 'from' in suggestion.request)
    assertAnswers(TEXT, { [formatConnection(suggestion.request)]: true })
  })

  it('can be in any namespace, whatever is suggested', () =>
    assertAnswers(TEXT, { 'internet -> ledger 80': 'the namespace', 'internet -> nobody 80': 'the namespace' }))
})

describe("Cilium's cluster name", () => {
  const DNS = `{apiVersion: cilium.io/v2, kind: CiliumClusterwideNetworkPolicy, metadata: {name: all}, spec: {
    endpointSelector: {matchLabels: {io.cilium.k8s.policy.cluster: default}}, egress: [{toEntities: [cluster]}]}}`

  it.each<[string, string, boolean, boolean]>([
    ['allows', withPods(DNS), true, true],
    ['isolates alone', withPods(DNS.replace('[cluster]', '[world]')), false, true],
    ['does not decide', withEgress('', DNS.replace('[cluster]', '[world]')), false, false],
  ])('is only stated where it matters: the policy %s', (_, text, allowed, isStated) => {
    const outcome = outcomeOf(text, 'shop/web -> shop/db 80')
    assert.deepEqual([outcome.allowed, outcome.assumes.includes('cilium-cluster-name')], [allowed, isStated])
  })
})

describe('the link of a denial', () => {
  it('leads to the named policy, not to an earlier policy of the Admin tier', () => {
    const admin = `{apiVersion: policy.networking.k8s.io/v1alpha1, kind: AdminNetworkPolicy, metadata: {name: guard},
      spec: {priority: 1, subject: {namespaces: {}}, egress: [{action: Deny, to: [{networks: [10.0.0.0/8]}]}]}}`
    const [reason] = listSentences(answerTo(withEgress('', admin), 'shop/web -> internet 25'))
    assert.match(reason.text, /^shop\/plain denies/)
    assert.equal(reason.step?.label, 'shop/plain')
  })
})
