import assert from 'node:assert/strict'
import { test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { pathWithKubernetesTools } from '../install/kubernetes-tools.ts'
import { eventually, newestVersion, type VsCode, withVsCode } from './vscode/index.ts'
import { packedExtension } from './vsix.ts'

process.env.PATH = await pathWithKubernetesTools()
process.env.KUBECONFIG = '/dev/null'
const folder = fileURLToPath(new URL('../cases/projects/bookshop/files', import.meta.url))
const vsix = await packedExtension()
const file = 'base/network-policies.yaml'

test(`in VS Code ${newestVersion} a user chooses an overlay, and answers are about what is deployed`, async () => {
  await withVsCode({ version: newestVersion, vsix, folder, file }, async code => {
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
