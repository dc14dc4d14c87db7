import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'vitest'
import { listExamples } from '../../client/src/explain/examples.ts'
import { FORBIDDEN, ROLE } from '../../client/src/walkthrough/example.ts'
import { root } from '../../scripts/paths.ts'
import { configurationUriIn, WALKTHROUGH_SCHEME } from '../../server/src/lsp/files/shared-uris.ts'
import {
  BaselineNotification,
  DiffRequest,
  ExplainRequest,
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

test('a question can be asked in a folder, and its examples have the names of the folder', async () => {
  const client = await startClient({ workspaceFolders: [FOLDER] })
  client.open(DENYING)
  client.open(readExample('bookstore/network.yaml'), `${FOLDER}/network.yaml`)
  const uri = configurationUriIn(FOLDER)
  assert.equal(await explainError(client, uri), 'Denied')
  const ask = <R>(method: string, params: object) => client.connection.sendRequest<R>(method, params)
  const examples = await listExamples({ ask }, { uri })
  assert.ok(examples.includes('list secrets -A --as system:serviceaccount:shop:web'), examples.join('\n'))
  assert.ok(examples.includes('bookstore/web -> bookstore/reports TCP 8000'), examples.join('\n'))
})

test('an object that decides no request gets examples with the accounts of the files', async () => {
  const client = await startClient({ workspaceFolders: [FOLDER] })
  client.open(DENYING)
  const uri = `${FOLDER}/empty-role.yaml`
  client.open('apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: empty, namespace: shop}\n', uri)
  const ask = <R>(method: string, params: object) => client.connection.sendRequest<R>(method, params)
  const examples = await listExamples({ ask }, { uri, kind: 'rbac', document: 0 })
  assert.ok(examples.includes('list secrets -A --as system:serviceaccount:shop:web'), examples.join('\n'))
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
    'No change in permissions, connections, audit rules or mounts',
  )
  assert.equal((await connection.sendRequest(WalkthroughDiffRequest, {}))?.totals, '+1 permission for shop/web')
})
