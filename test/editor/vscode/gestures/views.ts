import type { Page } from 'playwright-core'
import { insist } from './insist.ts'

export const views = (page: Page) => {
  const panel = page.locator('.markers-panel')

  /** Opens the Problems panel; its rows in view, each in one line: "message source(rule) [Ln 2, Col 7]". */
  const problems = async (): Promise<string[]> => {
    if (!(await panel.isVisible()))
      await insist('open the Problems panel', () => page.keyboard.press('Control+Shift+M'), panel)
    const rows = await panel
      .locator('.monaco-list-row')
      .filter({ has: page.locator('.marker-line') })
      .allInnerTexts()
    return rows.map(oneLine)
  }

  /** Clicks a button in the title of the panel's view. */
  const clickViewAction = async (name: string): Promise<void> =>
    await page.locator(`.part.panel .title-actions [aria-label^="${name}"]`).first().click()

  /** Texts of the notifications that are shown. */
  const notifications = async (): Promise<string[]> =>
    (await page.locator('.notification-toast .notification-list-item-message').allInnerTexts()).map(oneLine)

  /** Texts of the status bar's entries. */
  const status = async (): Promise<string[]> =>
    (await page.locator('.statusbar .statusbar-item:visible').allInnerTexts()).map(oneLine).filter(Boolean)

  /** Waits up to ten seconds until the status bar shows this cursor position, such as "Ln 13, ". */
  const whenCursorAt = async (position: string): Promise<void> =>
    await page.locator('.statusbar-item', { hasText: position }).waitFor({ timeout: 10_000 })

  return { problems, clickViewAction, notifications, status, whenCursorAt }
}

const oneLine = (text: string): string => text.replace(/\s+/g, ' ').trim()
