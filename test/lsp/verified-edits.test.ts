/** The editor verifies an edit against the builds of the whole Git work tree, also if only one of its folders is open. */
import assert from 'node:assert/strict'
import { pathToFileURL } from 'node:url'
import { describe, test } from 'vitest'
import { type CodeAction, LSPErrorCodes } from 'vscode-languageserver'
import { createNodeEnvironment } from '../../server/src/lsp/node/node-host.ts'
import { AllowRequest, RenameRoleRequest, type ResolvedActionData } from '../../server/src/lsp/protocol.ts'
import { folderWith } from '../support/cli/in-process.ts'
import { cursor, startClient, VSCODE } from '../support/lsp/client.ts'
import { withEdits } from '../support/ranges.ts'

const role = (name: string, verbs: string, version = 'v1') => `apiVersion: rbac.authorization.k8s.io/${version}
kind: Role
metadata: {name: ${name}}
rules:
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [${verbs}]
`
const BINDING = `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: ada}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: loom}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: ada}]
`
const OVERLAY = 'namespace: prod\nresources: [../base]\n'
const overlayWithPatch = (target: string, operation: string) => ({
  'prod/kustomization.yaml': `${OVERLAY}patches:\n  - target: ${target}\n    patch: '[${operation}]'\n`,
})
const REMOVE_THIRD_VERB = '{"op": "remove", "path": "/rules/0/verbs/2"}'

/** Opens base/rbac.yaml with the cursor "|", in a window that has one folder of the repository. */
async function openBase(marked: string, files: Record<string, string>, openFolder: string) {
  const { text, position } = cursor(marked)
  const base = { 'base/kustomization.yaml': 'resources: [rbac.yaml]\n', 'base/rbac.yaml': text }
  const root = pathToFileURL(folderWith({ '.git/HEAD': '', ...base, ...files })).href
  const client = await startClient({
    workspaceFolders: [root + openFolder],
    host: createNodeEnvironment(undefined),
    capabilities: VSCODE,
    initializationOptions: { commands: true },
  })
  const textDocument = { uri: `${root}/base/rbac.yaml` }
  client.open(text, textDocument.uri)
  await client.connection.sendRequest('textDocument/definition', { textDocument, position })

  async function applyFirstAction(kind: string): Promise<string> {
    const context = { diagnostics: [], only: [kind] }
    const params = { textDocument, range: { start: position, end: position }, context }
    const [action] = await client.connection.sendRequest<CodeAction[]>('textDocument/codeAction', params)
    const { data } = await client.connection.sendRequest<{ data: ResolvedActionData }>('codeAction/resolve', action)
    return withEdits(text, data.files[0]?.edits ?? [])
  }
  const rename = () => client.connection.sendRequest(RenameRoleRequest, { textDocument, position, newName: 'viewer' })
  return { client, root, textDocument, applyFirstAction, rename }
}

