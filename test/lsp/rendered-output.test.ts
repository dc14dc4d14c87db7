/** The editor judges a template by its output, as `check` does. */
import assert from 'node:assert/strict'
import { test, vi } from 'vitest'
import { BaselineNotification, FileRequest, FilesRequest } from '../../server/src/lsp/protocol.ts'
import { readCase } from '../support/cli/case-file.ts'
import { startClient } from '../support/lsp/client.ts'

const FOLDER = 'memory:/repository'

/** Opens a file of a case. `changed` replaces files, whose texts in the case are then the baseline. */
async function expectCodes(name: string, path: string, codes: string[], changed: Record<string, string> = {}) {
  const original = new Map(Array.from(readCase(`check/${name}`).files, ([file, text]) => [file, text.toString()]))
  const toUri = (file: string) => `${FOLDER}/${file}`
  const files = new Map([...original, ...Object.entries(changed)].map(([file, text]) => [toUri(file), text]))
  const client = await startClient(
    { initializationOptions: { files: true }, workspaceFolders: [FOLDER] },
    connection => {
      connection.onRequest(FilesRequest, () => ({ uris: [...files.keys()] }))
      connection.onRequest(FileRequest, ({ uri }) => ({ text: files.get(uri) ?? '' }))
    },
  )
  const earlier = Object.keys(changed).map(file => [toUri(file), { text: original.get(file) ?? '' }] as const)
  await client.connection.sendNotification(BaselineNotification, { files: Object.fromEntries(earlier) })
  client.open(files.get(toUri(path)) ?? '', toUri(path))
  await vi.waitFor(
    async () => {
      const report = await client.pull(undefined, toUri(path))
      assert(report.kind === 'full')
      assert.deepEqual(
        report.items.filter(({ severity }) => severity === 1).map(({ code }) => code),
        codes,
      )
    },
    { timeout: 30_000 },
  )
}

test('a value that changes an immutable field is an error in the unchanged template', () =>
  expectCodes('charts/value-changes-an-immutable-field', 'chart/templates/driver.yaml', ['csi/immutable-change'], {
    'chart/values.yaml': 'attach: true\nrepublish: false\n',
  }))

test('valid output overrules a syntax error in the text', () =>
  expectCodes('template-mistakes/action-prints-a-block-indicator', 'templates/role.yaml', []))

test('a workload gets its syntax error once', () =>
  expectCodes('syntax-errors/workload-syntax-in-a-folder', 'app.yaml', ['yaml/syntax']))
