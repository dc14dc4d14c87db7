import assert from 'node:assert/strict'
import { inject, onTestFinished, test } from 'vitest'
import { typeAndFixMistake } from './type-mistake.ts'
import { eventually, startVsCode, type VsCode, withWindow } from './vscode/index.ts'

const size = { width: 1440, height: 900, scale: 1 }

test('without a folder each step of the walkthrough works, and is done after its answer', async () => {
  // VS Code remembers the steps that are done, also those of the windows of other tests.
  const { address, stop } = await startVsCode({ version: inject('vscodeVersion') })
  onTestFinished(stop)
  await withWindow(address, { size }, async code => {
    await code.run('Whichrule: Open Walkthrough')
    await stepOf(code, 'write').waitFor()
    await code.screenshot('walkthrough')
    const steps = {
      write: chooseSnippet,
      match: explainMatch,
      error: pasteError,
      allow,
      diff: seeChange,
      chart: askChart,
    }
    for (const [id, finish] of Object.entries(steps)) {
      assert.ok(!(await isDone(code, id)), id)
      await press(code, id)
      await finish(code)
      await code.screenshot(`walkthrough-${id}`)
      await eventually(async () => assert.ok(await isDone(code, id), id))
    }
    await code.page.setViewportSize({ width: 800, height: 900 })
    await code.screenshot('walkthrough-narrow')
  })
})

async function chooseSnippet(code: VsCode): Promise<void> {
  await code.page.locator('.suggest-widget.visible .monaco-list-row.focused', { hasText: 'Audit policy' }).waitFor()
  await code.page.keyboard.press('Enter')
  await eventually(async () => assert.equal((await code.lenses())[0], 'Explain match'))
  for (const key of ['Escape', 'Escape', 'Control+Home']) await code.page.keyboard.press(key)
  await typeAndFixMistake(code, { correct: 'None', wrong: 'none' })
}

async function explainMatch(code: VsCode): Promise<void> {
  await seeAnswer(code, /^Not logged/)
  assert.doesNotMatch(await readAnswer(code), /Denied/)
}

async function pasteError(code: VsCode): Promise<void> {
  await eventually(async () => assert.match((await code.input.read()).rows[0] ?? '', /is forbidden.*Denied/))
  await code.page.keyboard.press('Enter')
  await seeAnswer(code, /^Denied list configmaps/)
}

/** If there are several edits, it takes the first. */
async function allow(code: VsCode): Promise<void> {
  await code.answerButton('Apply').click()
  await seeAnswer(code, /^Allowed/)
}

async function seeChange(code: VsCode): Promise<void> {
  // The first webview is the picture of the step.
  const totals = code.page
    .locator('iframe.webview.ready:not([src*="purpose=webviewView"])')
    .last()
    .contentFrame()
    .frameLocator('#active-frame')
    .locator('h1')
  await eventually(async () =>
    assert.equal(await totals.textContent({ timeout: 2_000 }), '+2 permissions for shop/web'),
  )
  await code.open('access.yaml')
  await code.goTo(8, '    resources: [configmaps'.length + 1)
  await code.type(', secrets')
  await eventually(async () => assert.match((await totals.textContent({ timeout: 2_000 })) ?? '', /dangerous/))
}

async function askChart(code: VsCode): Promise<void> {
  await seeAnswer(code, /^Denied shop-reports.*In charts\/shop/s)
}

const readAnswer = async (code: VsCode): Promise<string> =>
  (await code.answer()).map(({ label, description }) => `${label} ${description}`).join('\n')

const seeAnswer = (code: VsCode, answer: RegExp): Promise<void> =>
  eventually(async () => assert.match(await readAnswer(code), answer))

const stepOf = ({ page }: VsCode, id: string) => page.locator(`.getting-started-step[data-step-id$="#${id}"]`)

const isDone = async (code: VsCode, id: string) => (await stepOf(code, id).locator('.codicon.complete').count()) > 0

/** VS Code focuses a selected step from a timer, which would close a picker that is already open. */
async function press(code: VsCode, id: string): Promise<void> {
  await stepOf(code, id).locator('.step-title').click()
  await code.page.evaluate('new Promise(resolve => setTimeout(resolve))')
  await stepOf(code, id).locator('.monaco-button').click()
}
