import assert from 'node:assert/strict'
import { test } from 'vitest'
import { DefinitionRequest, ReferencesRequest } from 'vscode-languageserver'
import {
  apiServerExample,
  POLICY_FLAG,
  WEBHOOK_FLAG,
} from '../../server/src/analyzers/kube-apiserver/rules/examples.ts'
import { check } from '../../server/src/index.ts'
import { ExplainRequest } from '../../server/src/lsp/protocol.ts'
import { startClient } from '../support/lsp/client.ts'

const serverOf = (version: string) =>
  `${apiServerExample({ flags: [POLICY_FLAG, WEBHOOK_FLAG] })}kubernetesVersion: ${version}\n`
/** Kubernetes 1.36 is the first version that accepts it. */
const POLICY = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{ level: Metadata, resources: [{ group: "*" }] }]\n'

const uriOf = (name: string) => `file:///work/${name}.yaml`
const FILES = Object.entries({
  'old/kubeadm': serverOf('v1.34.1'),
  'old/policy': POLICY,
  'new/kubeadm': serverOf('v1.36.0'),
  'new/policy': POLICY,
  'new/webhook':
    'apiVersion: v1\nkind: Config\nclusters: [{ cluster: { server: "https://ada:secret@collector/events" } }]\n',
}).map(([name, text]) => ({ uri: uriOf(name), text }))

async function start() {
  const client = await startClient({ workspaceFolders: ['file:///work'] })
  for (const { uri, text } of FILES) client.open(text, uri)
  return client
}

test('A flag leads to the nearest file with its name, and back', async () => {
  const { connection } = await start()
  const at = (name: string, line: number) => ({ textDocument: { uri: uriOf(name) }, position: { line, character: 8 } })
  const range = { start: { line: 1, character: 6 }, end: { line: 1, character: 12 } }
  assert.deepEqual(await connection.sendRequest(DefinitionRequest.type, at('old/kubeadm', 5)), [
    { uri: uriOf('old/policy'), range },
  ])
  assert.deepEqual(await connection.sendRequest(DefinitionRequest.type, at('new/kubeadm', 7)), [
    { uri: uriOf('new/webhook'), range },
  ])
  const back = await connection.sendRequest(ReferencesRequest.type, {
    ...at('new/policy', 1),
    context: { includeDeclaration: false },
  })
  assert.deepEqual(
    back?.map(({ uri, range }) => [uri, range.start.line]),
    [[uriOf('new/kubeadm'), 4]],
  )
})

test('A policy is checked with the version of its server, also after that changes', async () => {
  assert.deepEqual(
    check(FILES)
      .filter(({ severity }) => severity === 'error')
      .map(({ uri }) => uri),
    [uriOf('old/policy')],
  )
  const client = await start()
  const isRejected = async (name: string) => {
    const report = await client.pull(undefined, uriOf(name))
    return report.kind === 'full' && report.items.some(({ severity }) => severity === 1)
  }
  assert.deepEqual([await isRejected('old/policy'), await isRejected('new/policy')], [true, false])
  client.change(2, [{ text: serverOf('v1.36.0') }], uriOf('old/kubeadm'))
  assert.equal(await isRejected('old/policy'), false)
})

test('An answer names the webhook that gets the event, without its password', async () => {
  const { connection } = await start()
  const answer = await connection.sendRequest(ExplainRequest, {
    textDocument: { uri: uriOf('new/policy') },
    request: 'list pods',
    kind: 'audit-policy',
  })
  assert.match(JSON.stringify(answer), /sent to https:\/\/collector\/events, in batches/)
})
