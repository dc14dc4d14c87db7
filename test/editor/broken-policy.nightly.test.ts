import assert from 'node:assert/strict'
import { test } from 'vitest'
import { AUDIT_POLICY, NETWORK_POLICY } from '../cases/repairs.ts'
import { folderWith } from '../support/cli/in-process.ts'
import { inWindow } from './in-window.ts'
import { eventually } from './vscode/index.ts'

test('A rule that is pasted at the wrong depth says so, and has no summary', async () => {
  const file = 'audit.yaml'
  await inWindow({ folder: folderWith({ [file]: AUDIT_POLICY }), file }, async code => {
    await eventually(async () => assert.notDeepEqual(await code.lenses(), []))
    await code.goTo(11, 1)
    await code.page.keyboard.insertText('- level: Request')
    await eventually(async () => assert.deepEqual(await code.underlined(), ['11:1 - level: Request']))
    const hover = await code.hover('level: Request')
    await code.screenshot('pasted-rule')
    assert.match(hover, /This list item is indented 2 spaces less than the items of "rules"/)
    assert.doesNotMatch(hover, /Rule \d/)
  })
})

test('An open answer names the error while its policy is broken, and gets its tick back', async () => {
  const file = 'network.yaml'
  await inWindow({ folder: folderWith({ [file]: NETWORK_POLICY }), file }, async code => {
    const readHeadline = async () =>
      (await code.answerPage.getByRole('heading', { name: 'Allowed' }).textContent()) ?? ''
    const error = code.answerPage.getByText('NetworkPolicy web has an error').first()
    await eventually(async () => assert.notDeepEqual(await code.lenses(), []))
    await code.clickLens('Explain match')
    await eventually(async () => assert.match(await readHeadline(), /✓/))
    await code.click('policyTypes')
    await code.goTo(22, 1)
    await code.page.keyboard.insertText('-')
    await error.waitFor()
    await code.screenshot('answer-while-broken')
    assert.match(await readHeadline(), /^\?/)
    await code.page.keyboard.press('Backspace')
    await error.waitFor({ state: 'hidden' })
    await eventually(async () => assert.match(await readHeadline(), /✓/))
    await code.screenshot('answer-after-repair')
  })
})
