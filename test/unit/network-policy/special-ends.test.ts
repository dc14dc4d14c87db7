import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { answerTo, assertAnswers, networkPolicy, withPods } from './policy-texts.ts'

const DENY_ALL = networkPolicy('podSelector: {}, policyTypes: [Ingress, Egress]')
const withEgress = (rules: string, ...objects: string[]) =>
  withPods(networkPolicy(`podSelector: {}, policyTypes: [Egress], egress: [${rules}]`), ...objects)

describe('loopback', () => {
  it.each(['127.0.0.1 5432', '127.8.0.1 5432', '[::1]:5432', 'localhost:5432', 'http://localhost:8080/health'])(
    'is never blocked: %s',
    destination => {
      const { verdict } = answerTo(withPods(DENY_ALL), `shop/web -> ${destination}`)
      assert.match(verdict, /^Allowed: .* is a loopback address.* something else is wrong/)
    },
  )

  it('ends with its range', () => assertAnswers(withPods(DENY_ALL), { 'shop/web -> 128.0.0.1 80': false }))
})

describe('the kubelet', () => {
  const CILIUM = `{apiVersion: cilium.io/v2, kind: CiliumNetworkPolicy, metadata: {name: a, namespace: shop},
    spec: {endpointSelector: {}, ingress: [{}], egress: [{}]}}`

  it.each([DENY_ALL, CILIUM])('reaches an isolated pod, but a pod does not reach every kubelet', policy => {
    assertAnswers(withPods(policy), { 'kubelet -> shop/db 8080': true, 'shop/db -> kubelet 10250': false })
    assert.match(answerTo(withPods(policy), 'kubelet -> shop/db 8080').reason, /runs on the node of shop\/db/)
  })
})

describe('kube-apiserver', () => {
  const NAMES = ['kube-apiserver', 'default/kubernetes', 'kubernetes.default.svc', '10.96.0.1']
  const SERVICE = `{apiVersion: v1, kind: Service, metadata: {name: kubernetes, namespace: default},
    spec: {clusterIP: 10.96.0.1, ports: [{port: 443, targetPort: 6443}]}}`

  it.each<[string, string, boolean | string]>([
    ['both ports', withEgress('{ports: [{port: 443}]}, {ports: [{port: 6443}]}'), true],
    ['only 443', withEgress('{ports: [{port: 443}]}'), 'the port of kube-apiserver'],
    ['only 6443', withEgress('{ports: [{port: 6443}]}'), 'the port of kube-apiserver'],
    ['another port', withEgress('{ports: [{port: 53}]}'), false],
    ['its cluster IP', withEgress('{to: [{ipBlock: {cidr: 10.96.0.1/32}}]}'), false],
    ['a range', withEgress('{to: [{ipBlock: {cidr: 192.0.2.0/24}}]}'), 'the address of'],
    ['the targetPort of its Service', withEgress('{ports: [{port: 6443}]}', SERVICE), true],
    ['the port of its Service', withEgress('{ports: [{port: 443}]}', SERVICE), false],
  ])('has one answer under all its names for a rule with %s', (_, text, expected) => {
    assertAnswers(text, Object.fromEntries(NAMES.map(name => [`shop/web -> ${name} 443`, expected])))
  })

  it('is asked on port 443 of its Service if the request names no port', () => {
    assertAnswers(withEgress('{ports: [{port: 53}]}'), { 'shop/web -> kube-apiserver': false })
    assert.match(
      answerTo(withEgress('{ports: [{port: 6443}]}'), 'shop/web -> kube-apiserver').verdict,
      /^Depends: It is allowed if kube-apiserver listens on port 6443/,
    )
  })
})

describe('an allowed connection', () => {
  const TO_ALL = '{ports: [{port: 5432}, {port: 6443}]}'

  it.each<[string, string, boolean]>([
    ['shop/db 5432', TO_ALL, true],
    ['example.com 5432', TO_ALL, true],
    ['shop/db 5432', `${TO_ALL}, {ports: [{port: 53, protocol: UDP}]}`, false],
    ['10.1.0.5 5432', TO_ALL, false],
    ['kube-apiserver 6443', TO_ALL, false],
  ])('to %s with the rules %s says that DNS is missing: %s', (destination, rules, expected) => {
    const { verdict } = answerTo(withEgress(rules), `shop/web -> ${destination}`)
    assert.match(verdict, /^Allowed/)
    assert.equal(verdict.includes('cannot resolve'), expected)
  })

  it('names the policy, also if the ends can be in any namespace', () => {
    const policy = networkPolicy('podSelector: {}, ingress: [{from: [{podSelector: {}}]}]')
    assert.equal(
      answerTo(policy, '(app=web) -> (app=db) 80').reason,
      'Ingress rule 1 of shop/plain allows it, from every pod in shop',
    )
  })
})
