import assert from 'node:assert/strict'
import { appendFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { inWindow } from './in-window.ts'
import { eventually, repeatGesture, type VsCode } from './vscode/index.ts'

const folder = fileURLToPath(new URL('allow', import.meta.url))

const FORBIDDEN =
  'configmaps is forbidden: User "system:serviceaccount:shop:web" cannot list resource "configmaps" in API group "" in the namespace "shop"'

test('a person pastes a 403, sees its file open, allows it there, and undoes that', async () => {
  await inWindow({ folder, file: 'account.yaml' }, async code => {
    await paste(code, FORBIDDEN)
    await code.screenshot('allow-denied')

    await code.answerButton('Allow This').click()
    await seePreview(code)
    await code.screenshot('allow-preview')
    const path = join(code.folder, 'rbac.yaml')
    const editedText = `# Edited elsewhere.\n${readFileSync(path, 'utf8')}`
    // The file watcher can start late, so the file is written until the edits are withdrawn.
    await repeatGesture('write the file', async () => {
      writeFileSync(path, editedText)
      await code.answerButton('Apply').waitFor({ state: 'hidden', timeout: 10_000 })
    })

    await code.answerButton('Allow This').click()
    await seePreview(code)
    await code.answerButton('Apply').click()
    await seeAnswer(code, /^Allowed with your edit$/)
    assert.doesNotMatch(JSON.stringify(await code.answer()), /cluster must differ|not be applied/)
    await eventually(async () =>
      assert.match((await code.lines())[9]?.text ?? '', /\[get, list, watch\] # for the settings/),
    )
    await code.screenshot('allow-allowed')
    await code.whenFocused()
    await code.page.keyboard.press('Control+Z')
    await seeAnswer(code, /Denied/)
  })
})

test('a person allows a request with a new file of an overlay, and logs one at another level', async () => {
  await inWindow({ folder: `${folder}-overlays`, file: 'base/account.yaml' }, async code => {
    await paste(code, FORBIDDEN.replaceAll('shop', 'prod'))
    await code.answerButton('Allow This').click()
    await seePreview(code)
    await code.screenshot('allow-new-file')
    appendFileSync(join(code.folder, 'prod/kustomization.yaml'), '# Edited elsewhere.\n')
    // A click before the edit is computed again is refused.
    await eventually(async () => {
      await code
        .answerButton('Apply')
        .click({ timeout: 1_000 })
        .catch(() => undefined)
      await code.answerPage.getByRole('heading', { name: /Allowed/ }).waitFor({ timeout: 5_000 })
    })
    await eventually(async () => assert.match((await code.lines())[1]?.text ?? '', /kind: Role/))
    assert.equal(readdirSync(join(code.folder, 'prod')).length, 2)
    await code.whenFocused()
    await code.page.keyboard.press('Control+Z')
    await seeAnswer(code, /Denied/)
    await eventually(async () => assert.deepEqual(readdirSync(join(code.folder, 'prod')), ['kustomization.yaml']))

    await code.open('audit.yaml')
    await eventually(async () => assert.deepEqual((await code.lines())[0]?.squiggles, ['error']))
    await code.applyFix('Request', 'Show why')
    await seeAnswer(code, /Metadata/)
    await code.answerButton('Log at Level...').click()
    await code.input.pick('Request')
    await seePreview(code)
    await code.answerButton('Apply').click()
    await seeAnswer(code, /Request/)
  })
})

async function paste(code: VsCode, error: string): Promise<void> {
  await eventually(async () => assert.equal((await code.lenses()).length, 1))
  await code.explainText(error)
  await seeAnswer(code, /Denied/)
}

const seeAnswer = (code: VsCode, verdict: RegExp): Promise<void> =>
  eventually(async () => assert.match((await code.answer())[0]?.label ?? '', verdict))

const seePreview = (code: VsCode): Promise<void> => code.answerPage.locator('.edit ins').first().waitFor()
