import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, test } from 'vitest'
import type { Diagnostic } from 'vscode-languageserver'
import type { FileSource } from '../../server/src/lsp/files/file-source.ts'
import { createNodeEnvironment } from '../../server/src/lsp/node/node-host.ts'
import { ExplainRequest, FileRequest, FilesRequest } from '../../server/src/lsp/protocol.ts'
import { PLAIN, type Setup, startClient, type TestClient } from '../support/lsp/client.ts'

const ROOT = 'file:///work'
const POLICY = `${ROOT}/policies/web.yaml`

const policy = (name: string, port: number) => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ${name}
  namespace: shop
spec:
  podSelector:
    matchLabels:
      app: web
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: api
      ports:
        - port: ${port}
`

const isolated = (name: string): string => policy(name, 80).replace(/ingress:[\s\S]*/, 'ingress: []\n')

const open = `${ROOT}/policies/open.yaml`

/** A policy for all pods of the namespace. */
const openPolicy = (rules: string) => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: open, namespace: shop}
spec:
  podSelector: {}
  policyTypes: [Ingress]
  ingress: ${rules}
`

const deployment = (app: string) => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${app}
  namespace: shop
spec:
  template:
    metadata:
      labels:
        app: ${app}
`

const namespace = 'apiVersion: v1\nkind: Namespace\nmetadata:\n  name: shop\n'

/** An environment with these files, which can change later. */
const filesOf = (files: Record<string, string>): FileSource => ({
  list: async () => Object.keys(files),
  read: async uri => files[uri],
})

const SECURITY = { presets: ['security'] }

const withFiles = (files: Record<string, string>, more: Partial<Setup> = {}): Promise<TestClient> =>
  startClient({
    host: { files: filesOf(files) },
    workspaceFolders: [ROOT],
    initializationOptions: SECURITY,
    configuration: () => SECURITY,
    ...more,
  })

async function items(client: TestClient, uri = POLICY): Promise<Diagnostic[]> {
  const report = await client.pull(undefined, uri)
  return report.kind === 'full' ? report.items : []
}

const codes = async (client: TestClient, uri = POLICY) => (await items(client, uri)).map(({ code }) => code)

/** The files have been read when an answer that waits for them arrives. */
const ask = (client: TestClient, request: string, uri = POLICY) =>
  client.connection.sendRequest(ExplainRequest, { textDocument: { uri }, request })

const REQUEST = 'shop/api -> shop/web TCP 80'

async function verdict(client: TestClient, request = REQUEST): Promise<string | undefined> {
  const result = await ask(client, request)
  return result && 'answers' in result ? result.answers[0]?.explanations[0]?.verdict : undefined
}

const changed = (client: TestClient, ...uris: string[]) =>
  client.connection.sendNotification('workspace/didChangeWatchedFiles', {
    changes: uris.map(uri => ({ uri, type: 2 })),
  })

test('A policy is checked with the pods of other files after these were read', async () => {
  const client = await withFiles({ [`${ROOT}/pods.yaml`]: [deployment('webs'), deployment('api')].join('---\n') })
  client.open(policy('web', 80), POLICY)
  await ask(client, REQUEST)
  assert.deepEqual(await codes(client), ['netpol/selects-no-pods'])
})

test('A client that asked before the files were read is asked to refresh', async () => {
  let release = () => {}
  const files: FileSource = {
    list: () =>
      new Promise(resolve => {
        release = () => resolve([`${ROOT}/pods.yaml`])
      }),
    read: async () => deployment('webs'),
  }
  const client = await startClient({ host: { files }, workspaceFolders: [ROOT] })
  client.open(policy('web', 80), POLICY)
  assert.deepEqual(await codes(client), [])
  release()
  await ask(client, REQUEST)
  assert.ok(client.asked.includes('workspace/diagnostic/refresh'))
  assert.ok((await codes(client)).includes('netpol/selects-no-pods'))
})

test('A connection is explained across all files, with their current lines', async () => {
  const other = `${ROOT}/policies/other.yaml`
  const client = await withFiles({
    [`${ROOT}/pods.yaml`]: [namespace, deployment('web'), deployment('api')].join('---\n'),
    [other]: `# first\n---\n${policy('other', 8080)}`,
  })
  client.open(policy('web', 8080), POLICY)
  assert.match((await verdict(client)) ?? '', /^Denied: Ingress rule 1 of shop\/other allows TCP 8080, not TCP 80/)
  client.open(`\n\n${policy('other', 80)}`, other)
  assert.match((await verdict(client)) ?? '', /^Allowed/)
  const result = await ask(client, REQUEST)
  const [explanation] = result && 'answers' in result ? (result.answers[0]?.explanations ?? []) : []
  assert.equal(explanation?.uri, other)
  const step = explanation?.trace[0]?.steps?.[0]
  assert.deepEqual([step?.uri, step?.range.start.line], [other, 8])
})

