import assert from 'node:assert/strict'
import { it } from 'vitest'
import { check } from '../../../server/src/index.ts'
import { textIn, withEdits } from '../../support/ranges.ts'

const uri = 'file:///policy.yaml'

const found = (text: string): string[] =>
  check([{ uri, text }], { presets: ['tidy'] }).map(({ rule, range }) => `${rule}: ${textIn(text, range)}`)

const KUBESPRAY = `kube_version: v1.30.4
audit_policy_custom_rules: |-
  # expect: get pods => Metadata
  - level: None
    userGroups: ["system:authenticated"]
  - level: Metadata
    resources: [{group: "*"}]
`

it('the rules in a variable of kubespray are a policy', () => {
  assert.deepEqual(found(KUBESPRAY), [
    'expect/unmet: Metadata',
    // No rule matches requests without a user.
    'audit/blind-spot: - level: None',
    'audit/blind-spot: - level: None',
    'apiserver/invalid: "*"',
  ])
})

it('every fix there removes its problem, and leaves a list', () => {
  const count = (text: string, rule: string): number => found(text).filter(one => one.startsWith(rule)).length
  for (const { rule, fixes } of check([{ uri, text: KUBESPRAY }], { presets: ['tidy'] }))
    for (const { title, edits } of fixes) {
      const after = withEdits(KUBESPRAY, edits)
      assert.match(after, /^kube_version.*\naudit_policy_custom_rules: \|-\n(?: {2}.*\n)+$/, title)
      assert.ok(count(after, rule) < count(KUBESPRAY, rule), title)
    }
})

it('a definition of Helm needs no header, because the template that includes it can have one', () => {
  const rules = 'omitStages: [RequestReceived]\nrules:\n  - level: metadata\n'
  assert.deepEqual(found(`{{- define "audit.rules" -}}\n${rules}{{- end -}}\n`), ['apiserver/not-supported: metadata'])
  assert.equal(found(rules)[0]?.startsWith('apiserver/missing-type-meta'), true)
})

it('each definition of Helm in a file is read, and none is a second document for kube-apiserver', () => {
  const definition = (name: string, text: string) => `{{- define "${name}" -}}\n${text}{{- end -}}\n\n`
  const rules = 'rules:\n  - level: None\n    resources: [{group: v1, resources: [leases]}]\n  - level: Metadata\n'
  const policy =
    'apiVersion: audit.k8s.io/v1\nkind: Policy\nomitStages: [RequestReceived]\nrules:\n  - level: Metadata\n'
  const text =
    definition('name', 'name: {{ .Release.Name }}\n') + definition('rules', `omitStages: [RequestReceived]\n${rules}`)
  assert.deepEqual(found(text + policy), ['audit/unknown-resource: v1'])
})
