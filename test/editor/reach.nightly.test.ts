import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished, test } from 'vitest'
import { writeMall } from '../support/mall.ts'
import { inWindow } from './in-window.ts'
import { eventually, type VsCode } from './vscode/index.ts'

const MALL = writeMall()

test('a user reads the connections of twelve workloads, asks about two of them, and looks at one workload', async () => {
  // The plus sign is escaped in the URI of the file, which the links of the page must keep.
  const folder = mkdtempSync(join(tmpdir(), 'mall+'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'mall.yaml'), MALL)
  await inWindow({ folder, file: 'mall.yaml' }, async code => {
    await chooseEverything(code)
    await explainWithKeyboard(code)
    await explainMergedRow(code)
    await focusOnWorkload(code)
    await followLine(code)
  })
})

/** The page that the extension shows, in the frames around it. */
const page = (code: VsCode) => code.editorPage

const expectAnswer = (code: VsCode, answer: RegExp) =>
  eventually(async () => {
    const [verdict] = await code.answer()
    assert.match(`${verdict?.label} ${verdict?.description}`, answer)
  })

async function chooseEverything(code: VsCode): Promise<void> {
  await code.goTo(3, 1)
  await code.run('Whichrule: Show Allowed Connections')
  await page(code).getByText('Focus on: mall').press('Enter')
  await page(code).getByRole('link', { name: 'All workloads' }).press('Enter')
  await page(code).getByText('Focus on: all workloads').waitFor()
  await code.screenshot('reach-list')
}

async function explainWithKeyboard(code: VsCode): Promise<void> {
  await page(code).getByText('Focus on: all workloads').press('Tab')
  await page(code).locator(':focus').pressSequentially('8005')
  await page(code).getByText('Showing 1 of').waitFor()
  await page(code).locator(':focus').press('Tab')
  await page(code).locator(':focus').press('Enter')
  await expectAnswer(code, /^Allowed.*mall\/basket → mall\/basket-cache/)
}

/** The link of a merged row explains the pair that matches the filter. */
async function explainMergedRow(code: VsCode): Promise<void> {
  await page(code).getByRole('searchbox').fill('offers inventory')
  await page(code).getByRole('link', { name: 'Explain mall/personalized-offers → mall/inventory' }).click()
  await expectAnswer(code, /^Allowed.*mall\/personalized-offers → mall\/inventory/)
  await code.screenshot('reach-filtered')
  const path = join(code.folder, 'mall.yaml')
  writeFileSync(path, MALL.replace('8005', '8006'))
  await page(code).getByText('8006').first().waitFor({ state: 'attached' })
  assert.equal(await page(code).getByRole('searchbox').inputValue(), 'offers inventory')
  writeFileSync(path, MALL)
  await page(code).getByText('8005').first().waitFor({ state: 'attached' })
}

async function focusOnWorkload(code: VsCode): Promise<void> {
  await page(code).getByText('Focus on: all workloads').click()
  await page(code).getByRole('link', { name: 'mall/basket-cache', exact: true }).click()
  await page(code).getByText('Focus on: mall/basket-cache').waitFor()
  assert.deepEqual(await page(code).locator('.edge > title', { hasText: '8005' }).allTextContents(), [
    'mall/basket to mall/basket-cache: TCP 8005, ingress rule 1 of mall/basket-cache',
  ])
  const fontSize = await page(code)
    .locator('svg text')
    .first()
    .evaluate(text => 'getCTM' in text && text.getCTM().a * 12)
  assert.equal(Math.round(Number(fontSize)), 13)
  await code.screenshot('reach-picture')
}

/** An arrow opens its answer, which links to the rule. The picture stays open. */
async function followLine(code: VsCode): Promise<void> {
  await page(code).locator('.ports', { hasText: '8005' }).click()
  const ruleStart = MALL.lastIndexOf('"from"', MALL.indexOf('8005'))
  const ruleLine = MALL.slice(0, ruleStart).split('\n').length - 1
  await expectAnswer(code, /^Allowed.*mall\/basket → mall\/basket-cache/)
  await code.answerPage.getByRole('link', { name: `mall.yaml:${ruleLine}` }).click()
  await eventually(async () => {
    assert.deepEqual(await code.page.locator('.line-numbers.active-line-number').allTextContents(), [`${ruleLine}`])
  })
  await page(code).locator('svg.whichrule-reach').waitFor()
}
