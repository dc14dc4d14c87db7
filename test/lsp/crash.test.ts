import assert from 'node:assert/strict'
import { test, vi } from 'vitest'
import { LogMessageNotification } from 'vscode-languageserver'
import { connect, URI } from '../support/lsp/client.ts'

const CRASH = /^Whichrule \d\S+\nError: broken\n +at /

/** Starts a server whose host throws after the initialization. */
async function startServer() {
  let isBroken = false
  const failIfBroken = (): undefined => {
    if (isBroken) throw new Error('broken')
  }
  const { connection } = connect({ setFolders: failIfBroken, configurationFor: failIfBroken })
  const log: string[] = []
  connection.onNotification(LogMessageNotification.type, ({ message }) => void log.push(message))
  await connection.sendRequest('initialize', { processId: null, rootUri: null, capabilities: {} })
  isBroken = true
  return { connection, log }
}

test("A request handler's error is logged with the version and the stack, and the request fails", async () => {
  const { connection, log } = await startServer()
  const params = { textDocument: { uri: `${URI}.go` }, position: { line: 0, character: 0 } }
  await assert.rejects(connection.sendRequest('textDocument/hover', params), /broken/)
  await vi.waitFor(() => assert.match(log[0] ?? '', CRASH), 30_000)
})

test("A notification handler's error is logged with the version and the stack", async () => {
  const { connection, log } = await startServer()
  await connection.sendNotification('workspace/didChangeWorkspaceFolders', { event: { added: [], removed: [] } })
  await vi.waitFor(() => assert.match(log[0] ?? '', CRASH), 30_000)
})

test('An intended rejection is not logged', async () => {
  const { connection, log } = await startServer()
  await assert.rejects(connection.sendRequest('unknown'))
  await connection.sendRequest('shutdown')
  assert.deepEqual(log, [])
})
