import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { inWindow } from './in-window.ts'
import { eventually, type VsCode } from './vscode/index.ts'

const folder = fileURLToPath(new URL('permissions', import.meta.url))

test('a person asks who has access, and what an account can do', async () => {
  await inWindow({ folder, file: 'role.yaml' }, async code => {
    await seeColours(code)
    await seeWhoMay(code)
    await seeWhatAccountMay(code)
    await followRule(code)
  })
})

/** The JSON in the block scalar is coloured as JSON. */
async function seeColours(code: VsCode): Promise<void> {
  const words = code.page.locator('.view-line', { hasText: '"mwan3rules"' }).locator('span > span')
  await eventually(async () => assert.ok((await words.count()) > 4))
}

async function seeWhoMay(code: VsCode): Promise<void> {
  await eventually(async () => assert.deepEqual(await code.lenses(), ['Explain match']))
  await code.run('Whichrule: Explain Match')
  await code.form.change('Who', 'everyone')
  await code.form.change('Resource', 'mwan3rules')
  await code.form.change('Verb', 'create')
  await eventually(async () =>
    assert.deepEqual(await rows(code), [
      'User ines | in edge Role edge/app-intent rule 1',
      'ServiceAccount edge/builder | in edge Role edge/app-intent rule 1',
    ]),
  )
  await code.screenshot('holders')
}

async function seeWhatAccountMay(code: VsCode): Promise<void> {
  await code.open('account.yaml')
  await eventually(async () => assert.deepEqual(await code.lenses(), ['Explain match']))
  await code.run('Whichrule: Show User Permissions...')
  await code.input.pick('edge/builder')
  await cell(code).waitFor()
  await code.screenshot('permissions')
}

const cell = (code: VsCode) => page(code).getByRole('link', { name: /^create on mwan3rules .* in edge/ })

/** The rule opens next to the page, which stays open. */
async function followRule(code: VsCode): Promise<void> {
  await cell(code).press('Enter')
  await eventually(async () =>
    assert.ok((await code.page.locator('.line-numbers.active-line-number').allTextContents()).includes('14')),
  )
  await page(code).locator('table').waitFor()
  await code.screenshot('permissions-rule')
}

/** The page that the extension shows, in the frames around it. */
const page = (code: VsCode) => code.editorPage

const rows = async (code: VsCode): Promise<string[]> => {
  const found = await code.answerPage.locator('tbody tr').all()
  const cells = await Promise.all(found.map(row => row.locator('td').allTextContents()))
  return cells.map(texts => texts.join(' | '))
}
