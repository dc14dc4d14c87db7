import assert from 'node:assert/strict'
import { inject, onTestFinished, test } from 'vitest'
import { eventually, startVsCode, type VsCode, withWindow } from './vscode/index.ts'

const size = { width: 1600, height: 1000, scale: 1 }

const QUESTIONS = [
  { step: 'explain', offer: 'get secrets db', answer: 'get secrets db -n shop --as alice' },
  { step: 'connection', offer: 'stall/', answer: '10.0.0.1 -> stall/(app=till) TCP 80' },
  { step: 'version', offer: 'A range', answer: '1.30' },
]

test('without a folder each step of the walkthrough works, and is done after its answer', async () => {
  // Without a folder, the chosen version is a user setting, which would reach the windows of other tests.
  const { address, stop } = await startVsCode({ version: inject('vscodeVersion') })
  onTestFinished(stop)
  await withWindow(address, { size }, async code => {
    await code.run('Whichrule: Open Walkthrough')
    for (const { step, offer, answer } of QUESTIONS) {
      await press(code, step)
      await code.page.locator('.quick-input-widget', { hasText: offer }).waitFor()
      assert.ok(!(await isDone(code, step)), step)
      await code.input.answer(answer)
      await eventually(async () => assert.ok(await isDone(code, step), step))
      await code.screenshot(`walkthrough-${step}`)
    }
    // The first step comes last, because the others have to work without it.
    assert.ok(!(await isDone(code, 'check')))
    await press(code, 'check')
    await eventually(async () => assert.ok(await isDone(code, 'check')))
    assert.equal(await code.page.locator('.tab .label-name', { hasText: /^Untitled/ }).count(), 2)
    await eventually(async () => assert.ok((await code.problems()).length >= 9))
  })
})

const stepOf = ({ page }: VsCode, id: string) => page.locator(`.getting-started-step[data-step-id$="#${id}"]`)

const isDone = async (code: VsCode, id: string) => (await stepOf(code, id).locator('.codicon.complete').count()) > 0

/** VS Code focuses a selected step from a timer, which would close a picker that is already open. */
async function press(code: VsCode, id: string): Promise<void> {
  await stepOf(code, id).locator('.step-title').click()
  await code.page.evaluate('new Promise(resolve => setTimeout(resolve))')
  await stepOf(code, id).locator('.monaco-button').click()
}
