import assert from 'node:assert/strict'
import { type ChildProcess, fork, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { onTestFinished, test } from 'vitest'
import {
  createProtocolConnection,
  IPCMessageReader,
  IPCMessageWriter,
  type ProtocolConnection,
  StreamMessageReader,
  StreamMessageWriter,
} from 'vscode-languageserver/node'
import type { AllowResult, LogResult, PermissionsResult } from '../../server/src/lsp/protocol.ts'

const built = (path: string) => fileURLToPath(new URL(`../../server/${path}`, import.meta.url))

const SERVER = built('dist/lsp/server.js')

/** Every way to start the server over standard input and output. */
const STDIO: Record<string, string[]> = {
  'whichrule-language-server --stdio': [built('bin/whichrule-language-server.cjs'), '--stdio'],
  'whichrule lsp --stdio': [built('bin/whichrule.mjs'), 'lsp', '--stdio'],
}

function start(args: string[]): { server: ChildProcess; connection: ProtocolConnection } {
  const server = spawn(process.execPath, args, { stdio: ['pipe', 'pipe', 'inherit'] })
  assert.ok(server.stdin && server.stdout)
  const connection = createProtocolConnection(
    new StreamMessageReader(server.stdout),
    new StreamMessageWriter(server.stdin),
  )
  connection.listen()
  return { server, connection }
}

const initialize = (connection: ProtocolConnection, processId: number | null = process.pid) =>
  connection.sendRequest<{ serverInfo: { name: string } }>('initialize', {
    processId,
    rootUri: null,
    capabilities: { textDocument: { diagnostic: {} } },
  })

async function exitOf(server: ChildProcess): Promise<number | null> {
  if (server.exitCode !== null) return server.exitCode
  const [code] = await once(server, 'exit')
  return code
}

const POLICY = { uri: 'file:///p.yaml', languageId: 'yaml', version: 1, text: 'kind: Policy\nrules:\n- level: Odd\n' }

for (const [words, args] of Object.entries(STDIO)) {
  test(`${words} answers, and ends with 0 after shutdown and exit`, async () => {
    const { server, connection } = start(args)
    assert.equal((await initialize(connection)).serverInfo.name, 'whichrule')
    await connection.sendNotification('textDocument/didOpen', { textDocument: POLICY })
    const textDocument = { uri: POLICY.uri }
    const { items } = await connection.sendRequest<{ items: unknown[] }>('textDocument/diagnostic', { textDocument })
    assert.ok(items.length > 0)
    await connection.sendRequest('shutdown')
    await connection.sendNotification('exit')
    assert.equal(await exitOf(server), 0)
  })

  test(`${words} ends with 1 after exit without shutdown`, async () => {
    const { server, connection } = start(args)
    await initialize(connection)
    await connection.sendNotification('exit')
    assert.equal(await exitOf(server), 1)
  })

  test(`${words} ends when its standard input is closed`, async () => {
    const { server, connection } = start(args)
    await initialize(connection)
    server.stdin?.end()
    assert.equal(await exitOf(server), 1)
  })
}

for (const [when, status] of [
  ['without a shutdown', 1],
  ['after a shutdown', 0],
] as const) {
  test(`whichrule lsp --socket ends with ${status} if the socket is closed ${when}`, async () => {
    const editor = createServer().listen(0, '127.0.0.1')
    onTestFinished(() => void editor.close())
    await once(editor, 'listening')
    const address = editor.address()
    assert.ok(address && typeof address === 'object')
    const server = spawn(process.execPath, [built('bin/whichrule.mjs'), 'lsp', `--socket=${address.port}`])
    const [socket] = (await once(editor, 'connection')) as [Socket]
    const connection = createProtocolConnection(new StreamMessageReader(socket), new StreamMessageWriter(socket))
    connection.listen()
    await initialize(connection, null)
    if (status === 0) await connection.sendRequest('shutdown')
    socket.end()
    assert.equal(await exitOf(server), status)
  })
}

test('whichrule lsp --stdio starts without the program of the command line', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-server-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const file of ['bin/whichrule.mjs', 'bin/start.cjs', 'dist/lsp/server.js'])
    cpSync(built(file), join(folder, file))
  const { server, connection } = start([join(folder, 'bin/whichrule.mjs'), 'lsp', '--stdio'])
  assert.equal((await initialize(connection)).serverInfo.name, 'whichrule')
  await connection.sendNotification('exit')
  assert.equal(await exitOf(server), 1)
})

