import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { inWindow } from './in-window.ts'
import { eventually, type VsCode } from './vscode/index.ts'

const folder = fileURLToPath(new URL('allow', import.meta.url))

const FORBIDDEN =
  'configmaps is forbidden: User "system:serviceaccount:shop:web" cannot list resource "configmaps" in API group "" in the namespace "shop"'

test('a person pastes a 403, allows it in a file that is not open, and undoes that', async () => {
  await inWindow({ folder, file: 'account.yaml' }, async code => {
    await eventually(async () => assert.equal((await code.lenses()).length, 1))
    await code.input.openBy(() => code.clickTitleAction('Explain...'))
    await code.page.keyboard.insertText(FORBIDDEN)
    await eventually(async () => assert.match((await code.input.read()).rows[0] ?? '', /Denied/))
    await code.page.keyboard.press('Enter')
    await seeAnswer(code, /Denied/)
    await code.screenshot('allow-denied')

    await code.page.getByRole('button', { name: 'Allow This' }).click()
    await seePreview(code)
    await code.screenshot('allow-preview')
    const path = join(code.folder, 'rbac.yaml')
    writeFileSync(path, `# Edited elsewhere.\n${readFileSync(path, 'utf8')}`)
    await code.page.keyboard.press('Enter')
    await eventually(async () => assert.match((await code.notifications()).join(), /a file has changed/))

    await code.run('Whichrule: Allow This')
    await seePreview(code)
    await code.page.keyboard.press('Enter')
    await seeAnswer(code, /Allowed/)
    await eventually(async () => assert.match((await code.lines())[9]?.text ?? '', /\[get, list\] # for the settings/))
    await code.screenshot('allow-allowed')
    await code.page.keyboard.press('Control+Z')
    await seeAnswer(code, /Denied/)
  })
})

const seeAnswer = (code: VsCode, verdict: RegExp): Promise<void> =>
  eventually(async () => assert.match((await code.tree('Whichrule'))[1]?.description ?? '', verdict))

/** If there are several edits, it takes the first. */
async function seePreview(code: VsCode): Promise<void> {
  await eventually(async () => {
    const { placeholder, rows } = await code.input.read()
    if (rows.length > 1) await code.page.keyboard.press('Enter')
    assert.match(placeholder, /^Press Enter to apply/)
  })
  await code.page.locator('.multiDiffEntry .line-insert').first().waitFor()
}
