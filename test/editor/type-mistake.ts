import assert from 'node:assert/strict'
import { eventually, repeatGesture, type VsCode } from './vscode/index.ts'

/** A word in view, and what the user types instead of it. */
export interface Mistake {
  correct: string
  wrong: string
}

/** Types a mistake key by key, leaves the cursor on it, waits for the underline, and applies the first quick fix with Ctrl+. and Enter. */
export async function typeAndFixMistake(code: VsCode, { correct, wrong }: Mistake): Promise<void> {
  const { keyboard } = code.page
  await code.replace(correct, '')
  await code.type(wrong)
  await keyboard.press('Escape')
  await eventually(async () => {
    const underlined = await code.underlined()
    assert.ok(
      underlined.some(text => text.endsWith(` ${wrong}`)),
      underlined.join('\n'),
    )
  })
  const firstFix = code.page.locator('.action-widget .monaco-list-row.action.focused')
  await repeatGesture('open the quick fixes', async () => {
    await keyboard.press('Control+.')
    await firstFix.waitFor({ timeout: 3_000 })
  })
  await keyboard.press('Enter')
  await eventually(async () => assert.deepEqual(await code.underlined(), []))
}
