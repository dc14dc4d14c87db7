import assert from 'node:assert/strict'
import { test } from 'vitest'
import { AUDIT_POLICY, CSI_DRIVER, NETWORK_POLICY, ROLE } from '../cases/repairs.ts'
import { folderWith } from '../support/cli/in-process.ts'
import { inWindow } from './in-window.ts'
import { eventually, repeatGesture } from './vscode/index.ts'

/** A key that is pressed by mistake at a line and column, and the repair for it. */
const MISTAKES = [
  { name: 'role', text: ROLE, line: 9, column: 11, key: 'Backspace', title: 'Add the missing colon in line 9' },
  { name: 'network', text: NETWORK_POLICY, line: 19, column: 7, key: 'Space', title: 'Outdent line 19' },
  {
    name: 'audit',
    text: AUDIT_POLICY,
    line: 10,
    column: 5,
    key: 'Backspace',
    title: 'Add a space after the dash in line 10',
  },
  { name: 'driver', text: CSI_DRIVER, line: 8, column: 36, key: 'Backspace', title: 'Close the bracket in line 8' },
]

for (const { name, text, line, column, key, title } of MISTAKES)
  test(`Ctrl+. and Enter undo a typing mistake in ${name}.yaml`, async () => {
    const file = `${name}.yaml`
    await inWindow({ folder: folderWith({ [file]: text }), file }, async code => {
      const { keyboard } = code.page
      await eventually(async () => assert.notDeepEqual(await code.lenses(), []))
      await code.goTo(line, column)
      await keyboard.press(key)
      await eventually(async () => assert.ok((await code.lines()).some(({ squiggles }) => squiggles.includes('error'))))
      const firstFix = code.page.locator('.action-widget .monaco-list-row.action.focused', { hasText: title })
      await repeatGesture('open the quick fixes', async () => {
        await keyboard.press('Control+.')
        await firstFix.waitFor({ timeout: 3_000 })
      })
      await code.screenshot(`repair-${name}`)
      await keyboard.press('Enter')
      await eventually(async () =>
        assert.ok((await code.lines()).every(({ squiggles }) => !squiggles.includes('error'))),
      )
      assert.equal(await code.save(file), text)
    })
  })
