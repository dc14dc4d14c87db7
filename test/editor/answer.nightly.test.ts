import assert from 'node:assert/strict'
import { cpSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { folderWith } from '../support/cli/in-process.ts'
import { inWindow } from './in-window.ts'
import { eventually, type VsCode } from './vscode/index.ts'

const folderNamed = (name: string) => fileURLToPath(new URL(name, import.meta.url))

const readLabels = async (code: VsCode): Promise<string[]> => (await code.answer()).map(({ label }) => label)

const seeVerdict = (code: VsCode, verdict: string) =>
  eventually(async () => assert.equal((await readLabels(code))[0], verdict))

test('an answer starts at the rule that decides, and a folded row has the others', async () => {
  const size = { width: 800, height: 800, scale: 1 }
  await inWindow({ folder: folderNamed('many-rules'), file: 'rbac.yaml', size }, async code => {
    // The panel would otherwise start a terminal, which can come to the front after the answer.
    await code.run('Problems: Focus on Problems View')
    await code.run('View: Move Panel Right')
    await code.explainText('delete pods -n shop --as shop/web')
    const reason = 'Rule 4 of Role shop/web allows get and list, not delete.'
    await eventually(async () => assert.deepEqual(await readLabels(code), ['Denied', reason]))
    await code.screenshot('answer-decides')
    const readRules = async () => (await code.rules()).map(({ label }) => label)
    assert.deepEqual(await readRules(), ['RoleBinding shop/web', 'Role shop/web', 'rule 4', '3 other rules'])
    await code.toggleRule('3 other rules')
    await eventually(async () => assert.ok((await readRules()).includes('rule 1')))

    const readLine = async () => Number(/:(\d+)/.exec((await code.answer())[1]?.description ?? '')?.[1])
    const line = await readLine()
    assert.ok(line > 0)
    await code.goTo(1, 1)
    await code.page.keyboard.insertText('#\n#\n')
    await eventually(async () => assert.equal(await readLine(), line + 2))
    assert.ok(await code.answerPage.getByRole('link', { name: 'rule 1' }).isVisible(), 'It stays unfolded.')

    await code.answerButton('Allow This').click()
    await code.answerButton('Apply').waitFor()
    await code.screenshot('answer-narrow')
    assert.ok(await code.answerPage.locator('html').evaluate(html => html.scrollWidth <= html.clientWidth))

    await code.page.emulateMedia({ forcedColors: 'active', colorScheme: 'dark' })
    await code.answerPage.locator('body.vscode-high-contrast').waitFor()
    await code.screenshot('answer-high-contrast')
  })
})

test('a person clicks a suggested name, looks at two edits, and applies the second', async () => {
  await inWindow({ folder: folderNamed('many-rules'), file: 'rbac.yaml' }, async code => {
    await code.explainText('delete pods web-0 -n shop --as shop/wbe')
    await seeVerdict(code, 'Depends')
    await code.screenshot('answer-suggestion')
    await code.answerButton('Ask for shop/web').click()
    await seeVerdict(code, 'Denied')

    await code.answerButton('Allow This').click()
    const edits = code.answerPage.locator('.edit')
    await edits.first().getByText('[get, list, delete]').waitFor()
    assert.equal(await edits.count(), 3)
    await edits.nth(1).locator('summary').press('Enter')
    await edits.nth(1).getByRole('button', { name: 'Open Diff' }).press('Enter')
    const preview = code.page.locator('.multiDiffEntry').first()
    await eventually(async () => assert.match((await preview.allInnerTexts()).join(), /resourceNames/))
    await code.screenshot('answer-second-edit')
    await edits.nth(1).getByRole('button', { name: 'Apply' }).press('Enter')
    await seeVerdict(code, 'Allowed with your edit')
    assert.match(await code.save('rbac.yaml'), /resourceNames: \[web-0\]/)
  })
})

test('the keyboard alone leads into the answer, presses its buttons, and returns to the editor', async () => {
  await inWindow({ folder: folderNamed('many-rules'), file: 'rbac.yaml' }, async code => {
    const { keyboard } = code.page
    const seeFocus = (text: RegExp) => code.answerPage.locator(':focus', { hasText: text }).waitFor()
    await code.explainText('delete pods -n shop --as shop/web')
    await seeVerdict(code, 'Denied')
    await code.form.whenFocused('Who')
    for (const _ of await code.form.read()) await keyboard.press('Tab')
    await seeFocus(/^Paste an error/)
    await keyboard.press('Tab')
    await seeFocus(/^rbac\.yaml:/)
    await keyboard.press('Tab')
    await seeFocus(/^Allow This$/)
    await keyboard.press('Escape')
    await code.page.locator('.editor-instance .monaco-editor.focused').waitFor()

    await code.answerButton('Allow This').press('Enter')
    await seeFocus(/^Apply$/)
    await keyboard.press('Space')
    await seeVerdict(code, 'Allowed with your edit')
  })
})

test('in a high contrast theme, Apply has the border of the other buttons', async () => {
  // A theme in the user settings would also apply to the windows of other tests.
  const folder = folderWith({ '.vscode/settings.json': '{ "workbench.colorTheme": "Default High Contrast" }' })
  cpSync(folderNamed('many-rules'), folder, { recursive: true })
  await inWindow({ folder, file: 'rbac.yaml' }, async code => {
    await code.explainText('delete pods -n shop --as shop/web')
    await code.answerPage.locator('body.vscode-high-contrast').waitFor()
    await code.answerButton('Allow This').click()
    const readBorder = (name: string) =>
      code.answerButton(name).evaluate(button => button.ownerDocument.defaultView?.getComputedStyle(button).border)
    assert.equal(await readBorder('Apply'), await readBorder('Cancel'))
    await code.screenshot('answer-borders')
  })
})

test('a person clicks the value that enables a policy', async () => {
  await inWindow({ folder: folderNamed('chart'), file: 'shop/templates/rbac.yaml' }, async code => {
    await code.open('shop/templates/workloads.yaml')
    await code.explainText('shop-web -> shop-db 80')
    await seeVerdict(code, 'Allowed by default')
    await code.answerButton('Ask with networkPolicy.enabled=true').click()
    await seeVerdict(code, 'Denied')
    await eventually(async () => assert.ok((await code.status()).includes('shop + networkPolicy.enabled=true')))
    assert.ok((await readLabels(code)).includes('This is with networkPolicy.enabled=true.'))
    await code.screenshot('answer-enabled')
  })
})
