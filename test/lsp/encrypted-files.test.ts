import assert from 'node:assert/strict'
import { test } from 'vitest'
import type { CodeAction } from 'vscode-languageserver'
import { ROLE } from '../cases/repairs.ts'
import { applyEdit } from '../support/lsp/apply.ts'
import { cursor, startClient, URI } from '../support/lsp/client.ts'

const SOPS = 'sops:\n  mac: ENC[AES256_GCM,data:AAAA,iv:AAAA,tag:AAAA,type:str]\n'

const POLICY = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: web
  namespace: shop
spec:
  podSelector: { matchLabels: { app: web } }
  policyTypes: [Ingress]
`

/** Opens a text, and returns the client with the parameters of a request at the cursor "|". */
async function openAtCursor(marked: string) {
  const { text, position } = cursor(marked)
  const client = await startClient()
  client.open(text)
  return { connection: client.connection, text, position, textDocument: { uri: URI } }
}

/** Returns the titles of the actions at the cursor that change the text. */
async function listEditingActions(marked: string, kind: string): Promise<string[]> {
  const { connection, text, position, textDocument } = await openAtCursor(marked)
  const actions = await connection.sendRequest<CodeAction[]>('textDocument/codeAction', {
    textDocument,
    range: { start: position, end: position },
    context: { diagnostics: [], only: [kind] },
  })
  const resolved = await Promise.all(
    actions.map(action => connection.sendRequest<CodeAction>('codeAction/resolve', action)),
  )
  return resolved.filter(({ edit }) => edit && applyEdit(text, edit) !== text).map(({ title }) => title)
}

test('A typo in an encrypted file gets no action but "Disable"', async () => {
  const typo = ROLE.replace('pods', 'po|dz')
  const disable = 'Disable rbac/unknown-resource for this line'
  assert.notDeepEqual(await listEditingActions(typo, 'quickfix'), [disable])
  assert.deepEqual(await listEditingActions(typo + SOPS, 'quickfix'), [disable])
})

const EDITS = [
  { name: 'Fix All', kind: 'source.fixAll', marked: ROLE.replace('resources:', 'reso|urce:') },
  { name: 'A refactoring', kind: 'refactor', marked: POLICY.replace('podSelector', 'pod|Selector') },
  { name: 'The repair of a syntax error', kind: 'quickfix', marked: ROLE.replace('verbs:', 'ver|bs') },
]

for (const { name, kind, marked } of EDITS)
  test(`${name} changes a plain file, but not an encrypted one`, async () => {
    assert.notDeepEqual(await listEditingActions(marked, kind), [])
    assert.deepEqual(await listEditingActions(marked + SOPS, kind), [])
  })

test('Rename names the encrypted file', async () => {
  const { connection, position, textDocument } = await openAtCursor(ROLE.replace('reader', 'rea|der') + SOPS)
  const renamed = connection.sendRequest('textDocument/rename', { textDocument, position, newName: 'viewer' })
  await assert.rejects(renamed, /\.yaml is encrypted.*"sops edit"/)
})
