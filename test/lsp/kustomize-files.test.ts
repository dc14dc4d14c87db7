import assert from 'node:assert/strict'
import { test } from 'vitest'
import { WorkloadsRequest } from '../../server/src/lsp/protocol.ts'
import { startClient } from '../support/lsp/client.ts'

const ROOT = 'file:///my%20work'
const KUSTOMIZATION = `${ROOT}/app/kustomization.yaml`

const pod = (name: string) => `apiVersion: v1\nkind: Pod\nmetadata: { name: ${name}, namespace: shop }\n`

test('the files that a kustomization names are read whatever their names are, also after an edit', async () => {
  const texts = new Map([
    [KUSTOMIZATION, 'resources: [web, ../../outside]\n'],
    [`${ROOT}/app/web`, pod('web')],
    [`${ROOT}/app/my%20db.txt`, pod('db')],
    ['file:///outside', pod('outside')],
  ])
  const files = { list: async () => [KUSTOMIZATION], read: async (uri: string) => texts.get(uri) }
  const client = await startClient({ host: { files }, workspaceFolders: [ROOT] })
  const uri = `${ROOT}/open.yaml`
  client.open('', uri)
  const listWorkloads = async () =>
    (await client.connection.sendRequest(WorkloadsRequest, { textDocument: { uri } }))?.workloads
  assert.deepEqual(await listWorkloads(), ['shop/Pod/web'])
  assert.match(JSON.stringify(client.registered), /\{"globPattern":"\*\*\/\*"\}/)

  client.open('resources: [my db.txt]\n', KUSTOMIZATION)
  assert.deepEqual(await listWorkloads(), ['shop/Pod/db'])
})
