import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { onTestFinished, test } from 'vitest'
import { newestVersion } from '../../scripts/vscode/versions.ts'
import { eventually, startVsCode, type VsCode, withWindow } from './vscode/index.ts'

const folder = fileURLToPath(new URL('../cases/projects/bookshop/files', import.meta.url))
const file = 'base/network-policies.yaml'

test('a user chooses an overlay, and answers follow unsaved edits', async () => {
  const { address, stop } = await startVsCode({ version: newestVersion })
  onTestFinished(stop)
  await withWindow(address, { folder, file }, async code => {
    await eventually(async () => assert.equal(await status(code), '2 targets'))
    await code.explainText('bookshop/catalog -> bookshop/database 5432')
    await eventually(async () => assert.match(await verdict(code), /^Allowed/))
    await code.input.openBy(() => item(code).click())
    await eventually(async () => {
      const { rows } = await code.input.read()
      assert.ok(
        rows.some(row => row.includes('overlays/production')),
        rows.join('\n'),
      )
    })
    await code.screenshot('target-choices')
    await code.input.pick('overlays/production')
    await eventually(async () => assert.match(await verdict(code), /^Allowed/))
    await eventually(async () => assert.equal(await status(code), 'overlays/production'))
    await code.screenshot('target-answer')
    await code.replace('port: 5432', 'port: 5433')
    await eventually(async () => assert.match(await verdict(code), /^Denied/))
  })
})

const item = ({ page }: VsCode) => page.locator('[id$="whichrule.target"] a').first()
const status = async (code: VsCode) => (await item(code).textContent())?.trim()
const verdict = async (code: VsCode) => (await code.answer())[0]?.label ?? ''
