/** The language server with the real kubectl. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeEach, test, vi } from 'vitest'
import { createNodeEnvironment } from '../../server/src/lsp/node/node-host.ts'
import type { SelectResult, TargetOffer } from '../../server/src/lsp/protocol.ts'
import { startClient, URI } from '../support/lsp/client.ts'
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

async function start() {
  const client = await startClient({ host: createNodeEnvironment(undefined) })
  client.open('')
  return <R>(method: string, params: object) =>
    client.connection.sendRequest<R>(method, { textDocument: { uri: URI }, ...params })
}

test('The contexts of the kubeconfig can be selected', async () => {
  const offers = await (await start())<TargetOffer[]>('whichrule/targets', { clusters: true })
  assert.deepEqual(
    offers.map(({ selection }) => selection),
    [{ context: 'gone' }, { context: 'prod-eu' }],
  )
})

test('If a cluster cannot be read, the message is that of kubectl', async () => {
  const result = await (await start())<SelectResult>('whichrule/selectTarget', { selection: { context: 'gone' } })
  assert(result && 'problem' in result)
  assert.match(result.problem, /^kubectl failed\.\nThe connection to the server .* refused/)
})