test('A changed file on disk updates the problems, unless it is open in the editor', async () => {
  const pods = `${ROOT}/pods.yaml`
  const files = { [pods]: `${deployment('webs')}---\n${deployment('api')}` }
  const client = await withFiles(files)
  client.open(policy('web', 80), POLICY)
  await ask(client, REQUEST)
  assert.deepEqual(await codes(client), ['netpol/selects-no-pods'])
  files[pods] = `${deployment('web')}---\n${deployment('api')}`
  await changed(client, pods)
  await ask(client, REQUEST)
  assert.deepEqual(await codes(client), ['netpol/unprotected-workloads'])
  client.open(`${deployment('webs')}---\n${deployment('api')}`, pods)
  assert.deepEqual(await codes(client), ['netpol/selects-no-pods'])
  await changed(client, pods)
  assert.deepEqual(await codes(client), ['netpol/selects-no-pods'])
})

test('An identity annotation is reported in a file with only a workload', async () => {
  const client = await withFiles({})
  const pods = `${ROOT}/pods.yaml`
  client.open(`${deployment('web')}      annotations: {eks.amazonaws.com/role-arn: uploads}\n`, pods)
  assert.deepEqual(await codes(client, pods), ['rbac/annotation-without-effect'])
})

test('A namespace without policies is reported once, while policies of other namespaces come and go', async () => {
  const client = await withFiles({})
  const pods = `${ROOT}/pods.yaml`
  client.open(deployment('web').replace('shop', 'tools'), pods)
  client.open(openPolicy('[]'), POLICY)
  await ask(client, REQUEST)
  const found = ['netpol/unprotected-workloads']
  assert.deepEqual([await codes(client, pods), await codes(client)], [found, []])
  for (const [name, expected] of [
    ['tools', []],
    ['web', found],
    ['default', []],
    ['api', found],
  ] as const) {
    client.open(openPolicy('[]').replace(/namespace: shop/, name === 'default' ? '' : `namespace: ${name}`), open)
    assert.deepEqual(await codes(client, pods), expected, name)
  }
  await close(client, open)
  await close(client, POLICY)
  assert.deepEqual(await codes(client, pods), [])
})

test('A related place in another file moves with its document', async () => {
  const client = await withFiles({})
  client.open(openPolicy('[{}]'), open)
  client.open(isolated('web'), POLICY)
  const related = async () => {
    const found = (await items(client)).find(({ code }) => code === 'netpol/deny-expected')
    return found?.relatedInformation?.map(({ location }) => [location.uri, location.range.start.line])
  }
  assert.deepEqual(await related(), [[open, 5]])
  client.change(
    2,
    [{ range: { start: { line: 0, character: 0 }, end: { line: 0, character: 0 } }, text: '# one\n---\n' }],
    open,
  )
  assert.deepEqual(await related(), [[open, 7]])
})

test('An edit of one policy updates others in its namespace', async () => {
  const client = await withFiles({})
  client.open(openPolicy('[]'), open)
  client.open(isolated('web'), POLICY)
  assert.deepEqual(await codes(client), [])
  client.change(2, [{ text: openPolicy('[{}]') }], open)
  assert.deepEqual(await codes(client), ['netpol/deny-expected'])
})

test('A client that does not request diagnostics gets new ones for other open files', async () => {
  const client = await withFiles({}, { capabilities: PLAIN })
  client.open(openPolicy('[]'), open)
  client.open(isolated('web'), POLICY, 7)
  assert.deepEqual(await client.pushed(7, POLICY), [])
  client.published.length = 0
  client.change(2, [{ text: openPolicy('[{}]') }], open)
  const found = await client.pushed(7, POLICY)
  assert.deepEqual(
    found.map(({ code }) => code),
    ['netpol/deny-expected'],
  )
})

/** Unsaved text is discarded, and the file, if there is one, applies again. */
const close = (client: TestClient, uri: string) =>
  client.connection.sendNotification('textDocument/didClose', { textDocument: { uri } })

test('After a file is closed unsaved, its saved content applies again, also for other open files', async () => {
  const client = await withFiles({ [open]: openPolicy('[{}]') }, { capabilities: PLAIN })
  client.open(openPolicy('[]'), open)
  client.open(isolated('web'), POLICY, 7)
  await ask(client, REQUEST)
  assert.deepEqual(await client.pushed(7, POLICY), [])
  // A further report can still be on its way, so this waits for one more answer.
  await ask(client, REQUEST)
  client.published.length = 0
  await close(client, open)
  const found = await client.pushed(7, POLICY)
  assert.deepEqual(
    found.map(({ code }) => code),
    ['netpol/deny-expected'],
  )
})

