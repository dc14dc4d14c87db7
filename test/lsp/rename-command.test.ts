/** The extension renames a role with a command, which compares the texts before it applies the edits. */
import assert from 'node:assert/strict'
import { pathToFileURL } from 'node:url'
import { test } from 'vitest'
import { type CodeAction, LSPErrorCodes } from 'vscode-languageserver'
import { createNodeEnvironment } from '../../server/src/lsp/node/node-host.ts'
import { RenameRoleRequest } from '../../server/src/lsp/protocol.ts'
import { folderWith } from '../support/cli/in-process.ts'
import { cursor, startClient } from '../support/lsp/client.ts'
import { withEdits } from '../support/ranges.ts'

const ROLE = `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader, namespace: shop}
rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]
`
const BINDING = `roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: ada, namespace: shop}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: ada}]
`
const AT_NAME = ROLE.replace('reader', 'rea|der')

/** Opens a text with the cursor "|". The other file stays closed. */
async function openAtCursor(marked: string, other: string, { commands } = { commands: true }) {
  const { text, position } = cursor(marked)
  const folder = pathToFileURL(folderWith({ 'open.yaml': text, 'closed.yaml': other })).href
  const host = createNodeEnvironment(undefined)
  const client = await startClient({ workspaceFolders: [folder], host, initializationOptions: { commands } })
  const textDocument = { uri: `${folder}/open.yaml` }
  client.open(text, textDocument.uri)
  await client.connection.sendRequest('textDocument/definition', { textDocument, position })
  return { client, textDocument, position }
}

test.each([true, false])('With commands: %s, there is either a rename provider or an action', async commands => {
  const { client, textDocument, position } = await openAtCursor(AT_NAME, BINDING, { commands })
  const params = { textDocument, range: { start: position, end: position }, context: { diagnostics: [] } }
  const actions = await client.connection.sendRequest<CodeAction[]>('textDocument/codeAction', params)
  assert.equal(actions.length, commands ? 1 : 0)
  assert.equal(client.server.capabilities.renameProvider === undefined, commands)
})

test.each([
  ["a role's name", AT_NAME, BINDING, ['whichrule.renameRole']],
  ['a roleRef', BINDING.replace('reader', 'rea|der'), ROLE, ['whichrule.renameRole']],
  ['a roleRef without a role', BINDING.replace('reader', 'rea|der'), '', []],
  ["a binding's name", BINDING.replace('ada', 'a|da'), ROLE, []],
  ['a rule', ROLE.replace('pods', 'po|ds'), BINDING, []],
])('The refactorings at %s', async (_, marked, other, expected) => {
  const { client, textDocument, position } = await openAtCursor(marked, other)
  const context = { diagnostics: [], only: ['refactor'] }
  const params = { textDocument, range: { start: position, end: position }, context }
  const actions = await client.connection.sendRequest<CodeAction[]>('textDocument/codeAction', params)
  assert.deepEqual(
    actions.map(({ command }) => command?.command),
    expected,
  )
})

test.each([
  ['a plain file', BINDING],
  ['a file with a byte order mark', `\uFEFF${BINDING}`],
])('The edits have the texts that they are for, in %s', async (_, binding) => {
  const { client, textDocument, position } = await openAtCursor(AT_NAME, binding)
  const files = await client.connection.sendRequest(RenameRoleRequest, { textDocument, position, newName: 'viewer' })
  assert.deepEqual(
    files?.map(({ before = '', edits }) => [before, withEdits(before, edits)]),
    [ROLE, BINDING].map(text => [text, text.replace('reader', 'viewer')]),
  )
})

test('A refused rename fails with its reason', async () => {
  const { client, textDocument, position } = await openAtCursor(AT_NAME, BINDING)
  const request = client.connection.sendRequest(RenameRoleRequest, { textDocument, position, newName: 'a/b' })
  await assert.rejects(request, { code: LSPErrorCodes.RequestFailed, message: '"a/b" is not a valid name for a Role.' })
})
