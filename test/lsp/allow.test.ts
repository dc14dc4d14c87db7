import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'vitest'
import type { CodeAction, WorkspaceEditClientCapabilities } from 'vscode-languageserver'
import { AllowRequest, ExplainRequest } from '../../server/src/lsp/protocol.ts'
import { applyEdit } from '../support/lsp/apply.ts'
import { type Setup, startClient, URI, VSCODE } from '../support/lsp/client.ts'
import { withEdits } from '../support/ranges.ts'
import { openChart } from './chart.ts'

const RBAC = readFileSync(new URL('../editor/allow/rbac.yaml', import.meta.url), 'utf8')
const AUDIT = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- level: Metadata\n'
const LIST = 'list configmaps -n shop --as system:serviceaccount:shop:web'
const textDocument = { uri: URI }

async function allow(text: string, request: string, more: { level?: string } = {}) {
  const client = await startClient()
  client.open(text)
  const result = await client.connection.sendRequest(AllowRequest, { textDocument, request, ...more })
  assert.ok(result)
  return { client, ...result }
}

test('An edit only replaces the lines that change, also in a later document of an edited file', async () => {
  const text = `kind: Other # ä😀\n---\n${RBAC}`.replaceAll('\n', '\r\n')
  const { edits, reason } = await allow(text, LIST)
  assert.equal(reason, undefined)
  const range = { start: { line: 10, character: 0 }, end: { line: 11, character: 0 } }
  assert.deepEqual(edits[0]?.files, [
    {
      uri: URI,
      before: text,
      after: text.replace('[get]', '[get, list, watch]'),
      edits: [{ range, newText: '    verbs: [get, list, watch] # for the settings\r\n' }],
    },
  ])
})

test.each([RBAC, RBAC.trimEnd()])('After an edit that adds objects, the request is allowed: %#', async text => {
  const request = 'delete pods -n shop --as ada'
  const { client, edits } = await allow(text, request)
  assert.ok(edits[0])
  for (const { uri, before, after, edits: own } of edits[0].files) {
    assert.equal(withEdits(before ?? '', own), after)
    client.open(after, uri, 2)
  }
  const answer = await client.connection.sendRequest(ExplainRequest, { textDocument, request })
  assert.match(JSON.stringify(answer), /"allowed":true/)
})