test('A client that requests diagnostics is asked to refresh when a file is closed', async () => {
  const client = await withFiles({})
  client.open(openPolicy('[{}]'), open)
  client.open(isolated('web'), POLICY)
  assert.deepEqual(await codes(client), ['netpol/deny-expected'])
  client.asked.length = 0
  await close(client, open)
  await ask(client, REQUEST)
  assert.ok(client.asked.includes('workspace/diagnostic/refresh'))
  assert.deepEqual(await codes(client), [])
})

const folder = mkdtempSync(join(tmpdir(), 'whichrule-workspace-'))
afterAll(() => rmSync(folder, { recursive: true }))

test('Folders with their own configuration are separate, and ignored files are not read', async () => {
  const write = (path: string, text: string) => {
    mkdirSync(join(folder, path, '..'), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  write('one/.whichrule.yaml', 'ignore: [old]\npresets: [security]\n')
  write('one/pods.yaml', `${deployment('web')}---\n${deployment('apis')}`)
  write('one/old/pods.yaml', deployment('api'))
  write('two/pods.yaml', `${deployment('api')}---\n${deployment('webs')}`)
  write('two/node_modules/x/pods.yaml', deployment('web'))
  const uri = pathToFileURL(join(folder, 'one/policy.yaml')).href
  const client = await startClient({
    host: createNodeEnvironment(undefined),
    workspaceFolders: [pathToFileURL(folder).href],
  })
  client.open(policy('web', 80), uri)
  await ask(client, REQUEST, uri)
  assert.deepEqual(await codes(client, uri), ['netpol/unprotected-workloads', 'netpol/selects-no-pods'])
  const second = pathToFileURL(join(folder, 'two/policy.yaml')).href
  client.open(policy('web', 80), second)
  assert.deepEqual(await codes(client, second), ['netpol/selects-no-pods'])
})

test('A client provides files to a server without file access', async () => {
  const client = await startClient(
    { initializationOptions: { files: true }, workspaceFolders: ['vscode-vfs://host/repo'] },
    connection => {
      connection.onRequest(FilesRequest, () => ({ uris: ['vscode-vfs://host/repo/pods.yaml'] }))
      connection.onRequest(FileRequest, () => ({ text: `${deployment('webs')}---\n${deployment('api')}` }))
    },
  )
  const uri = 'vscode-vfs://host/repo/policy.yaml'
  client.open(policy('web', 80), uri)
  await ask(client, REQUEST, uri)
  assert.deepEqual(await codes(client, uri), ['netpol/selects-no-pods'])
})

test('Patches are not whole objects, from the moment that a kustomization names them', async () => {
  const patch = `${ROOT}/prod/patch.yaml`
  const kustomization = `${ROOT}/prod/kustomization.yaml`
  const text = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: viewers}
subjects: [{kind: Group, name: staff}]
`
  const files: Record<string, string> = { [patch]: text, [kustomization]: 'resources: [../base]\n' }
  const client = await withFiles(files)
  client.open(text, patch)
  await ask(client, 'get pods', patch)
  assert.deepEqual(await codes(client, patch), ['apiserver/not-supported', 'apiserver/required'])
  client.open('patches: [{path: patch.yaml}]\n', kustomization)
  assert.deepEqual(await codes(client, patch), [])
})

test('An expectation depends on a missing resource until it exists, even without supported objects', async () => {
  const files: Record<string, string> = {
    [`${ROOT}/kustomization.yaml`]: 'resources: [pods.yaml, policies/web.yaml, secret.yaml]\n',
    [`${ROOT}/pods.yaml`]: [deployment('web'), deployment('api')].join('---\n'),
  }
  const client = await withFiles(files)
  client.open(`# expect: ${REQUEST} => denied\n${isolated('web')}`, POLICY)
  const hasFailed = async () => (await codes(client)).some(code => String(code).startsWith('expect/'))
  assert.match(
    (await verdict(client)) ?? '',
    /^Denied by these files: .*ingress.*\. Not read: the objects from .*secret.yaml/,
  )
  assert.ok(await hasFailed())
  files[`${ROOT}/secret.yaml`] = 'apiVersion: v1\nkind: Secret\nmetadata: {name: web}\n'
  await changed(client, `${ROOT}/secret.yaml`)
  assert.match((await verdict(client)) ?? '', /^Denied: .*[Ii]ngress/)
  assert.ok(!(await hasFailed()))
})
