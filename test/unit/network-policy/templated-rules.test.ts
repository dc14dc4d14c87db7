/** Tests rules in a template that is not rendered, where a part of the rule is unknown. */
import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { check, explain } from '../../../server/src/index.ts'
import { withPods } from './policy-texts.ts'

const withRule = (rule: string) => [
  { uri: 'pods.yaml', text: withPods() },
  {
    uri: 'policy.yaml.j2',
    text: `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db, namespace: shop}
spec:
  podSelector: {matchLabels: {app: db}}
  ingress:
    - ${rule.replaceAll('\n', '\n      ')}
`,
  },
]

function isAllowed(rule: string, request: string): boolean | 'depends' {
  const [answer] = explain(withRule(rule), request)
  assert(answer?.kind === 'network-policy')
  return answer.outcome.allowed
}

describe('A rule in a template', () => {
  it('may allow further peers if the template can add to the list', () => {
    const rule = 'from:\n  - podSelector: {matchLabels: {app: web}}\n  {{ more_peers }}\nports: [{port: 80}]'
    assert.equal(isAllowed(rule, 'shop/web -> shop/db 80'), true)
    assert.equal(isAllowed(rule, 'lab/web -> shop/db 80'), 'depends')
  })

  it('may allow further ports if the template can add to the list', () => {
    const rule = 'from: [{podSelector: {}}]\nports:\n  - port: 80\n  {{ more_ports }}'
    assert.equal(isAllowed(rule, 'shop/web -> shop/db 80'), true)
    assert.equal(isAllowed(rule, 'shop/web -> shop/db 81'), 'depends')
  })

  it('does not allow everyone for certain if the template writes its list of peers', () => {
    assert.equal(isAllowed('from: {{ peers }}\nports: [{port: 80}]', 'lab/web -> shop/db 80'), 'depends')
  })

  it('may match any end with a peer that the template writes, but only on its ports', () => {
    const rule = 'from:\n  - {{ peer }}\nports: [{port: 80}]'
    assert.equal(isAllowed(rule, '203.0.113.1 -> shop/db 80'), 'depends')
    assert.equal(isAllowed(rule, '203.0.113.1 -> shop/db 81'), false)
  })

  it('gets no advice on the label "name" if the template can add to the namespaceSelector', () => {
    const rule = 'from:\n  - namespaceSelector:\n      matchLabels:\n        name: lab'
    const isReported = (text: string) =>
      check(withRule(text)).some(({ rule }) => rule === 'netpol/namespace-label-unknown')
    assert.equal(isReported(rule), true)
    assert.equal(isReported(`${rule}\n        {{ more_labels }}`), false)
  })
})
