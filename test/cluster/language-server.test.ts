/** Answers about what the real kubectl and Helm render. */
import assert from 'node:assert/strict'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { afterAll, beforeEach, test, vi } from 'vitest'
import { nodeHost } from '../../server/src/lsp/node-host.ts'
import type { DeploymentChoice, ExplainResult, ReachResult, RenderedResult } from '../../server/src/lsp/protocol.ts'
import { startClient, type TestClient } from '../lsp/client.ts'
import { pathWithRenderers } from './control-plane/renderers.ts'

const PATH = await pathWithRenderers()
const folder = mkdtempSync(join(tmpdir(), 'whichrule-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** The server of its contexts does not exist. */
const KUBECONFIG = join(folder, 'kubeconfig')
const contexts = ['prod-eu', 'gone'].map(name => ({ name, context: { cluster: 'gone' } }))
const clusters = [{ name: 'gone', cluster: { server: 'http://127.0.0.1:1' } }]
writeFileSync(KUBECONFIG, JSON.stringify({ apiVersion: 'v1', kind: 'Config', clusters, contexts }))
beforeEach(() => void vi.stubEnv('PATH', PATH).stubEnv('KUBECONFIG', KUBECONFIG))

for (const project of ['bookshop', 'ticketing'])
  cpSync(fileURLToPath(new URL(`../cases/projects/${project}/files`, import.meta.url)), folder, { recursive: true })
writeFileSync(join(folder, 'chart/values-test.yaml'), 'web: {}\n')
writeFileSync(join(folder, '.whichrule.yaml'), 'deployments: { staging: { kustomize: overlays/staging } }\n')

const uriOf = (file: string) => pathToFileURL(join(folder, file)).href
const OPEN = uriOf('base/network-policies.yaml')

async function start(): Promise<TestClient> {
  const client = await startClient({ host: nodeHost(undefined), workspaceFolders: [pathToFileURL(folder).href] })
  client.open(readFileSync(new URL(OPEN), 'utf8'), OPEN)
  return client
}

const choicesOf = ({ connection }: TestClient) =>
  connection.sendRequest<DeploymentChoice[]>('whichrule/deployments', {})

async function deploy(client: TestClient, title: string): Promise<RenderedResult | { problem: string }> {
  const choice = (await choicesOf(client)).find(one => one.title === title)
  return client.connection.sendRequest('whichrule/deploy', { choice })
}

async function verdictOf({ connection }: TestClient, request: string) {
  const params = { textDocument: { uri: OPEN }, request }
  const result = await connection.sendRequest<ExplainResult>('whichrule/explain', params)
  assert(result && 'answers' in result)
  return result.answers[0]?.explanations[0]
}

test('The choices are what the configuration names, and what the workspace and the kubeconfig have', async () => {
  const choices = await choicesOf(await start())
  assert.deepEqual(
    choices.map(({ title, description }) => (description === undefined ? title : `${title}: ${description}`)),
    [
      'staging: overlays/staging',
      'base',
      `chart chart`,
      'chart chart with values-test.yaml',
      'overlays/production',
      'overlays/staging',
      'cluster gone',
      'cluster prod-eu',
    ],
  )
})

test('After a choice, answers are about the rendered objects, and lead to the files', async () => {
  const client = await start()
  const request = 'bookshop/catalog -> kube-system/(k8s-app=kube-dns) UDP 53'
  const rendered = await deploy(client, 'overlays/production')
  assert('sources' in rendered)
  assert(rendered.sources.includes(uriOf('base')) && rendered.sources.includes(uriOf('components/reports')))
  const denied = await verdictOf(client, request)
  assert(denied?.kind === 'network-policy')
  assert.equal(denied.outcome.allowed, false)
  assert.equal(denied.uri, OPEN)
  const reach = await client.connection.sendRequest<ReachResult>('whichrule/reach', {
    textDocument: { uri: OPEN },
    revealCommand: 'reveal',
  })
  assert(reach.svg.includes(encodeURIComponent(uriOf('components/reports/cronjob.yaml'))))
  assert(!reach.svg.includes('whichrule%3A'))
  const allowed = await verdictOf(client, 'bookshop/sales-report -> bookshop/database 5432')
  // The rule is that of a patch, to which the overlay adds a label.
  assert(JSON.stringify(allowed?.trace).includes(uriOf('components/reports/let-reports-in.yaml')))
  const { text } = await client.connection.sendRequest<{ text: string }>('whichrule/renderedText', {})
  assert.match(text, /environment: production/)
  await client.connection.sendRequest('whichrule/deploy', { choice: null })
  assert.deepEqual(await client.connection.sendRequest('whichrule/renderedText', {}), { text: '' })
  assert.equal((await verdictOf(client, request))?.uri, OPEN)
  // Only answers about the files follow a text that is not saved.
  client.open(readFileSync(new URL(OPEN), 'utf8').replaceAll('  egress:\n', '  egress:\n    - {}\n'), OPEN)
  const open = await verdictOf(client, request)
  assert(open?.kind === 'network-policy')
  assert.notEqual(open.outcome.allowed, false)
})

test('If a deployment cannot be rendered, the message is that of the program, and answers stay', async () => {
  const client = await start()
  await deploy(client, 'overlays/staging')
  const result = await deploy(client, 'cluster gone')
  assert('problem' in result)
  assert.match(result.problem, /^kubectl failed\.\nThe connection to the server .* refused/)
  const answer = await verdictOf(client, 'browser-tests/(app=runner) -> bookshop-staging/staging-catalog 8080')
  assert(answer?.kind === 'network-policy' && answer.outcome.allowed === true)
})
