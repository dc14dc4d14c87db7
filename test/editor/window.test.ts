import assert from 'node:assert/strict'
import { test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { eventually, newestVersion, withVsCode } from './vscode/index.ts'
import { packedExtension } from './vsix.ts'

const folder = fileURLToPath(new URL('workspace', import.meta.url))
const vsix = await packedExtension()

test(`in VS Code ${newestVersion} the status says what a file is and for which Kubernetes, and changes that`, async () => {
  await withVsCode({ version: newestVersion, vsix, folder, file: 'policy.yaml' }, async code => {
    await eventually(async () =>
      assert.ok((await code.languageStatus.read()).includes('Audit policy · Kubernetes 1.37 no problems')),
    )
    await code.input.openBy(() => code.languageStatus.click('Change Version'))
    await code.input.answer('1.30')
    await eventually(async () =>
      assert.ok((await code.languageStatus.read()).includes('Audit policy · Kubernetes 1.30 no problems')),
    )
    await code.screenshot('status')
  })
})
