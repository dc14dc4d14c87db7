import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { Page } from 'playwright-core'
import { insist } from './insist.ts'
import { repeatGesture } from './repeat.ts'
import { type DrawnLine, drawnLines, placeOf, underlinedTexts } from './screen.ts'

export const textEditor = (page: Page, folder: string) => {
  const active = page.locator('.editor-group-container.active .editor-instance')

  /** Lines in view of the active editor: text, squiggles, decorations at their ends. */
  const lines = async (): Promise<DrawnLine[]> => await drawnLines(page)

  /** The visible underlined texts: "10:36 ,", line and column from 1. */
  const underlined = async (): Promise<string[]> => await underlinedTexts(page)

  /** Puts the cursor into the first occurrence in view of the text. */
  const click = async (text: string): Promise<void> => {
    const { x, y } = await placeOf(page, text)
    await page.mouse.click(x, y)
  }

  /** Puts the cursor to a line and column, both from 1. */
  const goTo = async (line: number, column: number): Promise<void> => {
    const input = page.locator('.quick-input-widget:visible input[type="text"]')
    await insist('open Go to Line', () => page.keyboard.press('Control+G'), input)
    await input.fill(`:${line}:${column}`)
    // The box ignores Enter until it has read the place.
    await repeatGesture('press Enter', async () => {
      if (await input.isVisible()) await input.press('Enter', { timeout: 5_000 })
      await input.waitFor({ state: 'hidden', timeout: 5_000 })
    })
  }

  /** Types at the cursor, key by key, as a person does: brackets close and suggestions appear automatically. */
  const type = async (text: string): Promise<void> => await page.keyboard.type(text)

  /** Replaces the first occurrence in view. */
  const replace = async (text: string, by: string): Promise<void> => {
    const { line, column } = await placeOf(page, text)
    await goTo(line, column)
    for (const _ of text) await page.keyboard.press('Shift+ArrowRight')
    if (by === '') await page.keyboard.press('Delete')
    else await page.keyboard.insertText(by)
  }

  /** Waits until the active editor has the keyboard focus. */
  const whenFocused = async (): Promise<void> => await active.locator('.monaco-editor.focused').first().waitFor()

  /** Waits until the file is active and edited, saves it, and returns its text. The path is relative to the folder. */
  const save = async (path: string): Promise<string> => {
    const tab = page.locator('.editor-group-container.active .tab.active', { hasText: basename(path) })
    await tab.and(page.locator('.dirty')).waitFor()
    await insist(`save ${path}`, () => page.keyboard.press('Control+S'), tab.and(page.locator('.tab:not(.dirty)')))
    return readFileSync(join(folder, path), 'utf8')
  }

  /** Titles of the code lenses in view, from top to bottom. */
  const lenses = async (): Promise<string[]> =>
    (await active.locator('.codelens-decoration a').allInnerTexts()).map(title => title.trim())

  /** Clicks a code lens in view. */
  const clickLens = async (title: string): Promise<void> =>
    await active.locator('.codelens-decoration a', { hasText: title }).first().click({ timeout: 5_000 })

  return { lines, underlined, click, goTo, type, replace, whenFocused, save, lenses, clickLens }
}