test("The server ends if its client's process has died", async () => {
  const parent = spawn(process.execPath, ['-e', ''])
  await once(parent, 'exit')
  const { server, connection } = start([SERVER, '--stdio'])
  await initialize(connection, parent.pid ?? null)
  assert.equal(await exitOf(server), 1)
})

test('The server answers over the IPC channel of the process that forked it', async () => {
  const server = fork(SERVER, ['--node-ipc'])
  const connection = createProtocolConnection(new IPCMessageReader(server), new IPCMessageWriter(server))
  connection.listen()
  assert.equal((await initialize(connection)).serverInfo.name, 'whichrule')
  await connection.sendRequest('shutdown')
  await connection.sendNotification('exit')
  assert.equal(await exitOf(server), 0)
})

test('The server reads audit logs, and says which of them it cannot read', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-server-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const log = join(folder, 'audit.log')
  const event = { kind: 'Event', apiVersion: 'audit.k8s.io/v1', level: 'Metadata', stage: 'ResponseComplete' }
  writeFileSync(
    log,
    `${JSON.stringify({ ...event, requestURI: '/version', verb: 'get', user: { username: 'alice' } })}\n`,
  )
  const { server, connection } = start([SERVER, '--stdio'])
  await initialize(connection)
  const text = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- level: Metadata\n'
  await connection.sendNotification('textDocument/didOpen', { textDocument: { ...POLICY, text } })
  const files = [log, join(folder, 'gone.log')].map(path => ({ uri: pathToFileURL(path).href }))
  const params = { textDocument: { uri: POLICY.uri }, files }
  const { rows, problems } = await connection.sendRequest<LogResult>('whichrule/auditLog', params)
  assert.deepEqual(
    rows.map(({ what, share }) => `${what}: ${share}`),
    ['rule 1: 100.0%', 'get /version by alice: 100.0%'],
  )
  assert.match(problems.join(), /^[^,]*gone\.log cannot be read completely: no such file or directory\.$/)
  await connection.sendRequest('shutdown')
  await connection.sendNotification('exit')
  assert.equal(await exitOf(server), 0)
})

test('The server marks the unused permissions of a user, and returns the edit that removes them', async () => {
  const example = (name: string) => new URL(`../../examples/unused-permissions/${name}`, import.meta.url)
  const { connection } = start([SERVER, '--stdio'])
  await initialize(connection)
  for (const url of [example('audit-policy.yaml'), example('access.yaml')]) {
    const textDocument = { ...POLICY, uri: url.href, text: readFileSync(url, 'utf8') }
    await connection.sendNotification('textDocument/didOpen', { textDocument })
  }
  const logs = { files: [{ uri: example('audit.log').href }], selectedAt: 0 }
  const params = { textDocument: { uri: example('access.yaml').href }, user: 'shop/web', logs }
  const { usage } = await connection.sendRequest<PermissionsResult>('whichrule/permissions', params)
  assert.deepEqual(
    usage?.unused.map(({ text, place }) => [text, place?.range.start.line]),
    [['delete on secrets in Role shop/web', 15]],
  )
  const { edits } = await connection.sendRequest<AllowResult>('whichrule/prune', params)
  assert.deepEqual(
    edits.map(({ title, files }) => [title, files.map(({ uri }) => uri)]),
    [['Remove 1 unused permission', [example('access.yaml').href]]],
  )
})