describe.each(['', '/base'])('With the folder "%s" of the repository', openFolder => {
  const OLD_ROLE = role('loom', 'get', 'v1be|ta1')
  const LIMIT_TO_NAME = '{"op": "add", "path": "/rules/0/resourceNames", "value": ["a"]}'

  test('a quick fix that detaches a patch is refused', async () => {
    const files = overlayWithPatch('{kind: Role, version: v1beta1}', LIMIT_TO_NAME)
    const { applyFirstAction } = await openBase(OLD_ROLE, files, openFolder)
    await assert.rejects(applyFirstAction('quickfix'), {
      code: LSPErrorCodes.RequestFailed,
      message: /^The edit is refused, because the patch .* of prod would no longer apply to Role loom\.$/,
    })
  })

  test('the same fix is made if the patch still applies', async () => {
    const { applyFirstAction } = await openBase(OLD_ROLE, overlayWithPatch('{kind: Role}', LIMIT_TO_NAME), openFolder)
    assert.equal(await applyFirstAction('quickfix'), role('loom', 'get'))
  })

  test('Fix All leaves out a fix that moves a patch, and makes the others', async () => {
    const text = `${role('|spool', 'get, get')}---\n${role('loom', 'get, get, delete, list')}`
    const files = {
      ...overlayWithPatch('{kind: Role, name: loom}', REMOVE_THIRD_VERB),
      '.whichrule.yaml': 'preset: tidy\n',
    }
    const { applyFirstAction } = await openBase(text, files, openFolder)
    const expected = `${role('spool', 'get')}---\n${role('loom', 'get, get, delete, list')}`
    assert.equal(await applyFirstAction('source.fixAll'), expected)
  })

  test('a rename that detaches a patch is refused', async () => {
    const files = overlayWithPatch('{kind: Role, name: "lo.*"}', LIMIT_TO_NAME)
    const { rename } = await openBase(role('lo|om', 'get'), files, openFolder)
    await assert.rejects(rename(), { message: /of prod would no longer apply to Role loom\.$/ })
  })

  test('a rename is made if the overlay does not depend on the name', async () => {
    const { rename } = await openBase(role('lo|om', 'get'), overlayWithPatch('{kind: Role}', LIMIT_TO_NAME), openFolder)
    assert.equal((await rename())?.length, 1)
  })

  test('an edit that allows a request names the overlay', async () => {
    const text = `${role('lo|om', 'get')}---\n${BINDING}`
    const files = { 'prod/kustomization.yaml': OVERLAY, 'dev/kustomization.yaml': OVERLAY.replace('prod', 'dev') }
    const { client, textDocument } = await openBase(text, files, openFolder)
    const request = 'delete configmaps -n prod --as ada'
    const result = await client.connection.sendRequest(AllowRequest, { textDocument, request })
    const edit = result?.edits.find(({ files }) => files[0]?.uri === textDocument.uri)
    assert.deepEqual(edit?.sentences, [
      'Add delete on configmaps to Role prod/loom',
      'It affects the targets dev and prod',
    ])
  })
})

test('A role is not renamed if a file outside of the open folder binds it', async () => {
  const { rename } = await openBase(role('lo|om', 'get'), { 'teams/ada.yaml': BINDING }, '/base')
  await assert.rejects(rename(), { message: /^teams\/ada\.yaml may also use the name/ })
})

test.each([
  ['deploy.sh', 'kubectl create rolebinding ada --role=loom --user=ada\n'],
  ['main.tf', 'resource "kubernetes_role_binding" "ada" {\n  role_ref {\n    name = "loom"\n  }\n}\n'],
])('A role is only renamed if %s does not bind it', async (path, text) => {
  const bound = await openBase(role('lo|om', 'get'), { [path]: text }, '/base')
  await assert.rejects(bound.rename(), { message: `${path} uses the name in a way that cannot be renamed safely.` })
  const unbound = await openBase(role('lo|om', 'get'), { [path]: text.replace('loom', 'loom-admin') }, '/base')
  assert.equal((await unbound.rename())?.length, 1)
})

test('A bundle with its own copy of the role does not prevent a rename', async () => {
  const files = { 'release/all.yaml': `${role('loom', 'get')}---\n${BINDING}` }
  const { rename } = await openBase(role('lo|om', 'get'), files, '/base')
  assert.equal((await rename())?.length, 1)
})

test('The unsaved text of an overlay outside of the open folder counts', async () => {
  const files = { 'prod/kustomization.yaml': OVERLAY, 'prod/.whichrule.yaml': '' }
  const { client, root, applyFirstAction } = await openBase(role('loom', 'get', 'v1be|ta1'), files, '/base')
  const [draft = ''] = Object.values(overlayWithPatch('{version: v1beta1}', '{"op": "remove", "path": "/rules/0"}'))
  client.open(draft, `${root}/prod/kustomization.yaml`)
  await assert.rejects(applyFirstAction('quickfix'), { message: /of prod would no longer apply to Role loom\.$/ })
})
