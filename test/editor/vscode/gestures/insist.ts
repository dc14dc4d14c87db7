import type { Locator } from 'playwright-core'

const TRIES = 8
const EACH = 5_000

/**
 * Retries a UI action until its effect is visible. On a busy machine, actions get lost: a refresh closes a menu, a
 * hover is canceled, a key arrives before its binding, or a code lens shifts the lines. Look up screen positions inside
 * `gesture`, so that each retry uses current ones.
 */
export async function insist(gesture: () => Promise<unknown>, effect: Locator): Promise<void> {
  for (let tries = 1; ; tries++) {
    try {
      await gesture()
      await effect.first().waitFor({ timeout: EACH })
      return
    } catch (error) {
      if (tries === TRIES) throw error
      await effect.page().keyboard.press('Escape')
    }
  }
}
