import { basename } from 'node:path'
import type { Page } from 'playwright-core'
import { repeatGesture } from './repeat.ts'

export const dialogs = (page: Page) => ({
  /** Selects a file in the dialog that is opening. The dialog's first folder must have a file with that name. */
  async selectFile(path: string): Promise<void> {
    const input = page.locator('.quick-input-box input')
    // The dialog replaces what was typed when it has read its first folder.
    await page.locator('.quick-input-list').getByText(basename(path), { exact: true }).waitFor()
    await input.fill(path)
    await repeatGesture('press Enter', async () => {
      // The dialog ignores Enter while it looks up the path.
      if (await input.isVisible()) await input.press('Enter', { timeout: 1_000 })
      await input.waitFor({ state: 'hidden', timeout: 2_000 })
    })
  },
})
