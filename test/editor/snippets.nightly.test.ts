import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { inWindow } from './in-window.ts'
import { eventually, repeatGesture, type VsCode } from './vscode/index.ts'

const folder = fileURLToPath(new URL('empty-file', import.meta.url))

const TENANTS = 'Role, for two tenants by sdewan-bucket-type'

test('an empty file offers the SD-EWAN Role for "role" and "sdewan", before and after the server starts', async () => {
  await inWindow({ folder, file: 'new.yaml' }, async code => {
    for (const word of ['role', 'sdewan']) await seeSnippetFor(code, word)
    await code.page.keyboard.press('Enter')
    await eventually(async () => assert.equal((await code.lenses())[0], 'Explain match'))
    await code.page.keyboard.press('Escape')
    for (const word of ['sdewan', 'role']) await seeSnippetFor(code, word)
    await code.screenshot('snippets')
  })
})

test('before the server starts, the snippets have the order of their file', async () => {
  await inWindow({ folder, file: 'new.yaml' }, async code => {
    await code.type('csi')
    await repeatGesture('request completion', async () =>
      assert.equal((await code.complete())[0], 'CSIDriver with tokens in secrets'),
    )
  })
})

/** Replaces the whole text with a word, and waits for the snippet in the list. */
async function seeSnippetFor(code: VsCode, word: string): Promise<void> {
  for (const key of ['Escape', 'Control+A', 'Delete']) await code.page.keyboard.press(key)
  await code.type(word)
  await repeatGesture('request completion', async () => {
    const labels = await code.complete()
    assert.ok(labels.includes(TENANTS), labels.join('\n'))
  })
}
