import assert from 'node:assert/strict'
import { test } from 'vitest'
import { CodeLensRequest, CodeLensResolveRequest } from 'vscode-languageserver'
import { inFile, openShop, SHOP, type ShopFile } from './shop.ts'

const CASES: [file: ShopFile, title: string, change?: [from: string, to: string]][] = [
  ['network', 'Selects cart and orders'],
  ['network', 'Explain match', ['tier: back', 'tier: front']],
  ['network', 'Explain match', ['matchLabels: {tier: back}', '']],
  ['audit', 'Records 42 of 42 sensitive operations'],
  [
    'audit',
    'Records 3 of 42 sensitive operations, and 21 more in part',
    ['- level: Metadata', '- {level: Metadata, verbs: [create]}'],
  ],
  ['audit', 'Show coverage', ['Metadata', '{{ .Values.level }}']],
  ['role', 'Used by 2 bindings, for User jun and ServiceAccount shop/builder'],
  ['role', 'No bindings', ['writer', 'other']],
  ['role', 'Show bindings', ['  namespace: shop\n', '']],
  ['people', 'Grants get on pods (core), and 1 more rule'],
  ['account', 'Bound to Role shop/writer'],
  ['driver', 'Used by cart'],
  ['driver', 'Explain match', ['vault', 'other']],
  ['guarded', 'In bucket basic'],
]

for (const [file, title, change] of CASES)
  test(`The last lens in ${file}.yaml says "${title}"${change ? ` without ${JSON.stringify(change[0])}` : ''}`, async () => {
    const { connection } = await openShop(change && { [file]: SHOP[file].replace(...change) }, { codeLens: true })
    const lenses = (await connection.sendRequest(CodeLensRequest.type, inFile(file))) ?? []
    const lens = lenses.at(-1)
    assert.ok(lens && lenses.length === (file === 'audit' || file === 'role' ? 2 : 1))
    assert.equal(lens.command, undefined, 'A title is only computed for a lens in view.')
    const { command } = await connection.sendRequest(CodeLensResolveRequest.type, lens)
    assert.equal(command?.title, title)
    const { uri } = inFile(file).textDocument
    assert.deepEqual(
      [command.command, command.arguments],
      file === 'audit'
        ? ['whichrule.showCoverage', [uri]]
        : [file === 'role' ? 'whichrule.showBindings' : 'whichrule.explain', [uri, lens.range.start]],
    )
  })

test('There are no lenses unless the setting is on', async () => {
  for (const settings of [{ codeLens: false }, {}]) {
    const { connection } = await openShop({}, settings)
    assert.deepEqual(await connection.sendRequest(CodeLensRequest.type, inFile('audit')), [])
  }
})
