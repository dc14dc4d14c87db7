import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { onTestFinished, test } from 'vitest'
import type { LogMessageParams, ShowMessageParams } from 'vscode-languageserver'
import type { Environment } from '../../server/src/lsp/files/environment.ts'
import { createNodeEnvironment } from '../../server/src/lsp/node/node-host.ts'
import { WorkloadsRequest } from '../../server/src/lsp/protocol.ts'
import { startClient } from '../support/lsp/client.ts'

const pod = (name: string) => `apiVersion: v1\nkind: Pod\nmetadata: { name: ${name}, namespace: shop }\n`

/**
 * Loads a workspace. Returns the workloads known for an open file afterward, and the messages that the server sent
 * while loading.
 */
async function readWorkspace(root: string, host: Partial<Environment>) {
  const logged: string[] = []
  const shown: string[] = []
  const client = await startClient({ host, workspaceFolders: [root] }, connection => {
    connection.onNotification('window/logMessage', ({ message }: LogMessageParams) => void logged.push(message))
    connection.onNotification('window/showMessage', ({ message }: ShowMessageParams) => void shown.push(message))
  })
  const uri = `${root}/open.yaml`
  client.open(pod('open'), uri)
  const found = await client.connection.sendRequest(WorkloadsRequest, { textDocument: { uri } })
  return { workloads: found?.workloads, logged, shown }
}

test('pipes, devices and large files next to a manifest are not read, and the log names large ones', {
  timeout: 30_000,
}, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-unread-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const root = pathToFileURL(folder).href
  writeFileSync(join(folder, 'a.yaml'), pod('a'))
  execFileSync('mkfifo', [join(folder, 'b.yaml')])
  symlinkSync('/dev/zero', join(folder, 'c.yaml'))
  symlinkSync('d.yaml', join(folder, 'd.yaml'))
  writeFileSync(join(folder, 'e.yaml'), pod('e') + '#'.repeat(50_000_000))
  writeFileSync(join(folder, 'f.yaml'), pod('f'))
  const host = createNodeEnvironment(undefined)
  const { workloads, logged, shown } = await readWorkspace(root, host)
  assert.deepEqual(workloads, ['shop/Pod/a', 'shop/Pod/f', 'shop/Pod/open'])
  assert.deepEqual(logged, [`${root}/e.yaml was skipped: it is larger than 50 MB.`])
  // Like the command line, the search leaves out pipes and devices. A file watcher can still report them.
  await assert.rejects(async () => host.files?.read(`${root}/b.yaml`), /not a regular file/)
  await assert.rejects(async () => host.files?.read(`${root}/c.yaml`), /a link to a place outside the folder/)
  assert.deepEqual(shown, [])
})

test('manifests beyond a total size are not read, and a message says so once', async () => {
  const root = 'file:///work'
  const names = Array.from({ length: 25 }, (_, i) => String.fromCharCode(97 + i))
  const comment = '#'.repeat(990_000)
  const files = {
    list: async () => names.map(name => `${root}/${name}.yaml`),
    read: async (uri: string) => `${pod(uri.slice(-6, -5))}${comment}`,
  }
  const { workloads, logged, shown } = await readWorkspace(root, { files })
  assert.deepEqual(
    workloads,
    [...names.slice(0, 20), 'open'].sort().map(name => `shop/Pod/${name}`),
  )
  assert.deepEqual(
    logged,
    names.slice(20).map(name => `${root}/${name}.yaml was skipped: the manifests of the workspace are too large.`),
  )
  assert.equal(shown.length, 1)
  assert.match(shown[0] ?? '', /more than 20 MB.* list them under "ignore"/)
})
