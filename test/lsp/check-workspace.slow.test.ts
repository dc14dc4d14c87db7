import assert from 'node:assert/strict'
import { cpSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { test, vi } from 'vitest'
import {
  CancellationTokenSource,
  DidChangeWatchedFilesNotification,
  DidChangeWorkspaceFoldersNotification,
  DidCloseTextDocumentNotification,
  FileChangeType,
  HoverRequest,
  LSPErrorCodes,
  WorkDoneProgress,
} from 'vscode-languageserver'
import { root } from '../../scripts/paths.ts'
import type { Problem } from '../../server/src/api/problem.ts'
import { createNodeEnvironment } from '../../server/src/lsp/node/node-host.ts'
import { CheckWorkspaceRequest, FileRequest, FilesRequest } from '../../server/src/lsp/protocol.ts'
import { type Files, folderWith, runIn } from '../support/cli/in-process.ts'
import { type Setup, startClient, type TestClient } from '../support/lsp/client.ts'

const policy = (port: number | string, name = 'web') => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ${name}
  namespace: ${name}
spec:
  podSelector: {}
  ingress:
    - ports:
        - port: ${port}
`
const GOOD = policy(80)
const BAD = policy(70000)

const PROJECT: Files = {
  '.whichrule.yaml': 'ignore: [archive]\nrules:\n  no/such-rule: off\n',
  'archive/policy.yaml': BAD,
  'plain/policies.yaml': `${policy(80, 'first')}---\n${policy(70000, 'second')}`,
  'base/kustomization.yaml': 'resources: [policy.yaml]\n',
  'base/policy.yaml': GOOD,
  'prod/left-out.yaml': policy(70000, 'left-out'),
  'prod/kustomization.yaml': 'resources: [../base]\npatches:\n  - path: patch.yaml\n',
  'prod/patch.yaml': BAD,
  'shop/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  'shop/README.md': BAD,
  'shop/values.yaml': 'port: 70000\n',
  'shop/templates/policy.yaml': policy('{{ .Values.port }}', 'shop'),
  'shop/templates/extra.txt': policy(70001, 'extra'),
}

const toUri = (folder: string, path = ''): string => pathToFileURL(join(folder, path)).href

const openFolders = (folders: string[], setup: Setup = {}): Promise<TestClient> =>
  startClient({
    host: createNodeEnvironment(undefined),
    workspaceFolders: folders.map(folder => toUri(folder)),
    ...setup,
  })

/** As in a browser, the server asks the client for the files. */
const openWithoutFileSystem = (folder: string): Promise<TestClient> =>
  startClient({ initializationOptions: { files: true }, workspaceFolders: [toUri(folder)] }, connection => {
    const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    const uris = paths.filter(path => statSync(join(folder, path)).isFile()).map(path => toUri(folder, path))
    connection.onRequest(FilesRequest, () => ({ uris }))
    connection.onRequest(FileRequest, ({ uri }) => ({ text: readFileSync(fileURLToPath(uri), 'utf8') }))
  })

const check = ({ connection }: TestClient) => connection.sendRequest(CheckWorkspaceRequest, {})

/** The last diagnostics of each file. */
const listDiagnostics = ({ published }: TestClient) =>
  [...new Map(published.map(({ uri, diagnostics }) => [uri, diagnostics]))].flatMap(([uri, diagnostics]) =>
    diagnostics.map(diagnostic => ({ uri, ...diagnostic })),
  )

const eventually = (assertion: () => void): Promise<void> => vi.waitFor(assertion, { timeout: 60_000 })

const seeProblemsIn = (client: TestClient, uris: string[]): Promise<void> =>
  eventually(() =>
    assert.deepEqual(
      listDiagnostics(client)
        .map(({ uri }) => uri)
        .sort(),
      uris.toSorted(),
    ),
  )

const reportChange = ({ connection }: TestClient, uri: string, type: FileChangeType) =>
  connection.sendNotification(DidChangeWatchedFilesNotification.type, { changes: [{ uri, type }] })

const close = ({ connection }: TestClient, uri: string) =>
  connection.sendNotification(DidCloseTextDocumentNotification.type, { textDocument: { uri } })

test.for([
  ['the server', (folder: string) => openFolders([folder])],
  ['the client', openWithoutFileSystem],
] as const)('The problems are those of "whichrule check" if %s reads the files', async ([, open]) => {
  const folder = folderWith(PROJECT)
  cpSync(join(root, 'examples/operator'), join(folder, 'operator'), { recursive: true })
  const { stdout } = await runIn(folder, ['check', '--format', 'json', '--severity', 'information', '.'])
  const problems: Problem[] = JSON.parse(stdout).problems
  const withProblems = new Set(problems.map(({ uri }) => uri.split('/')[0]))
  assert.deepEqual([...withProblems].sort(), ['.whichrule.yaml', 'operator', 'plain', 'prod', 'shop'])

  const client = await open(folder)
  const { errors, warnings, informational } = await check(client)
  assert.equal(errors + warnings + informational, problems.length)
  const expected = problems.map(({ uri, range, rule, message }) => [toUri(folder, uri), range, rule, message])
  const sorted = (rows: unknown[]) => rows.map(row => JSON.stringify(row)).sort()
  await eventually(() => {
    const sent = listDiagnostics(client).map(({ uri, range, code, message }) => [uri, range, code, message])
    assert.deepEqual(sorted(sent), sorted(expected))
  })
})

test('Unsaved text counts until it is discarded, and a saved repair stays after the file is closed', async () => {
  const folder = folderWith({ 'bad.yaml': BAD, 'good.yaml': policy(80, 'db') })
  const [bad, good] = [toUri(folder, 'bad.yaml'), toUri(folder, 'good.yaml')]
  const client = await openFolders([folder])
  client.open(GOOD, bad)
  client.open(policy(70000, 'db'), good)
  await check(client)
  await seeProblemsIn(client, [good])
  await close(client, bad)
  await close(client, good)
  await seeProblemsIn(client, [bad])

  client.open(BAD, bad)
  client.change(2, [{ text: GOOD }], bad)
  writeFileSync(join(folder, 'bad.yaml'), GOOD)
  await close(client, bad)
  await seeProblemsIn(client, [])
})

test('A problem disappears if another file repairs it, and if its file or folder is deleted', async () => {
  const folder = folderWith({
    'shop/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
    'shop/values.yaml': 'port: 70000\n',
    'shop/templates/policy.yaml': policy('{{ .Values.port }}', 'shop'),
    'bad.yaml': BAD,
    'db/bad.yaml': policy(70000, 'db'),
  })
  const [template, bad, inFolder] = [
    toUri(folder, 'shop/templates/policy.yaml'),
    toUri(folder, 'bad.yaml'),
    toUri(folder, 'db/bad.yaml'),
  ]
  const client = await openFolders([folder])
  await check(client)
  await seeProblemsIn(client, [template, bad, inFolder])
  writeFileSync(join(folder, 'shop/values.yaml'), 'port: 80\n')
  await reportChange(client, toUri(folder, 'shop/values.yaml'), FileChangeType.Changed)
  await seeProblemsIn(client, [bad, inFolder])
  rmSync(join(folder, 'bad.yaml'))
  await reportChange(client, bad, FileChangeType.Deleted)
  await seeProblemsIn(client, [inFolder])
  rmSync(join(folder, 'db'), { recursive: true })
  await reportChange(client, toUri(folder, 'db'), FileChangeType.Deleted)
  await seeProblemsIn(client, [])
})

test('The next check finds changes that no watcher has reported', async () => {
  const folder = folderWith({ 'old/bad.yaml': BAD })
  const client = await openFolders([folder])
  await check(client)
  renameSync(join(folder, 'old'), join(folder, 'new'))
  assert.equal((await check(client)).files, 1)
  await seeProblemsIn(client, [toUri(folder, 'new/bad.yaml')])
})

test('Each folder has its own settings, and loses its problems when it is removed', async () => {
  const addFolder = () => folderWith({ 'bad.yaml': BAD })
  const [kept, removed, disabled] = [addFolder(), addFolder(), addFolder()]
  const configuration = (uri = '') => ({ enable: !uri.startsWith(toUri(disabled)) })
  const client = await openFolders([kept, removed, disabled], { configuration })
  assert.equal((await check(client)).files, 2)
  await seeProblemsIn(client, [toUri(kept, 'bad.yaml'), toUri(removed, 'bad.yaml')])
  const event = { added: [], removed: [{ uri: toUri(removed), name: 'removed' }] }
  await client.connection.sendNotification(DidChangeWorkspaceFoldersNotification.type, { event })
  await seeProblemsIn(client, [toUri(kept, 'bad.yaml')])
})

test('The result names the files and targets that were not checked', async () => {
  const files = {
    'memory:/w/prod/kustomization.yaml': 'resources: [missing.yaml]\n',
    'memory:/w/large.yaml': undefined,
  }
  const client = await startClient(
    { initializationOptions: { files: true }, workspaceFolders: ['memory:/w'] },
    connection => {
      connection.onRequest(FilesRequest, () => ({ uris: Object.keys(files) }))
      connection.onRequest(FileRequest, ({ uri }) => {
        const text = files[uri as keyof typeof files]
        if (text === undefined) throw new Error('it is too large')
        return { text }
      })
    },
  )
  const { files: checked, unread, incomplete } = await check(client)
  assert.equal(checked, 1)
  assert.deepEqual(
    unread.map(({ uri }) => uri),
    ['memory:/w/large.yaml'],
  )
  assert.match(JSON.stringify(incomplete), /^\[{"name":"prod","gaps":\["[^"]*missing.yaml/)
})

test('A hover is answered during the check, which reports its progress and can be canceled', async () => {
  const count = 300
  const files = Array.from({ length: count }, (_, index) => [`${index}.yaml`, policy(70000, `team-${index}`)])
  const folder = folderWith(Object.fromEntries(files))
  const client = await openFolders([folder])
  const { connection } = client
  const uri = toUri(folder, '0.yaml')
  client.open(policy(70000, 'team-0'), uri)
  const canceling = new CancellationTokenSource()
  const firstReport = new Promise(resolve =>
    connection.onProgress(WorkDoneProgress.type, 'check', step => {
      if (step.kind === 'report') resolve(step.message)
    }),
  )
  const checking = connection.sendRequest(CheckWorkspaceRequest, { workDoneToken: 'check' }, canceling.token)
  assert.equal(await firstReport, `1 of ${count}`)
  const position = { line: 6, character: 4 }
  assert(await connection.sendRequest(HoverRequest.type, { textDocument: { uri }, position }))
  canceling.cancel()
  await assert.rejects(checking, { code: LSPErrorCodes.RequestCancelled })
  assert(listDiagnostics(client).length < count)
})
