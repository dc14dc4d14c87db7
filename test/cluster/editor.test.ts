import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { onTestFinished, test, vi } from 'vitest'
import { newestVersion } from '../../scripts/vscode/versions.ts'
import { eventually, startVsCode, type VsCode, withWindow } from '../editor/vscode/index.ts'
import { pathWithRenderers } from './control-plane/renderers.ts'

const folder = fileURLToPath(new URL('../cases/projects/bookshop/files', import.meta.url))
const file = 'base/network-policies.yaml'

test('a user chooses an overlay, and answers are about what is deployed', { retry: 1 }, async () => {
  vi.stubEnv('PATH', await pathWithRenderers()).stubEnv('KUBECONFIG', '/dev/null')
  const { address, stop } = await startVsCode({ version: newestVersion })
  onTestFinished(stop)
  await withWindow(address, { folder, file }, async code => {
    await eventually(async () => assert.equal(await status(code), 'files'))
    await code.run('Whichrule: Explain...')
    await code.input.answer('bookshop/catalog -> bookshop/database 5432')
    await eventually(async () => assert.match(await verdict(code), /^Allowed by/))
    await code.input.openBy(() => item(code).click())
    await eventually(async () => {
      const { rows } = await code.input.read()
      assert.ok(rows.includes('overlays/production'), rows.join('\n'))
    })
    await code.screenshot('deployment-choices')
    await code.input.pick('overlays/production')
    await eventually(async () => assert.match(await verdict(code), /^Allowed by/))
    await eventually(async () => assert.equal(await status(code), 'overlays/production'))
    await code.screenshot('deployment-answer')
    await code.replace('port: 5432', 'port: 5433')
    // Answers about the files would already differ. kubectl only sees what is saved.
    await code.page.waitForTimeout(2_000)
    assert.match(await verdict(code), /^Allowed by/)
    await code.save(file)
    await eventually(async () => assert.match(await verdict(code), /^Denied/))
    await code.input.openBy(() => item(code).click())
    await code.input.pick('Open Rendered Manifests')
    await eventually(async () => assert.match((await code.lines()).map(({ text }) => text).join('\n'), /apiVersion/))
    await code.screenshot('deployment-rendered')
  })
})

const item = ({ page }: VsCode) => page.locator('[id$="whichrule.deployment"] a').first()
const status = async (code: VsCode) => (await item(code).textContent())?.trim()
const verdict = async (code: VsCode) =>
  (await code.tree('Whichrule')).find(({ label }) => label === 'Network')?.description ?? ''
