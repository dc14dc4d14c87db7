import assert from 'node:assert/strict'
import { test } from 'vitest'
import type { CodeAction, CompletionList, Hover } from 'vscode-languageserver'
import { applyEdit } from '../support/lsp/apply.ts'
import { cursor, startClient, URI } from '../support/lsp/client.ts'

const WEB = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec: {template: {metadata: {labels: {app: web}}}}
`

const policy = (rule: string) => `apiVersion: policy.networking.k8s.io/v1alpha2
kind: ClusterNetworkPolicy
metadata: {name: a}
spec:
  tier: Admin
  priority: 1
  subject: {namespaces: {}}
  egress:
    - ${rule}
`

async function open(marked: string) {
  const client = await startClient()
  const { text, position } = cursor(marked)
  client.open(WEB, 'file:///work/web.yaml')
  client.open(text)
  const ask = <T>(method: string, more: object = {}) =>
    client.connection.sendRequest<T>(`textDocument/${method}`, { textDocument: { uri: URI }, position, ...more })
  return { client, text, position, ask }
}

test.each([
  [policy('action: |'), ['Accept', 'Deny', 'Pass']],
  [policy('action: Deny\n      |'), ['name', 'to', 'protocols']],
  [policy('to: [{pods: {podSelector: {matchLabels: {app: |}}}}]'), ['web']],
  [policy('to: [{namespaces: {matchLabels: {|}}}]'), ['kubernetes.io/metadata.name']],
  [policy('to: [{networks: [|]}]'), ['0.0.0.0/0']],
  ['apiVersion: policy.networking.k8s.io/v1alpha1\nkind: |', ['AdminNetworkPolicy', 'BaselineAdminNetworkPolicy']],
  ['kind: ClusterNetworkPolicy\napiVersion: |', ['policy.networking.k8s.io/v1alpha2']],
])('A policy for administrators is completed (%#)', async (marked, labels) => {
  const { items } = await (await open(marked)).ask<CompletionList>('completion')
  assert.deepEqual(items.map(({ label }) => label).slice(0, labels.length), labels)
})

test('A whole ClusterNetworkPolicy is only offered for its own apiVersion', async () => {
  for (const [apiVersion, isOffered] of [
    ['policy.networking.k8s.io/v1alpha2', true],
    ['policy.networking.k8s.io/v1alpha1', false],
    ['networking.k8s.io/v1', false],
  ] as const) {
    const { items } = await (await open(`apiVersion: ${apiVersion}\n|`)).ask<CompletionList>('completion')
    assert.equal(
      items.some(({ label }) => label.startsWith('ClusterNetworkPolicy,')),
      isOffered,
    )
  }
})

test('An action has a hover', async () => {
  const { contents } = await (await open(policy('action: Pa|ss'))).ask<Hover>('hover')
  assert.match(JSON.stringify(contents), /Skips the rest of this tier/)
})

test('The action of the older version has a quick fix', async () => {
  const { client, text, position, ask } = await open(policy('{action: Al|low, to: [{namespaces: {}}]}'))
  const range = { start: position, end: position }
  const actions = await ask<CodeAction[]>('codeAction', { range, context: { diagnostics: [] } })
  const fix = actions.find(({ title }) => title === 'Change to "Accept"')
  const { edit } = await client.connection.sendRequest<CodeAction>('codeAction/resolve', fix)
  assert.equal(applyEdit(text, edit), text.replace('Allow', 'Accept'))
})
