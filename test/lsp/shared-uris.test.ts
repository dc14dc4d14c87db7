import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'vitest'
import { FORBIDDEN, ROLE } from '../../client/src/walkthrough/example.ts'
import { root } from '../../scripts/paths.ts'
import { configurationUriIn, WALKTHROUGH_SCHEME } from '../../server/src/lsp/files/shared-uris.ts'
import {
  BaselineNotification,
  DiffRequest,
  ExplainRequest,
  FieldChoicesRequest,
  WalkthroughDiffRequest,
} from '../../server/src/lsp/protocol.ts'
import { startClient, type TestClient, URI } from '../support/lsp/client.ts'

const FOLDER = 'file:///work'
const IN_WALKTHROUGH = `${WALKTHROUGH_SCHEME}:/${ROLE}`

const readExample = (path: string): string => readFileSync(`${root}/examples/${path}`, 'utf8')

const DENYING = readExample(ROLE)
const ALLOWING = DENYING.replace('[get]', '[get, list]')

async function explainError({ connection }: TestClient, uri: string): Promise<string | undefined> {
  const result = await connection.sendRequest(ExplainRequest, { textDocument: { uri }, request: FORBIDDEN })
  return result && 'answers' in result ? result.answers[0]?.explanations[0]?.word : undefined
}

async function listLabels({ connection }: TestClient, uri: string, request: string, field: 'who' | 'from') {
  const choices = await connection.sendRequest(FieldChoicesRequest, { textDocument: { uri }, request, field })
  return choices.map(({ label }) => label)
}

test('a question can be asked in a folder, and its fields list the names of the folder', async () => {
  const client = await startClient({ workspaceFolders: [FOLDER] })
  client.open(DENYING)
  client.open(readExample('bookstore/network.yaml'), `${FOLDER}/network.yaml`)
  const uri = configurationUriIn(FOLDER)
  assert.equal(await explainError(client, uri), 'Denied')
  assert.ok((await listLabels(client, uri, 'list secrets', 'who')).includes('shop/web'))
  assert.ok((await listLabels(client, uri, 'a -> b', 'from')).includes('bookstore/web'))
})

test('the fields of an object that decides no request list the accounts of the files', async () => {
  const client = await startClient({ workspaceFolders: [FOLDER] })
  client.open(DENYING)
  const uri = `${FOLDER}/empty-role.yaml`
  client.open('apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: empty, namespace: shop}\n', uri)
  assert.ok((await listLabels(client, uri, 'list secrets', 'who')).includes('shop/web'))
})

test("the files of the walkthrough do not change the answers or the diff of the user's files", async () => {
  const client = await startClient({ workspaceFolders: [FOLDER] })
  const { connection } = client
  client.open(DENYING)
  client.open(ALLOWING, IN_WALKTHROUGH)
  await connection.sendNotification(BaselineNotification, { files: { [IN_WALKTHROUGH]: { text: DENYING } } })
  assert.equal(await explainError(client, URI), 'Denied')
  assert.equal(await explainError(client, IN_WALKTHROUGH), 'Allowed')
  assert.equal(
    (await connection.sendRequest(DiffRequest, {}))?.totals,
    'No change in permissions, connections, audit policies or CSIDrivers',
  )
  assert.equal((await connection.sendRequest(WalkthroughDiffRequest, {}))?.totals, '+1 permission for shop/web')
})
