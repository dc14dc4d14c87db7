import assert from 'node:assert/strict'
import { test } from 'vitest'
import { explain } from '../../../server/src/index.ts'

const policy = (ingress: string, name = 'db') =>
  `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: ${name}, namespace: shop}, spec: {podSelector: {}, ingress: ${ingress}}}`
const binding = (group: string) =>
  `{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: ops}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}, subjects: [{kind: Group, name: ${group}}]}`

const ROWS: [what: string, objects: string[], request: string, allowed: boolean][] = [
  ['a policy', [policy('[{}]'), policy('[]')], '10.0.0.1 -> shop/db 80', false],
  ['no policy with another name', [policy('[{}]'), policy('[]', 'other')], '10.0.0.1 -> shop/db 80', true],
  ['a binding', [binding('dev'), binding('ops')], 'get pods -n shop --as alice --as-group dev', false],
]
for (const [what, objects, request, allowed] of ROWS) {
  test(`a later object replaces ${what}`, () => {
    const [answer] = explain([{ uri: 'a.yaml', text: objects.join('\n---\n') }], request)
    assert(answer?.kind === 'network-policy' || answer?.kind === 'rbac')
    assert.equal(answer.outcome.allowed, allowed)
  })
}
