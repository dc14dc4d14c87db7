import assert from 'node:assert/strict'
import { delimiter, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { inject, onTestFinished, test, vi } from 'vitest'
import { folderWith } from '../support/cli/in-process.ts'
import { eventually, repeatGesture, startVsCode, type VsCode, withWindow } from './vscode/index.ts'

const FIXTURE = fileURLToPath(new URL('remote-chart', import.meta.url))
const BUTTON = 'Download Remote Charts'

const labelsOf = async (code: VsCode): Promise<string[]> => (await code.answer()).map(({ label }) => label)

test('a person gets a leaning, downloads the chart, and follows the verdict into its read-only template', async () => {
  // The language server inherits its environment from VS Code, so this test starts its own.
  vi.stubEnv('PATH', join(FIXTURE, 'bin') + delimiter + process.env.PATH)
  vi.stubEnv('WHICHRULE_CACHE', join(folderWith({}), 'cache'))
  // Otherwise VS Code takes PATH from a login shell.
  vi.stubEnv('VSCODE_CLI', '1')
  const { address, stop } = await startVsCode({ version: inject('vscodeVersion') })
  onTestFinished(stop)
  const size = { width: 1280, height: 1000, scale: 1 }
  await withWindow(address, { folder: join(FIXTURE, 'workspace'), file: 'account.yaml', size }, async code => {
    await askWithoutChart(code)
    await download(code)
    await openTemplate(code)
  })
})

async function askWithoutChart(code: VsCode): Promise<void> {
  await eventually(async () => assert.equal((await code.lenses()).length, 2))
  await code.run('Whichrule: Show User Permissions...')
  await eventually(async () => assert.match((await code.input.read()).placeholder, /^NAMESPACE\/ACCOUNT/))
  await code.input.answer('shop/kiln')
  await pageOf(code).getByRole('button', { name: BUTTON }).waitFor()
  await repeatGesture('click the code lens', () => code.clickLens('Explain match'))
  await code.form.change('Verb', 'list')
  await code.form.change('Resource', 'pods')
  await eventually(async () => assert.equal((await labelsOf(code))[0], 'Denied by these files'))
  assert.match(JSON.stringify(await code.answer()), /Not read: [^"]*kiln/)
  const readTop = async (name: string) => (await code.answerButton(name).boundingBox())?.y
  assert.equal(await readTop(BUTTON), await readTop('Allow This'))
  assert.doesNotMatch(JSON.stringify(await code.answer()), /whichrule download/)
  await code.screenshot('download-button')
}

const pageOf = (code: VsCode) => code.editorPage

async function download(code: VsCode): Promise<void> {
  await code.answerButton(BUTTON).click()
  await eventually(async () => {
    const { placeholder, rows } = await code.input.read()
    assert.equal(placeholder, 'Press Enter to download from charts.example.com')
    assert.match(rows.join('\n'), /^kiln 1\.2\.0 ?charts\.example\.com/)
  })
  await code.screenshot('download-list')
  await code.page.keyboard.press('Enter')
  await eventually(async () => assert.match((await labelsOf(code))[0] ?? '', /^Allowed/))
  assert(!(await code.answerButton(BUTTON).isVisible()))
  await eventually(async () => assert.deepEqual(await code.notifications(), ['Downloaded 1 source.']))
  await pageOf(code).getByText('configmaps').waitFor()
  await code.run('Notifications: Clear All Notifications')
}

async function openTemplate(code: VsCode): Promise<void> {
  await code.clickRule('rule 1', 'allows list on pods')
  await eventually(async () => assert((await code.status()).includes('Ln 14, Col 3')))
  await code.click('wacth')
  await code.type('x')
  await code.page.locator('.monaco-editor-overlaymessage', { hasText: 'read-only' }).waitFor()
  await code.screenshot('download-template')
  assert.deepEqual(await code.underlined(), [])
  assert.deepEqual(await code.lenses(), [])
}
