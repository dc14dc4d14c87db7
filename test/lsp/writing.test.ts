import assert from 'node:assert/strict'
import { test } from 'vitest'
import { CodeActionRequest, type CompletionList, DidSaveTextDocumentNotification } from 'vscode-languageserver'
import { PLAIN, startClient, type TestClient, URI } from './client.ts'

const POLICY = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: None
    users: ["system:kube-proxy"]
  - level: Metadata
`

const codes = async (client: TestClient) => {
  const report = await client.pull()
  return report.kind === 'full' ? report.items.map(({ code }) => code) : report.kind
}

/** Requests code actions, as editors do where the cursor is. */
async function fileContextOf(client: TestClient, line: number) {
  const position = { line, character: 4 }
  return await client.connection.sendRequest(CodeActionRequest.type, {
    textDocument: { uri: URI },
    range: { start: position, end: position },
    context: { diagnostics: [] },
  })
}

/** Types a rule without conditions before the others. */
async function typeRule(client: TestClient): Promise<void> {
  client.open(POLICY)
  const typed = ['\n  ', ...'- level: None']
  let at = { line: 3, character: 6 }
  for (const [i, text] of typed.entries()) {
    client.change(i + 2, [{ range: { start: at, end: at }, text }])
    at = i === 0 ? { line: 4, character: 2 } : { line: 4, character: at.character + 1 }
    if (client.server.capabilities.diagnosticProvider) assert.deepEqual(await codes(client), [])
  }
}

const HIDES = ['audit/unreachable-rule', 'audit/unreachable-rule', 'audit/unreachable-rule']

test('A rule that is being written hides no others until the file is saved, and then the client is notified', async () => {
  const client = await startClient()
  await typeRule(client)
  const asked = client.asked.length
  await client.connection.sendNotification(DidSaveTextDocumentNotification.type, { textDocument: { uri: URI } })
  assert.deepEqual(await codes(client), HIDES)
  assert.deepEqual(
    [...new Set(client.asked.slice(asked))],
    ['workspace/diagnostic/refresh', 'workspace/codeLens/refresh', 'workspace/inlayHint/refresh'],
  )
})

test('It is finished when the cursor is on another line', async () => {
  const client = await startClient()
  await typeRule(client)
  const actions = await fileContextOf(client, 4)
  assert(
    actions?.some(({ title }) => title.startsWith('Remove rules 2 and 3')),
    'fixes are offered at once',
  )
  assert.deepEqual(await codes(client), [])
  await fileContextOf(client, 6)
  assert.deepEqual(await codes(client), HIDES)
})

test('A suggestion of several lines is being written until the cursor leaves it', async () => {
  const client = await startClient()
  client.open(POLICY)
  const change = (version: number, line: number, from: number, to: number, text: string) =>
    client.change(version, [{ range: { start: { line, character: from }, end: { line, character: to } }, text }])
  change(2, 3, 6, 6, '\n  ')
  change(3, 4, 2, 2, '-')
  change(4, 4, 3, 3, ' ')
  change(5, 4, 4, 4, 'l')
  change(6, 4, 4, 5, 'level: None\n    userGroups: []')
  assert.deepEqual(await codes(client), [])
  await fileContextOf(client, 5)
  assert.deepEqual(await codes(client), [])
  change(7, 4, 14, 15, 'e')
  await fileContextOf(client, 5)
  assert.deepEqual(await codes(client), [])
  await fileContextOf(client, 6)
  assert.deepEqual(await codes(client), HIDES)
})

test('A suggestion of several lines is also being written if nothing was typed for it', async () => {
  const client = await startClient()
  client.open(POLICY)
  client.change(2, [{ range: { start: { line: 3, character: 6 }, end: { line: 3, character: 6 } }, text: '\n  ' }])
  const position = { line: 4, character: 2 }
  const { items } = await client.connection.sendRequest<CompletionList>('textDocument/completion', {
    textDocument: { uri: URI },
    position,
  })
  assert.ok(items.length > 0)
  client.change(3, [{ range: { start: position, end: position }, text: '- level: None\n    users: []' }])
  await fileContextOf(client, 5)
  assert.deepEqual(await codes(client), [])
  const users = { start: { line: 5, character: 4 }, end: { line: 5, character: 13 } }
  client.change(4, [{ range: users, text: 'userGroups:\n      []' }])
  await fileContextOf(client, 6)
  assert.deepEqual(await codes(client), [])
})

test('A client that does not request diagnostics gets the problems when the file is saved', async () => {
  const client = await startClient({ capabilities: PLAIN })
  await typeRule(client)
  assert.deepEqual(await client.pushed(15), [])
  const sent = client.published.length
  await client.connection.sendNotification(DidSaveTextDocumentNotification.type, { textDocument: { uri: URI } })
  while (client.published.length === sent) await new Promise(resolve => setImmediate(resolve))
  assert.deepEqual(
    client.published.at(-1)?.diagnostics.map(({ code }) => code),
    HIDES,
  )
})

test('A selector that is being written is not compared with the labels of other files', async () => {
  const client = await startClient()
  const workload = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'orders', namespace: 'shop' },
    spec: { template: { metadata: { labels: { app: 'orders' } } } },
  }
  client.open(JSON.stringify(workload), 'file:///work/orders.yaml')
  const policy = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: orders, namespace: shop }
spec:
  podSelector:
    matchLabels:
      app: `
  client.open(policy)
  for (const [i, text] of [...'order'].entries()) {
    const at = { line: 6, character: 11 + i }
    client.change(i + 2, [{ range: { start: at, end: at }, text }])
    assert.deepEqual(await codes(client), [])
  }
  await client.connection.sendNotification(DidSaveTextDocumentNotification.type, { textDocument: { uri: URI } })
  assert.deepEqual(await codes(client), ['netpol/selects-no-pods'])
})

test('The first line of a new file is being written when the server starts', async () => {
  const client = await startClient()
  client.open('apiVersion: audit.k8s.io/v1', URI, 28)
  assert.deepEqual(await codes(client), [])
  await client.connection.sendNotification(DidSaveTextDocumentNotification.type, { textDocument: { uri: URI } })
  assert.deepEqual(await codes(client), ['apiserver/required', 'apiserver/missing-type-meta'])
})
