import assert from 'node:assert/strict'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { test, vi } from 'vitest'
import {
  DefinitionRequest,
  DidChangeWatchedFilesNotification,
  FileChangeType,
  type FileEvent,
  HoverRequest,
} from 'vscode-languageserver'
import { root } from '../../scripts/paths.ts'
import { INPUT_LIMITS } from '../../server/src/base/limits.ts'
import { createNodeEnvironment } from '../../server/src/lsp/node/node-host.ts'
import {
  AllowRequest,
  ExplainRequest,
  FileRequest,
  FilesRequest,
  MarkerFixesRequest,
} from '../../server/src/lsp/protocol.ts'
import { startClient, type TestClient } from '../support/lsp/client.ts'

const EXAMPLE = join(root, 'examples/operator')
const FOLDER = 'memory:/operator'
const GO = `${FOLDER}/internal/controller/backup.go`
const ROLE = `${FOLDER}/config/rbac/role.yaml`
const DELETE_JOBS = 'delete jobs.batch -n shop --as backup-system/controller'

function readExample(): Map<string, string> {
  const paths = readdirSync(EXAMPLE, { recursive: true, encoding: 'utf8' })
  const files = paths.filter(path => statSync(join(EXAMPLE, path)).isFile())
  return new Map(
    files.map(path => [`${FOLDER}/${path.replaceAll('\\', '/')}`, readFileSync(join(EXAMPLE, path), 'utf8')]),
  )
}

const textOf = (uri: string): string => readExample().get(uri) ?? ''

/** A client that provides the files, as in a browser. */
async function openWorkspace(files = readExample()) {
  const readUris: string[] = []
  const warnings: unknown[] = []
  const setup = { initializationOptions: { files: true }, workspaceFolders: [FOLDER] }
  const client = await startClient(setup, connection => {
    connection.onNotification('window/showMessage', warning => void warnings.push(warning))
    connection.onRequest(FilesRequest, () => ({ uris: [...files.keys()] }))
    connection.onRequest(FileRequest, ({ uri }) => {
      readUris.push(uri)
      const text = files.get(uri)
      return text === undefined ? null : { text }
    })
  })
  const save = (uri: string, text: string | undefined) => {
    if (text === undefined) files.delete(uri)
    else files.set(uri, text)
    const changes: FileEvent[] = [{ uri, type: text === undefined ? FileChangeType.Deleted : FileChangeType.Changed }]
    return client.connection.sendNotification(DidChangeWatchedFilesNotification.type, { changes })
  }
  const explain = () =>
    client.connection.sendRequest(ExplainRequest, { textDocument: { uri: GO }, request: DELETE_JOBS })
  return { client, save, explain, readUris, warnings }
}

/** Waits until these are the last problems that were sent for a Go file, each as "LINE RULE". */
const seeProblems = ({ published }: TestClient, expected: string[], goUri = GO): Promise<void> =>
  vi.waitFor(
    () => {
      const diagnostics = published.findLast(({ uri }) => uri === goUri)?.diagnostics
      assert.deepEqual(
        diagnostics?.map(({ range, code }) => `${range.start.line + 1} ${code}`),
        expected,
      )
    },
    { timeout: 30_000 },
  )

const IGNORED_MARKER = '20 rbac/marker-without-effect'

test('a Go file on disk has its problems while no file is open', async () => {
  const folder = pathToFileURL(EXAMPLE).href
  const client = await startClient({ host: createNodeEnvironment(undefined), workspaceFolders: [folder] })
  await seeProblems(client, [IGNORED_MARKER], GO.replace(FOLDER, folder))
})

test('the problems follow the saved Go file and the generated role', async () => {
  const { client, save } = await openWorkspace()
  await seeProblems(client, [IGNORED_MARKER])
  await save(GO, textOf(GO).replace('create;patch\n', 'create;patch\n\n'))
  await seeProblems(client, ['20 rbac/generated-role-outdated'])
  await save(ROLE, `${textOf(ROLE)}- {apiGroups: [""], resources: [events], verbs: [create, patch]}\n`)
  await seeProblems(client, [])

  client.open(textOf(ROLE), ROLE)
  await seeProblems(client, ['20 rbac/generated-role-outdated'])
  client.change(2, [{ text: textOf(ROLE).replace('  - create\n', '') }], ROLE)
  await seeProblems(client, ['11 rbac/generated-role-outdated'])
  await save(GO, undefined)
  await seeProblems(client, [])
})

