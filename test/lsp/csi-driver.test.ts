import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'vitest'
import type { Hover, MarkupContent } from 'vscode-languageserver'
import type { ExplainResult } from '../../server/src/lsp/protocol.ts'
import { startClient, type TestClient, URI } from '../support/lsp/client.ts'

const example = (name: string): string =>
  readFileSync(new URL(`../../examples/csi-driver/${name}`, import.meta.url), 'utf8')

const PODS = 'file:///work/pods.yaml'

async function open(driver: string): Promise<TestClient> {
  const client = await startClient()
  client.open(example('pods.yaml'), PODS)
  client.open(driver)
  return client
}

const about = (client: TestClient, method: string, params: object = {}) =>
  client.connection.sendRequest<unknown>(`textDocument/${method}`, { textDocument: { uri: URI }, ...params })

async function problems(client: TestClient) {
  const report = await client.pull()
  assert.ok(report.kind === 'full')
  return report.items
}

test('A driver and its setting in one file cause a warning with both places', async () => {
  const [warning] = (await problems(await open(example('all-at-once.yaml')))).filter(({ severity }) => severity === 2)
  assert.equal(warning?.code, 'csi/token-in-secrets-two-step')
  const places = warning.relatedInformation?.map(({ location }) => location) ?? []
  assert.equal(places.length, 2)
  assert.ok(places.every(({ uri, range }) => uri === URI && range.start.line > warning.range.start.line))
})

test('A pod in another file is found, and the problem refers to it', async () => {
  const driver = example('step-5-switch.yaml').replace('[Ephemeral]', '[Persistent]')
  const [warning] = (await problems(await open(driver))).filter(({ severity }) => severity === 2)
  assert.equal(warning?.code, 'csi/inline-mode-missing')
  assert.deepEqual(
    warning.relatedInformation?.map(({ location }) => location.uri),
    [PODS],
  )
})

test('A mount is explained across the open files, with links to each of them', async () => {
  const client = await open(example('step-5-switch.yaml'))
  const request = 'mount shop/web volume creds'
  const result = await client.connection.sendRequest<ExplainResult>('whichrule/explain', {
    textDocument: { uri: URI },
    request,
  })
  assert.ok(result && 'answers' in result)
  const [explanation] = result.answers[0]?.explanations ?? []
  assert.equal(
    explanation?.verdict,
    'Can be mounted: vault.csi.example.com gets tokens for vault in secrets. They expire after 3600 seconds and are renewed (requiresRepublish). The driver gets pod info. The kubelet does not apply fsGroup 2000',
  )
  const publish = explanation.trace.find(({ label }) => label === 'NodePublishVolume')
  const context = publish?.steps?.find(({ label }) => label === 'volume_context')
  assert.deepEqual([...new Set(context?.steps?.map(({ uri }) => uri))].sort(), [PODS, URI].sort())
})

test('The hover of a driver lists its users', async () => {
  const hover = (await about(await open(example('step-5-switch.yaml')), 'hover', {
    position: { line: 2, character: 8 },
  })) as Hover
  assert.match((hover.contents as MarkupContent).value, /In these files: used by Pod shop\/web\./)
})