test('Objects without a place start with comments, and the danger has its own line', async () => {
  const files = { 'app/kustomization.yaml': 'namespace: shop\nresources: [rbac.yaml]\n', 'app/rbac.yaml': RBAC }
  const { client, uriOf } = await openChart(files)
  client.open(RBAC, uriOf('app/rbac.yaml'))
  const asked = { textDocument: { uri: uriOf('app/rbac.yaml') }, request: 'list secrets -n other --as ada' }
  const { edits = [] } = (await client.connection.sendRequest(AllowRequest, asked)) ?? {}
  const objects = edits.find(one => one.objects)?.objects ?? ''
  assert.match(objects, /^# .*\n# Dangerous: can .*\n(#.*\n)*# Apply these objects.*\napiVersion: /)
})

test('An edit of a chart names its further values file', async () => {
  const { client, uriOf } = await openChart({
    'app/Chart.yaml': 'apiVersion: v2\nname: app\nversion: 1.0.0\n',
    'app/values-team.yaml': 'team: a\n',
    'app/values.yaml': 'team: b\n',
    'app/templates/rbac.yaml': RBAC,
  })
  const uri = uriOf('app/templates/rbac.yaml')
  client.open(RBAC, uri)
  const result = await client.connection.sendRequest(AllowRequest, { textDocument: { uri }, request: LIST })
  assert.match(JSON.stringify(result), /It can also apply with app\/values-team\.yaml/)
})

test('The advice for another copy says to open its file, which leads to an edit of that copy', async () => {
  const { client, uriOf } = await openChart({ 'versions/v1.0.0.yaml': RBAC, 'versions/v2.0.0.yaml': RBAC })
  async function findFirstEdit(uri: string) {
    client.open(RBAC, uri)
    const result = await client.connection.sendRequest(AllowRequest, { textDocument: { uri }, request: LIST })
    return result?.edits[0]
  }
  const editOfNewCopy = await findFirstEdit(uriOf('versions/v2.0.0.yaml'))
  assert.deepEqual(editOfNewCopy?.advice, [
    'Other copies still deny it: versions/v1.0.0.yaml. To edit a copy, open its file or select it in the status bar, and ask again.',
  ])
  const editOfOldCopy = await findFirstEdit(uriOf('versions/v1.0.0.yaml'))
  assert.equal(editOfOldCopy?.files[0]?.uri, uriOf('versions/v1.0.0.yaml'))
})

test('Without an edit, there is a reason', async () => {
  const { edits, reason } = await allow(RBAC, LIST.replace('list', 'get'))
  assert.deepEqual([edits, reason], [[], 'Nothing in the files denies the request.'])
  assert.ok((await allow(RBAC, '')).reason)
})

test('A preview is not a related file', async () => {
  const client = await startClient()
  client.open(RBAC)
  client.open(RBAC.replace('[get]', '[list]'), 'whichrule-preview:/work/policy.yaml?1')
  const result = await client.connection.sendRequest(AllowRequest, { textDocument, request: LIST })
  assert.ok(result?.edits[0])
})

test('A level edits the audit policy in the file', async () => {
  const { edits } = await allow(`kind: Other\n---\n${AUDIT}`, 'get pods -n shop', { level: 'Request' })
  assert.match(edits[0]?.files[0]?.after ?? '', /level: Request\n[\s\S]*level: Metadata\n$/)
})

async function actionsOf(text: string, setup: Setup = {}, only = 'quickfix') {
  const client = await startClient(setup)
  client.open(text)
  await client.connection.sendRequest(ExplainRequest, { textDocument, request: LIST })
  const actions = await client.connection.sendRequest<CodeAction[]>('textDocument/codeAction', {
    textDocument,
    range: { start: { line: 0, character: 0 }, end: { line: 1, character: 0 } },
    context: { diagnostics: [], only: [only] },
  })
  const [first] = actions
  return { first, resolve: () => client.connection.sendRequest<CodeAction>('codeAction/resolve', first) }
}

const EXPECTING = `# expect: ${LIST} => allowed\n${RBAC}`
const MET = EXPECTING.replace('[get]', '[get, list, watch]')

test('The first quick fix of an unmet expectation changes the policy, when it is selected', async () => {
  const { first, resolve } = await actionsOf(EXPECTING)
  assert.deepEqual([first?.title, first?.edit, first?.isPreferred], ['Allow this request', undefined, undefined])
  assert.equal(applyEdit(EXPECTING, (await resolve()).edit), MET)
})

test('A client that cannot resolve gets the edit at once, and the extension gets its command', async () => {
  const codeAction = { ...VSCODE.textDocument?.codeAction, dataSupport: false }
  const { first } = await actionsOf(EXPECTING, { capabilities: { textDocument: { codeAction } } })
  assert.equal(applyEdit(EXPECTING, first?.edit), MET)
  const own = await actionsOf(EXPECTING, { initializationOptions: { commands: true } })
  assert.deepEqual(own.first?.command?.arguments, [{ uri: URI, request: LIST, document: 0 }])
})

test('An unmet expectation about a mount has no quick fix that allows it', async () => {
  const driver = 'apiVersion: storage.k8s.io/v1\nkind: CSIDriver\nmetadata: {name: disk.example.com}\nspec: {}\n'
  const volumes = '[{name: data, csi: {driver: disk.example.com}}]'
  const pod = `apiVersion: v1\nkind: Pod\nmetadata: {name: web, namespace: shop}\nspec: {volumes: ${volumes}}\n`
  const { first } = await actionsOf(`# expect: mount shop/web volume data => mounted\n${driver}---\n${pod}`)
  assert.match(first?.title ?? '', /^Expect "not mounted"/)
})

test('Fix All allows nothing', async () => {
  const { resolve } = await actionsOf(EXPECTING, {}, 'source.fixAll')
  assert.equal(applyEdit(EXPECTING, (await resolve()).edit), EXPECTING)
})

test('The first quick fix of an unmet audit expectation logs the request', async () => {
  const text = `# expect: get pods -n shop => Request\n${AUDIT}`
  const { first, resolve } = await actionsOf(text)
  assert.equal(first?.title, 'Log this request at level Request')
  assert.match(applyEdit(text, (await resolve()).edit), /- level: Request\n/)
})

/** The file is applied with "kubectl apply -n", so the missing Role of another namespace needs a file of its own. */
const WITHOUT_NAMESPACE = `# expect: ${LIST.replace('-n shop', '-n other')} => allowed
${RBAC}---
apiVersion: v1
kind: ServiceAccount
metadata: {name: db}
`

test.each<[WorkspaceEditClientCapabilities, boolean]>([
  [{ documentChanges: true, resourceOperations: ['create'] }, true],
  [{ documentChanges: true }, false],
  [{ resourceOperations: ['create'] }, false],
])('With %j, an edit that needs a new file is offered: %s', async (workspaceEdit, isOffered) => {
  const { first, resolve } = await actionsOf(WITHOUT_NAMESPACE, {
    capabilities: { ...VSCODE, workspace: { workspaceEdit } },
  })
  assert.equal(first?.title === 'Allow this request', isOffered)
  if (isOffered) assert.match(JSON.stringify((await resolve()).edit), /"kind":"create"/)
})

test('A client that cannot create files is offered an edit of an existing file', async () => {
  const { first } = await actionsOf(EXPECTING, { capabilities: { ...VSCODE, workspace: {} } })
  assert.equal(applyEdit(EXPECTING, first?.edit), MET)
})
