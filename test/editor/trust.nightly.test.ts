import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { inject, onTestFinished, test } from 'vitest'
import { commitAll } from '../support/cli/case-folder.ts'
import { folderWith } from '../support/cli/in-process.ts'
import { podGrant } from '../support/small-projects.ts'
import { eventually, startVsCode, withWindow } from './vscode/index.ts'

const SETTINGS = {
  'git.enabled': true,
  'security.workspace.trust.enabled': true,
  'security.workspace.trust.startupPrompt': 'never',
}

test('What Changed names Restricted Mode, and works as soon as the folder is trusted', async () => {
  const folder = folderWith({ 'access.yaml': podGrant('shop/reader', 'get') })
  commitAll(folder)
  writeFileSync(join(folder, 'access.yaml'), podGrant('shop/reader', 'get, list'))
  const { address, stop } = await startVsCode({ version: inject('vscodeVersion'), settings: SETTINGS })
  onTestFinished(stop)

  await withWindow(address, { folder, file: 'access.yaml' }, async code => {
    const see = (text: RegExp) => eventually(() => code.editorPage.getByText(text).waitFor({ timeout: 2_000 }))
    await code.page.locator('.codelens-decoration').first().waitFor()
    await code.run('Whichrule: Show What Changed')
    await see(/Restricted Mode turns Git off/)
    await code.screenshot('restricted')

    await code.run('Workspaces: Manage Workspace Trust')
    await code.page
      .locator('.workspace-trust-editor')
      .getByRole('button', { name: /^Trust\b/ })
      .first()
      .click()
    await code.page.locator('.workspace-trust-editor.trusted').waitFor()
    await code.run('View: Close Editor')
    await see(/\+1 permission for shop\/web/)
    await code.screenshot('trusted')
  })
})