test('a fix comes with the saved text that it is for', async () => {
  const { client } = await openWorkspace()
  await seeProblems(client, [IGNORED_MARKER])
  const fixesAt = (line: number) => {
    const range = { start: { line, character: 0 }, end: { line, character: 0 } }
    return client.connection.sendRequest(MarkerFixesRequest, { textDocument: { uri: GO }, range })
  }
  const [fix] = await fixesAt(19)
  assert.equal(fix?.title, 'Move the marker above the declaration')
  assert.deepEqual(
    fix.files.map(({ uri, before }) => [uri, before]),
    [[GO, textOf(GO)]],
  )
  assert.deepEqual(await fixesAt(10), [])
})

test('the new event recorder is reported when it is saved, and its fix edits the marker and the role', async () => {
  const { client, save } = await openWorkspace()
  const main = `${FOLDER}/cmd/main.go`
  await save(`${FOLDER}/go.mod`, 'module backup\n\nrequire sigs.k8s.io/controller-runtime v0.23.0\n')
  await save(main, 'package main\n\nvar recorder = mgr.GetEventRecorder("backup")\n')
  await seeProblems(client, ['3 rbac/missing-permission'], main)
  const range = { start: { line: 2, character: 0 }, end: { line: 2, character: 0 } }
  const [fix] = await client.connection.sendRequest(MarkerFixesRequest, { textDocument: { uri: main }, range })
  assert.deepEqual(
    fix?.files.map(({ uri }) => uri),
    [GO, ROLE],
  )

  await save(`${FOLDER}/go.mod`, 'module backup\n\nrequire sigs.k8s.io/controller-runtime v0.22.0\n')
  await seeProblems(client, [], main)
})

test('a request is explained and allowed from a Go file', async () => {
  const { client, explain } = await openWorkspace()
  assert.match(JSON.stringify(await explain()), /generated from internal\/controller\/backup.go:11/)
  const allowed = await client.connection.sendRequest(AllowRequest, { textDocument: { uri: GO }, request: DELETE_JOBS })
  const files = allowed?.edits[0]?.files ?? []
  assert.deepEqual(files.map(({ uri }) => uri).sort(), [ROLE, GO])
  assert.match(files.find(({ uri }) => uri === GO)?.after ?? '', /resources=jobs,verbs=get;list;watch;create;delete/)
  assert.match(allowed?.edits[0]?.advice.join() ?? '', /is generated from markers/)
})

test('a rule of the generated role leads to its marker', async () => {
  const { client } = await openWorkspace()
  client.open(textOf(ROLE), ROLE)
  const atJobs = { textDocument: { uri: ROLE }, position: { line: 31, character: 5 } }
  assert.deepEqual(await client.connection.sendRequest(DefinitionRequest.type, atJobs), [
    { uri: GO, range: { start: { line: 10, character: 0 }, end: { line: 10, character: 76 } } },
  ])
  const hover = await client.connection.sendRequest(HoverRequest.type, atJobs)
  assert.ok(JSON.stringify(hover).includes(`(<${GO}#L11>)`))
})

test('the generated role is not renamed, because controller-gen would write the old name again', async () => {
  const { client } = await openWorkspace()
  client.open(textOf(ROLE), ROLE)
  const params = { textDocument: { uri: ROLE }, position: { line: 4, character: 10 }, newName: 'other' }
  await assert.rejects(client.connection.sendRequest('textDocument/rename', params), /controller-gen writes this role/)
})

test('Go files are only read when the workspace has a role, and never tests or vendored code', async () => {
  const goUris = [GO, `${FOLDER}/main_test.go`, `${FOLDER}/vendor/library/main.go`]
  const { client, save, explain, readUris } = await openWorkspace(new Map(goUris.map(uri => [uri, textOf(GO)])))
  await explain()
  assert.deepEqual(readUris, [])
  await save(ROLE, textOf(ROLE))
  await seeProblems(client, [IGNORED_MARKER])
  assert.deepEqual(readUris, [ROLE, GO])
})

test('Go files do not count for the limit on manifests', async () => {
  const tests = Array.from({ length: INPUT_LIMITS.workspaceFiles }, (_, n) => [`${FOLDER}/${n}_test.go`, ''] as const)
  const { client, warnings } = await openWorkspace(new Map([...tests, ...readExample()]))
  await seeProblems(client, [IGNORED_MARKER])
  assert.deepEqual(warnings, [])
})
