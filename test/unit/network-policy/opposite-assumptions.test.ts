import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { explain, reach } from '../../../server/src/index.ts'
import { notesOf } from '../../support/sentences.ts'

const pod = (namespace: string, name: string) =>
  `apiVersion: v1\nkind: Pod\nmetadata: { name: ${name}, namespace: ${namespace}, labels: { app: ${name} } }\nspec: { containers: [{ name: main }] }`

const policy = (namespace: string, spec: string) =>
  `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: { name: p, namespace: ${namespace} }\nspec: { podSelector: {}, ${spec} }`

const ciliumPolicy = (spec: string) =>
  `apiVersion: cilium.io/v2\nkind: CiliumNetworkPolicy\nmetadata: { name: c, namespace: db }\nspec: { endpointSelector: {}, ${spec} }`

const REQUEST = 'shop/web -> db/postgres 5432'

const filesOf = (objects: readonly string[]) => [
  { uri: 'a.yaml', text: [pod('shop', 'web'), pod('db', 'postgres'), ...objects].join('\n---\n') },
]

function ask(objects: readonly string[], request = REQUEST) {
  const [answer] = explain(filesOf(objects), request)
  assert(answer)
  return answer
}

/** Asserts the verdict of `explain`, and that `reach` is uncertain exactly if `explain` is. */
function assertVerdict(objects: readonly string[], word: string) {
  assert.equal(ask(objects).word, word)
  const { ends, matrix, verdicts } = reach(filesOf(objects))
  const [from = -1, to = -1] = ['shop/web', 'db/postgres'].map(title => ends.findIndex(end => end.title === title))
  const isUncertain = verdicts[matrix[from]?.[to] ?? -1]?.allowed === 'depends'
  assert.equal(isUncertain, ask(objects, 'shop/web -> db/postgres').word === 'Depends')
}

const egressTo = (block: string, ports = '[]') =>
  policy('shop', `policyTypes: [Egress], egress: [{ to: [{ ipBlock: { ${block} } }], ports: ${ports} }]`)

describe('a plugin that matches pods against ipBlocks', () => {
  const LINE = 'It is allowed if the network plugin matches pods against ipBlocks'
  const TO_EVERY_ADDRESS = egressTo('cidr: 0.0.0.0/0')

  it.each([
    ['the block has every address', [TO_EVERY_ADDRESS]],
    [
      'both sides have every address',
      [TO_EVERY_ADDRESS, policy('db', 'ingress: [{ from: [{ ipBlock: { cidr: 0.0.0.0/0 } }] }]')],
    ],
    ['only the metadata service is excluded', [egressTo('cidr: 0.0.0.0/0, except: [169.254.169.254/32]')]],
  ])('makes the verdict uncertain if %s', (_, objects) => {
    assertVerdict(objects, 'Depends')
    assert(notesOf(ask(objects)).includes(LINE))
  })

  it('also needs the address if the block may lack the pod', () => {
    assert(notesOf(ask([egressTo('cidr: 10.0.0.0/8')])).includes(`${LINE}, and the pod's address is in 10.0.0.0/8`))
  })

  it('names the ports if the request has none', () => {
    const answer = ask([egressTo('cidr: 0.0.0.0/0', '[{ port: 443 }]')], 'shop/web -> db/postgres')
    assert(notesOf(answer).includes(LINE.replace('allowed', 'allowed on TCP 443')))
  })

  it.each([
    ['private ranges are excluded', [egressTo('cidr: 0.0.0.0/0, except: [10.0.0.0/8]')]],
    ['the block is public', [egressTo('cidr: 8.0.0.0/8')]],
    ['the block is too small for a pod network', [egressTo('cidr: 10.0.5.0/24')]],
    ['the block is the range of Services', [egressTo('cidr: 10.96.0.0/12')]],
    ['the rule is for another port', [egressTo('cidr: 0.0.0.0/0', '[{ port: 443 }]')]],
    ['the other side denies it', [TO_EVERY_ADDRESS, policy('db', 'ingress: []')]],
    ['the plugin is Cilium', [TO_EVERY_ADDRESS, ciliumPolicy('ingress: [{ fromEntities: [all] }]')]],
  ])('changes nothing if %s', (_, objects) => assertVerdict(objects, 'Denied'))
})

