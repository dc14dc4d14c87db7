import assert from 'node:assert/strict'
import type { Page } from 'playwright-core'
import { eventually } from '../../../support/eventually.ts'
import { pages } from './pages.ts'
import { quickInput } from './quick-input.ts'

/** How often a webview of VS Code checks whether it has the focus. */
const FOCUS_POLL_MS = 250

/** The ways to ask a question: the fields above the answer, and the text box. */
export const requestForm = (page: Page) => {
  const { answerPage } = pages(page)
  const { run, input } = quickInput(page)
  const fields = answerPage.locator('.field')

  /** Returns the fields as a screen reader names them: "Verb: get". */
  const read = (): Promise<string[]> => fields.evaluateAll(all => all.map(field => field.ariaLabel ?? ''))

  /** Returns the index of the field that receives keystrokes, or -1. */
  const findFocus = (): Promise<number> =>
    fields.evaluateAll(all => all.findIndex(field => field.ownerDocument.hasFocus() && field.matches(':focus')))

  const findField = async (label: string): Promise<number> =>
    (await read()).findIndex(field => field.startsWith(`${label}: `))

  const whenFocused = (label: string): Promise<void> =>
    eventually(async () => assert.equal((await read())[await findFocus()]?.split(':')[0], label))

  /**
   * Waits until a quick pick has the focus, and VS Code knows that the page has lost it. A webview reports that from a
   * timer. If the report arrives while the focus is returning, VS Code leaves the focus on the webview's outer frame
   * (`_doFocus` in webviewElement.ts, 1.139). The page shares its timers' queue with that frame, so the order is certain.
   */
  async function whenPicking(): Promise<void> {
    await page.locator('.quick-input-widget input:focus').waitFor()
    await fields.evaluateAll((_, delay) => new Promise(resolve => setTimeout(resolve, delay)), 2 * FOCUS_POLL_MS)
  }

  /** Moves from the focused field to another with Tab, and opens its list. */
  async function open(label: string, key: 'Enter' | 'Space' = 'Enter'): Promise<void> {
    const distance = await eventually(async () => {
      const [from, to] = [await findFocus(), await findField(label)]
      assert.ok(from >= 0 && to >= 0, `No field has the focus, or ${label} is not in ${await read()}.`)
      return to - from
    })
    for (let step = 0; step < Math.abs(distance); step++) await page.keyboard.press(distance > 0 ? 'Tab' : 'Shift+Tab')
    await page.keyboard.press(key)
    await whenPicking()
  }

  /** Types a value into a field with the keyboard alone, and waits until the focus is back. */
  async function change(label: string, text: string): Promise<void> {
    await open(label)
    await page.keyboard.type(text)
    await page.keyboard.press('Enter')
    await whenFocused(label)
  }

  /** Pastes a text into the text box, and accepts it. */
  async function explainText(text: string): Promise<void> {
    await page.locator('.editor-actions').getByRole('button', { name: 'Explain Match' }).first().waitFor()
    await run('Whichrule: Explain Error or Command...')
    await eventually(async () => assert.match((await input.read()).placeholder, /^Paste an error/))
    await page.keyboard.insertText(text)
    await page.keyboard.press('Enter')
    await page.locator('.quick-input-widget').waitFor({ state: 'hidden' })
  }

  return { form: { read, whenFocused, whenPicking, open, change }, explainText }
}
