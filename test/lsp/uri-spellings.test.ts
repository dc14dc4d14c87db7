/** The server accepts any valid spelling of a URI, and answers in the client's. */
import assert from 'node:assert/strict'
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { test, vi } from 'vitest'
import { FileChangeType, ReferencesRequest, RenameRequest } from 'vscode-languageserver'
import { createNodeEnvironment } from '../../server/src/lsp/node/node-host.ts'
import {
  CurrentTargetRequest,
  ExplainRequest,
  SelectTargetRequest,
  TargetsRequest,
  ValuesFilesRequest,
} from '../../server/src/lsp/protocol.ts'
import { folderWith } from '../support/cli/in-process.ts'
import { PLAIN, type Setup, startClient, VSCODE } from '../support/lsp/client.ts'
import { SHOP } from './shop.ts'

const FILES = {
  'shop (@eu)/role(1).yaml': SHOP.role,
  'shop (@eu)/jun@shop.yaml': SHOP.people,
  'shop (@eu)/robots.yaml': SHOP.robots,
  'shop (@eu)/chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  'shop (@eu)/chart/values.yaml': 'replicas: 1\n',
  'shop (@eu)/chart/values-prod.yaml': 'replicas: 2\n',
  'shop (@eu)/chart/templates/account.yaml': SHOP.account,
}

const ROLE_NAME = { line: 3, character: 10 }

/** Opens the role in a client that escapes neither parentheses nor "@". */
async function openWorkspace(setup: Setup = {}) {
  const path = join(folderWith(FILES), 'shop (@eu)')
  const root = pathToFileURL(path).href
  const client = await startClient({ host: createNodeEnvironment(undefined), workspaceFolders: [`${root}/`], ...setup })
  const textDocument = { uri: `${root}/role(1).yaml` }
  client.open(SHOP.role, textDocument.uri)
  async function explain(): Promise<string | undefined> {
    const request = 'get pods -n shop --as jun'
    const result = await client.connection.sendRequest(ExplainRequest, { textDocument, request })
    return result && 'answers' in result ? result.answers[0]?.explanations[0]?.word : undefined
  }
  assert.equal(await explain(), 'Allowed')
  return { ...client, path, root, textDocument, explain }
}

test('an open file replaces the saved one, so it counts once', async () => {
  const { connection, open, root, textDocument } = await openWorkspace()
  const uri = `${root}/jun@shop.yaml`
  open(SHOP.people, uri)
  const params = { textDocument, position: ROLE_NAME, context: { includeDeclaration: false } }
  const locations = await connection.sendRequest(ReferencesRequest.type, params)
  assert.deepEqual(locations?.map(location => location.uri).sort(), [uri, `${root}/robots.yaml`])
})

test.each([
  ['like the folder', (uri: string) => uri],
  ['in another way', (uri: string) => uri.replace('(@', '%28%40').replace('.yaml', '%2eyaml')],
])('a deleted binding allows nothing if its file event is spelled %s', async (_, spell) => {
  const { connection, path, root, explain } = await openWorkspace()
  rmSync(join(path, 'jun@shop.yaml'))
  const changes = [{ uri: spell(`${root}/jun@shop.yaml`), type: FileChangeType.Deleted }]
  await connection.sendNotification('workspace/didChangeWatchedFiles', { changes })
  await vi.waitFor(async () => assert.equal(await explain(), 'Denied'), { timeout: 5_000 })
})

test('locations and edits are spelled like the open document, or else like the folder', async () => {
  const { connection, open, root, textDocument } = await openWorkspace({ capabilities: { ...VSCODE, workspace: {} } })
  const binding = `${root.replace('@', '%40')}/jun@shop.yaml`
  open(SHOP.people, binding)
  const params = { textDocument, position: ROLE_NAME }
  const expected = [binding, `${root}/robots.yaml`, textDocument.uri].sort()
  const context = { includeDeclaration: true }
  const locations = await connection.sendRequest(ReferencesRequest.type, { ...params, context })
  assert.deepEqual(locations?.map(({ uri }) => uri).sort(), expected)
  const edit = await connection.sendRequest(RenameRequest.type, { ...params, newName: 'reader' })
  assert.deepEqual(Object.keys(edit?.changes ?? {}).sort(), expected)
})

test("settings are requested, and diagnostics are sent and cleared, in the client's spelling", async () => {
  const configuration = vi.fn()
  const capabilities = { ...PLAIN, workspace: { configuration: true } }
  const { connection, published, pushed, textDocument } = await openWorkspace({ capabilities, configuration })
  await pushed(1, textDocument.uri)
  assert.deepEqual(configuration.mock.calls[0], [textDocument.uri])
  await connection.sendNotification('textDocument/didClose', { textDocument })
  await vi.waitFor(() => assert.deepEqual(published.at(-1), { ...textDocument, diagnostics: [] }))
})

test('a selected chart is spelled like its offer, so that a client can compare them', async () => {
  const { connection, root, textDocument } = await openWorkspace()
  const selection = { helm: `${root}/chart` }
  const offers = await connection.sendRequest(TargetsRequest, { textDocument })
  assert.deepEqual(offers.at(-1)?.selection, selection)
  await connection.sendRequest(SelectTargetRequest, { textDocument, selection })
  const current = await connection.sendRequest(CurrentTargetRequest, { textDocument })
  assert.deepEqual([current?.selection, current?.configuration], [selection, `${root}/.whichrule.yaml`])
  const valuesFiles = await connection.sendRequest(ValuesFilesRequest, { textDocument, ...selection })
  assert.ok(valuesFiles.includes(`${root}/chart/values-prod.yaml`))
})