test('The server reads a folder of exports, with an audit policy that is outside of the workspace', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-server-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const read = (name: string) =>
    readFileSync(new URL(`../../examples/unused-permissions/${name}`, import.meta.url), 'utf8')
  const events = read('audit.log')
    .trim()
    .split('\n')
    .map(message => ({ message }))
  writeFileSync(join(folder, 'export.json'), JSON.stringify({ events }))
  writeFileSync(join(folder, 'policy.yaml'), read('audit-policy.yaml'))
  const { connection } = start([SERVER, '--stdio'])
  await initialize(connection)
  await connection.sendNotification('textDocument/didOpen', { textDocument: { ...POLICY, text: read('access.yaml') } })
  const toUri = (name: string) => ({ uri: pathToFileURL(join(folder, name)).href })
  const params = { textDocument: { uri: POLICY.uri }, user: 'shop/web', logs: { files: [toUri('')], selectedAt: 0 } }
  const ask = async (auditPolicy?: object) =>
    (await connection.sendRequest<PermissionsResult>('whichrule/permissions', { ...params, auditPolicy })).usage
  assert.equal((await ask())?.needsAuditPolicy, true)
  assert.equal((await ask(toUri('policy.yaml')))?.unused.length, 1)
  assert.match(String((await ask(toUri('gone.yaml')))?.sentences), /gone\.yaml cannot be read: no such file/)
})

for (const [name, bytes] of Object.entries({
  'that are no JSON': 'Content-Length: 7\r\n\r\n{"a": b',
  'that are no message': 'Content-Length: 2\r\n\r\n[]',
  'without a method': 'Content-Length: 2\r\n\r\n{}',
  'with null for their id': 'Content-Length: 44\r\n\r\n{"jsonrpc":"2.0","id":null,"method":"hello"}',
})) {
  test(`The server survives bytes ${name}`, async () => {
    const { server, connection } = start([SERVER, '--stdio'])
    await initialize(connection)
    server.stdin?.write(bytes)
    await connection.sendRequest('shutdown')
    await connection.sendNotification('exit')
    assert.equal(await exitOf(server), 0)
  })
}

test('Without a transport, the server reports what is missing', async () => {
  const server = spawn(process.execPath, [SERVER])
  const [output] = await once(server.stderr, 'data')
  assert.match(String(output), /--stdio/)
  assert.equal(await exitOf(server), 2)
})

test('The server prints its version', async () => {
  const server = spawn(process.execPath, [SERVER, '--version'])
  const [output] = await once(server.stdout, 'data')
  assert.match(String(output), /^\d+\.\d+\.\d+\n$/)
  assert.equal(await exitOf(server), 0)
})

test('a configuration file that cannot be read is named in the log, and a message says so', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-configuration-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  mkdirSync(join(folder, '.whichrule.yaml'))
  const { server, connection } = start([SERVER, '--stdio'])
  const said: string[] = []
  for (const method of ['window/logMessage', 'window/showMessage'])
    connection.onNotification(method, ({ message }: { message: string }) => void said.push(message))
  await initialize(connection)
  const textDocument = { ...POLICY, uri: pathToFileURL(join(folder, 'p.yaml')).href }
  await connection.sendNotification('textDocument/didOpen', { textDocument })
  await connection.sendRequest('textDocument/diagnostic', { textDocument: { uri: textDocument.uri } })
  assert.equal(said.length, 2)
  assert.match(said[0] ?? '', /\.whichrule\.yaml cannot be read: it is a folder\.$/)
  assert.match(said[1] ?? '', /^Whichrule cannot read a \.whichrule\.yaml/)
  await connection.sendRequest('shutdown')
  await connection.sendNotification('exit')
  assert.equal(await exitOf(server), 0)
})

test('The server continues after broken JSON, and ends after a header without a length', async () => {
  const { server, connection } = start([SERVER, '--stdio'])
  server.stdin?.write('Content-Length: 1\r\n\r\n{')
  await initialize(connection)
  server.stdin?.end('Content-Type: text\r\n\r\n{}')
  assert.equal(await exitOf(server), 2)
})
