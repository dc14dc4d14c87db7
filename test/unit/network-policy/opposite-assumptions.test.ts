import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { INPUT_LIMITS } from '../../../server/src/base/limits.ts'
import { explanationFormats } from '../../../server/src/cli/formats/explanation.ts'
import { explain } from '../../../server/src/index.ts'
import { notesOf } from '../../support/sentences.ts'

const pod = (namespace: string, name: string) =>
  `apiVersion: v1\nkind: Pod\nmetadata: { name: ${name}, namespace: ${namespace}, labels: { app: ${name} } }\nspec: { containers: [{ name: main }] }`

const policy = (namespace: string, spec: string) =>
  `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: { name: p, namespace: ${namespace} }\nspec: { podSelector: {}, ${spec} }`

const ciliumPolicy = (spec: string) =>
  `apiVersion: cilium.io/v2\nkind: CiliumNetworkPolicy\nmetadata: { name: c, namespace: db }\nspec: { endpointSelector: {}, ${spec} }`

const REQUEST = 'shop/web -> db/postgres 5432'

function ask(objects: readonly string[], request = REQUEST) {
  const text = [pod('shop', 'web'), pod('db', 'postgres'), ...objects].join('\n---\n')
  const [answer] = explain([{ uri: 'a.yaml', text }], request)
  assert(answer)
  return answer
}

const listOpposites = (objects: readonly string[], request?: string) =>
  notesOf(ask(objects, request)).filter(note => note.startsWith('With '))

describe('a plugin that matches pods against ipBlocks', () => {
  const LINE = 'With a plugin that matches pods against ipBlocks: allowed'
  const egressTo = (block: string, ports = '[]') =>
    policy('shop', `policyTypes: [Egress], egress: [{ to: [{ ipBlock: { ${block} } }], ports: ${ports} }]`)
  const TO_EVERY_ADDRESS = egressTo('cidr: 0.0.0.0/0')

  it('has one line instead of the assumption, and the verdict stays', () => {
    const answer = ask([TO_EVERY_ADDRESS])
    assert.deepEqual([answer.word, notesOf(answer)], ['Denied', [LINE]])
  })

  it('has a line of its own on the command line', () => {
    const explanations = [ask([TO_EVERY_ADDRESS])]
    const request = { from: { type: 'pod', podName: 'web' }, to: { type: 'pod', podName: 'postgres' } } as const
    assert(explanationFormats.text({ request, explanations }, { color: false }).split('\n').includes(`${LINE}.`))
  })

  it('allows it if both sides have every address', () => {
    const fromEveryAddress = policy('db', 'ingress: [{ from: [{ ipBlock: { cidr: 0.0.0.0/0 } }] }]')
    assert.deepEqual(listOpposites([TO_EVERY_ADDRESS, fromEveryAddress]), [LINE])
  })

  it('allows it if only the metadata service is excluded', () => {
    assert.deepEqual(listOpposites([egressTo('cidr: 0.0.0.0/0, except: [169.254.169.254/32]')]), [LINE])
  })

  it('names the ports if the request has none', () => {
    const objects = [egressTo('cidr: 0.0.0.0/0', '[{ port: 443 }]')]
    assert.deepEqual(listOpposites(objects, 'shop/web -> db/postgres'), [`${LINE} on TCP 443`])
  })

  it.each([
    ['private ranges are excluded', [egressTo('cidr: 0.0.0.0/0, except: [10.0.0.0/8]')]],
    ['the range may lack the pod', [egressTo('cidr: 10.0.0.0/8')]],
    ['the rule is for another port', [egressTo('cidr: 0.0.0.0/0', '[{ port: 443 }]')]],
    ['the other side denies it', [TO_EVERY_ADDRESS, policy('db', 'ingress: []')]],
    ['the plugin is Cilium', [TO_EVERY_ADDRESS, ciliumPolicy('ingress: [{ fromEntities: [all] }]')]],
  ])('has no line if %s', (_, objects) => {
    assert.equal(ask(objects).word, 'Denied')
    assert.deepEqual(listOpposites(objects), [])
  })
})

describe('a label on a namespace that no file has', () => {
  const line = (labels: string, verdict = 'allowed') =>
    `With the ${labels} on namespace shop: ${verdict} (shop is not in these files)`
  const ingressFrom = (selector: string, rest = '') =>
    policy('db', `ingress: [{ from: [{ namespaceSelector: { ${selector} }, ${rest} }] }]`)
  const FROM_TEAM = ingressFrom('matchLabels: { team: front }')
  const CILIUM_TEAM = '[{ fromEndpoints: [{ matchLabels: { io.cilium.k8s.namespace.labels.team: front } }] }]'

  it('has one line, and the verdict stays', () => {
    const answer = ask([ingressFrom('matchLabels: { team: front }', 'podSelector: { matchLabels: { app: web } }')])
    assert.deepEqual([answer.word, notesOf(answer)], ['Denied', [line('label team=front')]])
  })

  it('is only assumed to be missing', () => {
    const answerText = JSON.stringify(ask([FROM_TEAM]))
    assert.match(answerText, /the namespace is assumed to have no label/)
    assert.doesNotMatch(answerText, /has no label/)
  })

  it('comes with the other labels that the selector wants', () => {
    const selector = 'matchExpressions: [{ key: team, operator: In, values: [a, b] }, { key: tier, operator: Exists }]'
    assert.deepEqual(listOpposites([ingressFrom(selector)]), [line('labels team=a and tier')])
  })

  it('counts for Cilium', () => {
    assert.deepEqual(listOpposites([ciliumPolicy(`ingress: ${CILIUM_TEAM}`)]), [line('label team=front')])
  })

  it('is one of a limited number that are tried', () => {
    const peers = Array.from(
      { length: INPUT_LIMITS.alternatives + 2 },
      (_, i) => `{ namespaceSelector: { matchLabels: { team: t${i} } } }`,
    )
    const answer = ask([policy('db', `ingress: [{ from: [${peers}] }]`), policy('shop', 'policyTypes: [Egress]')])
    assert(notesOf(answer).includes('Not tried: 2 more of the labels that a namespace may have'))
  })

  it('can deny', () => {
    const objects = [ciliumPolicy(`ingress: [{ fromEntities: [all] }], ingressDeny: ${CILIUM_TEAM}`)]
    assert.deepEqual(listOpposites(objects), [line('label team=front', 'denied')])
  })

  it.each([
    ['the Namespace is in the files', [FROM_TEAM, 'apiVersion: v1\nkind: Namespace\nmetadata: { name: shop }']],
    ['it is the name', [ingressFrom('matchLabels: { kubernetes.io/metadata.name: ops, team: front }')]],
    [
      'the pod does not match',
      [ingressFrom('matchLabels: { team: front }', 'podSelector: { matchLabels: { app: api } }')],
    ],
    ['the other side denies it', [FROM_TEAM, policy('shop', 'policyTypes: [Egress]')]],
  ])('has no line if %s', (_, objects) => {
    assert.equal(ask(objects).word, 'Denied')
    assert.deepEqual(listOpposites(objects), [])
  })
})