describe('a label on a namespace that no file has', () => {
  const ingressFrom = (selector: string, rest = '') =>
    policy('db', `ingress: [{ from: [{ namespaceSelector: { ${selector} }, ${rest} }] }]`)
  const FROM_TEAM = ingressFrom('matchLabels: { team: front }')
  const CILIUM_TEAM = '[{ fromEndpoints: [{ matchLabels: { io.cilium.k8s.namespace.labels.team: front } }] }]'

  it.each([
    ['allowed if namespace shop has team=front', FROM_TEAM],
    ['allowed if namespace shop has name=shop', ingressFrom('matchLabels: { name: shop }')],
    [
      'allowed if namespace shop has team=a, a label "tier"',
      ingressFrom('matchExpressions: [{ key: team, operator: In, values: [a, b] }, { key: tier, operator: Exists }]'),
    ],
    [
      'allowed if namespace shop has no team=a',
      ingressFrom('matchExpressions: [{ key: team, operator: NotIn, values: [a] }]'),
    ],
    ['allowed if namespace shop has team=front', ciliumPolicy(`ingress: ${CILIUM_TEAM}`)],
    [
      'denied if namespace shop has team=front',
      ciliumPolicy(`ingress: [{ fromEntities: [all] }], ingressDeny: ${CILIUM_TEAM}`),
    ],
  ])('makes the verdict uncertain: %s', (condition, object) => {
    assertVerdict([object], 'Depends')
    assert(ask([object]).sentences.some(({ text }) => text === `It is ${condition}`))
  })

  it('is only assumed to be missing', () => {
    const answerText = JSON.stringify(ask([FROM_TEAM]))
    assert.match(answerText, /the namespace is assumed to have no label/)
    assert.doesNotMatch(answerText, /has no label \\"/)
  })

  it.each([
    ['the Namespace is in the files', [FROM_TEAM, 'apiVersion: v1\nkind: Namespace\nmetadata: { name: shop }']],
    ['it is the name', [ingressFrom('matchLabels: { kubernetes.io/metadata.name: ops, team: front }')]],
    ['the label "name" has another name', [ingressFrom('matchLabels: { name: monitoring }')]],
    [
      'the pod does not match',
      [ingressFrom('matchLabels: { team: front }', 'podSelector: { matchLabels: { app: api } }')],
    ],
    ['the other side denies it', [FROM_TEAM, policy('shop', 'policyTypes: [Egress]')]],
  ])('changes nothing if %s', (_, objects) => assertVerdict(objects, 'Denied'))

  it('changes nothing for the namespace "other"', () => {
    assert.equal(ask([FROM_TEAM], 'other/(app=web) -> db/postgres 5432').word, 'Denied')
  })
})

describe('the address of a host with a private name', () => {
  it.each([
    ['Depends', 'cidr: 10.0.0.0/8'],
    ['Depends', 'cidr: 0.0.0.0/0, except: [10.0.0.0/8]'],
    ['Allowed', 'cidr: 0.0.0.0/0'],
    ['Allowed', 'cidr: 0.0.0.0/0, except: [169.254.169.254/32]'],
    ['Denied', 'cidr: 169.254.169.254/32'],
  ])('gives %s for %s', (word, block) => {
    assert.equal(ask([egressTo(block)], 'shop/web -> ledger.corp.internal 443').word, word)
  })
})

describe('an address that may be that of a Service', () => {
  it.each([
    ['Depends', 'cidr: 10.96.0.0/12'],
    ['Allowed', 'cidr: 10.100.4.0/24'],
  ])('gives %s for %s', (word, block) => {
    assert.equal(ask([egressTo(block)], 'shop/web -> 10.100.4.7 443').word, word)
  })
})
