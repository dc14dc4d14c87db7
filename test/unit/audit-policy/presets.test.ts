import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'vitest'
import { type CheckOptions, check } from '../../../server/src/index.ts'

const found = (text: string, options: CheckOptions = {}): string[] =>
  check([{ uri: 'file:///policy.yaml', text }], options).map(({ severity, rule }) => `${severity} ${rule}`)

const policy = (rules: string): string => `{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [${rules}]}`

test.each(['blind-spot-of-the-system', 'failed-logins-hidden', 'no-catch-all', 'subresource-not-covered'])(
  'a gap that may be intended needs the preset security: %s',
  name => {
    const text = readFileSync(new URL(`../../fixtures/audit-policy/${name}.yaml`, import.meta.url), 'utf8')
    assert.deepEqual(found(text), [])
    assert.ok(found(text, { presets: ['security'] }).includes('information audit/blind-spot'))
  },
)

test.each(['bob', 'kube-bot', 'kubelet'])('the words in the name of a dropped user do not matter: %s', user => {
  const text = policy(`{level: None, users: [${user}]}, {level: Metadata}`)
  assert.deepEqual(found(text), [])
  assert.deepEqual(found(text, { presets: ['security'] }), ['information audit/blind-spot'])
})

test('the name of the ConfigMap around a policy does not matter', () => {
  const inConfigMap = (level: string) => `apiVersion: v1
kind: ConfigMap
metadata: {name: metrics-server}
data:
  policy.yaml: |
    apiVersion: audit.k8s.io/v1
    kind: Policy
    rules: [{level: ${level}}]
`
  assert.deepEqual(found(inConfigMap('Request')), ['warning audit/credentials-logged'])
  assert.deepEqual(found(inConfigMap('None')), ['information audit/blind-spot'])
})

test('a query string is a mistake, and a URL that only matches less is untidy', () => {
  const text = policy('{level: None, nonResourceURLs: ["/readyz?verbose", /healthz/*]}, {level: Metadata}')
  assert.deepEqual(found(text), ['warning audit/dead-url'])
  assert.ok(found(text, { presets: ['tidy'] }).includes('hint audit/url-prefix'))
})
