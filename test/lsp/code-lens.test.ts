import assert from 'node:assert/strict'
import { test } from 'vitest'
import { CodeLensRequest, CodeLensResolveRequest } from 'vscode-languageserver'
import { inFile, openShop, type ShopFile } from './shop.ts'

const FILES: ShopFile[] = ['network', 'audit', 'role', 'people', 'account', 'driver', 'guarded']

test.each(FILES)('The only lens in %s.yaml is "Explain match"', async file => {
  const { connection } = await openShop({}, { codeLens: true })
  const [lens, ...others] = (await connection.sendRequest(CodeLensRequest.type, inFile(file))) ?? []
  assert.ok(lens && others.length === 0)
  const { command } = await connection.sendRequest(CodeLensResolveRequest.type, lens)
  assert.deepEqual(command, {
    title: 'Explain match',
    command: 'whichrule.explain',
    arguments: [inFile(file).textDocument.uri, lens.range.start],
  })
})

test('There are no lenses unless the setting is on', async () => {
  for (const settings of [{ codeLens: false }, {}]) {
    const { connection } = await openShop({}, settings)
    assert.deepEqual(await connection.sendRequest(CodeLensRequest.type, inFile('audit')), [])
  }
})
