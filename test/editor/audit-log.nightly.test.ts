import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { inWindow } from './in-window.ts'
import { repeatGesture } from './vscode/index.ts'

const folder = fileURLToPath(new URL('audit-logs', import.meta.url))

test('a user reads an audit log from the coverage page', async () => {
  await inWindow({ folder, file: 'policy.yaml' }, async code => {
    const page = code.editorPage
    await code.run('Whichrule: Show Audit Coverage')
    await page.locator('summary').first().click()
    await page.getByText('create pods/exec web-0 -n shop --as alice: logs metadata').waitFor()
    await code.screenshot('audit-coverage')
    await page.getByText('Show what fills an audit log').click()
    const path = code.page.locator('.quick-input-box input')
    // The dialog replaces what was typed when it has read its first folder.
    await code.page.locator('.quick-input-list').getByText('audit.log', { exact: true }).waitFor()
    await code.screenshot('audit-log-dialog')
    await path.fill(`${folder}/audit.log`)
    await repeatGesture('press Enter', async () => {
      // The dialog ignores Enter while it looks up the path.
      if (await path.isVisible()) await path.press('Enter', { timeout: 1_000 })
      const frames = await Promise.all(code.page.frames().map(frame => frame.content().catch(() => '')))
      assert.ok(frames.some(html => html.includes('get /version by alice')))
    })
    await code.screenshot('audit-log')
  })
})
