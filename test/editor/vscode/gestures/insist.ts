import type { Locator, Page } from 'playwright-core'
import { reportRepeats } from './repeat.ts'

const TRIES = 8
const EACH = 5_000

/**
 * Retries a UI action until its effect is visible. On a busy machine, actions get lost: a refresh closes a menu, a
 * hover is canceled, a key arrives before its binding, or a code lens shifts the lines. Look up screen positions inside
 * `gesture`, so that each retry uses current ones. A repeated action is printed with its name.
 */
export async function insist(name: string, gesture: () => Promise<unknown>, effect: Locator): Promise<void> {
  const tryGesture = async (): Promise<void> => {
    await gesture()
    await effect.first().waitFor({ timeout: EACH })
  }
  await reportRepeats(name, tryGesture, attempt => retryAfterEscape(effect.page(), attempt))
}

async function retryAfterEscape(page: Page, attempt: () => Promise<void>): Promise<void> {
  for (let tries = 1; ; tries++) {
    try {
      return await attempt()
    } catch (error) {
      if (tries === TRIES) throw error
      await page.keyboard.press('Escape')
    }
  }
}
