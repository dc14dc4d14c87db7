import type { Locator, Page } from 'playwright-core'

/** A heading, sentence or rule of the answer. */
interface AnswerRow {
  /** 1 for those that are not below another rule. */
  readonly level: number
  readonly label: string
  readonly description: string
}

const IN_VIEW = '[src*="purpose=webviewView"]'

export const pages = (page: Page) => {
  const answerPage = page.frameLocator(`iframe.webview.ready${IN_VIEW}`).frameLocator('#active-frame')
  const editorPage = page.frameLocator(`iframe.webview.ready:not(${IN_VIEW})`).frameLocator('#active-frame')

  /** The visible rows of the answer, without its buttons and its rules. */
  const answer = async (): Promise<AnswerRow[]> => {
    const rows = answerPage.locator('.row:visible:not(.tree .row)')
    return await readRows(rows.filter({ hasNotText: /^All rules$/ }))
  }

  async function unfoldRules(): Promise<void> {
    const summary = answerPage.locator('details:not([open]) > summary', { hasText: /^All rules$/ })
    if ((await summary.count()) > 0) await summary.first().click()
  }

  /** Unfolds "All rules", and returns the rows that are then visible below it. */
  const rules = async (): Promise<AnswerRow[]> => {
    await unfoldRules()
    return await readRows(answerPage.locator('.tree .row:visible'))
  }

  async function findRule(label: string, description = ''): Promise<Locator> {
    await answerPage.getByText('All rules').first().waitFor()
    await unfoldRules()
    const rows = answerPage.locator('.tree .row:visible')
    return rows
      .filter({ has: answerPage.locator('.label', { hasText: label }) })
      .filter({ hasText: description })
      .first()
  }

  /** Follows the link of a rule; of several with this label, the first with this description. */
  const clickRule = async (label: string, description?: string): Promise<void> =>
    await (await findRule(label, description)).getByRole('link').click()

  const toggleRule = async (label: string): Promise<void> => await (await findRule(label)).getByRole('img').click()

  /** The first visible button of the answer with this name. */
  const answerButton = (name: string): Locator => answerPage.locator('button:visible', { hasText: name }).first()

  return { answerPage, editorPage, answer, rules, clickRule, toggleRule, answerButton }
}

async function readRows(rows: Locator): Promise<AnswerRow[]> {
  const htmlRows = await rows.evaluateAll(elements =>
    elements.map(element => {
      let depth = 0
      for (let list = element.closest('.tree'); list; list = list.parentElement?.closest('.tree') ?? null) depth++
      return [depth, ...['.label', '.description'].map(part => element.querySelector(part)?.textContent ?? '')]
    }),
  )
  return htmlRows.map(([depth, label, description]) => ({
    level: Math.max(1, Number(depth)),
    label: String(label),
    description: String(description),
  }))
}
