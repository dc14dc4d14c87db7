/** A NetworkPolicy is the only file, so a request can only name its pods by labels, or by names that no file defines. */

import assert from 'node:assert/strict'
import { test } from 'vitest'
import type { TraceStep } from '../../../server/src/api/explanation.ts'
import { explain } from '../../../server/src/index.ts'
import { notesOf } from '../../support/sentences.ts'

const POLICY = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: storage, namespace: shop}
spec:
  podSelector: {matchLabels: {tier: cache}}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - namespaceSelector: {matchLabels: {team: billing}}
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ops}}
        - podSelector: {matchLabels: {tier: api}}
      ports: [{port: 11211}]
`

function ask(request: string, text = POLICY) {
  const [answer] = explain([{ uri: 'policy.yaml', text }], request)
  assert.ok(answer, request)
  return answer
}

test.for([
  ['api -> cache 11211', 'It is allowed if shop/api has tier=api and shop/cache has tier=cache'],
  ['api -> storage 11211', 'It is allowed if shop/api has tier=api and shop/storage has tier=cache'],
  ['cache -> api 80', 'It is denied if shop/cache has only tier=cache and shop/api has only tier=api'],
  [
    'mail -> cache 11211',
    'It is denied if shop/mail has none of the selected labels and shop/cache has only tier=cache',
  ],
  ['billing -> cache 11211', 'It is allowed if billing is a namespace with team=billing and shop/cache has tier=cache'],
  ['left -> right 11211', 'It is allowed if shop/left has tier=api and shop/right has tier=cache'],
] as const)('%s depends on labels, and explains the likely ones', ([request, reason]) => {
  const answer = ask(request)
  assert.deepEqual([answer.word, notesOf(answer)[0]], ['Depends', reason])
})

test.for([
  ['(tier=api) -> (tier=cache) 11211', 'Allowed', '(tier=cache) is assumed to be in namespace shop'],
  ['(tier=api) -> (tier=cache) 80', 'Denied', '(tier=api) is assumed to be in namespace shop'],
  ['203.0.113.1 -> (tier=cache) 11211', 'Denied', '(tier=cache) is assumed to be in namespace shop'],
  ['ops -> shop/(tier=cache) 11211', 'Allowed', 'ops is a namespace, and is read as ops/*'],
] as const)('%s is %s, and states how its ends were read', ([request, word, note]) => {
  const answer = ask(request)
  assert.equal(answer.word, word)
  assert.ok(notesOf(answer).includes(note), answer.verdict)
})

test('the tree states a condition once', () => {
  const listReasons = (steps: readonly TraceStep[]): string[] =>
    steps.flatMap(step => (step.repeats ? [] : [step.reason, ...listReasons(step.steps ?? [])]))
  const { trace } = ask('shop/mail -> shop/(tier=cache) 11211', POLICY.replace(', Egress', ''))
  assert.equal(listReasons(trace).join('\n').split('shop/mail has tier=api').length - 1, 1)
})
