import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { check } from '../../../server/src/index.ts'
import { assertAnswers, withPods } from './policy-texts.ts'

const clusterPolicy = (version: string, rule: string, priority = 1) =>
  `{apiVersion: policy.networking.k8s.io/${version}, kind: ClusterNetworkPolicy, metadata: {name: guard-${priority}},
    spec: {tier: Admin, priority: ${priority}, subject: {namespaces: {}}, egress: [{${rule}}]}}`

const DENY = 'action: Deny, to: [{namespaces: {}}]'
const REQUEST = 'shop/web -> shop/db 5432'

const rulesIn = (text: string) => check([{ uri: 'policy.yaml', text }]).map(({ rule }) => rule)

describe('ClusterNetworkPolicy v1beta1', () => {
  it('is evaluated', () => assertAnswers(withPods(clusterPolicy('v1beta1', DENY)), { [REQUEST]: false }))

  it('is ordered together with v1alpha2', () => {
    const accepting = clusterPolicy('v1alpha2', 'action: Accept, to: [{namespaces: {}}]')
    assertAnswers(withPods(accepting, clusterPolicy('v1beta1', DENY, 2)), { [REQUEST]: true })
  })

  it.each([
    ['networks: [10.0.0.5/24]', ['netpol/admin-unusable']],
    ['domainNames: [_a.example.com]', []],
  ])('rejects %s, unlike v1alpha2', (peer, alphaRules) => {
    const rule = `action: Accept, to: [{${peer}}]`
    assert.deepEqual(rulesIn(clusterPolicy('v1beta1', rule)), ['apiserver/invalid'])
    assert.deepEqual(rulesIn(clusterPolicy('v1alpha2', rule)), alphaRules)
  })
})

describe('an unknown version of a CRD', () => {
  const CILIUM = '{apiVersion: cilium.io/v3, kind: CiliumNetworkPolicy, metadata: {name: a, namespace: shop}, spec: {}}'

  it.each([
    ['ClusterNetworkPolicy guard-1 of policy.networking.k8s.io/v1', clusterPolicy('v1', DENY)],
    ['CiliumNetworkPolicy shop/a of cilium.io/v3', CILIUM],
  ])('is a gap, and no problem: %s', (title, policy) => {
    assertAnswers(withPods(policy), { [REQUEST]: title })
    assert.deepEqual(rulesIn(policy), [])
  })

  it('is an error if it is misspelled', () => {
    assert.deepEqual(rulesIn(clusterPolicy('v1bta1', 'action: Accept, to: [{namespaces: {}}]')), [
      'apiserver/no-kind-match',
    ])
  })
})
