import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { inWindow } from './in-window.ts'
import { eventually, repeatGesture, type VsCode } from './vscode/index.ts'

const folder = fileURLToPath(new URL('chart', import.meta.url))
const POLICY = 'shop/templates/policy.yaml'

const statusOf = (code: VsCode) => code.page.locator('.statusbar-item[id$="whichrule.target"]')

const shows = (code: VsCode, text: string) =>
  eventually(async () => assert.equal((await statusOf(code).allInnerTexts()).join().trim(), text))

const says = (code: VsCode, verdict: RegExp) =>
  eventually(async () => assert.match((await code.answer())[0]?.label ?? '', verdict))

async function choose(code: VsCode, label: string): Promise<void> {
  await code.input.openBy(() => statusOf(code).click())
  await code.input.pick(label)
}

test('a person asks in a template, selects values and a release, and finds them again after a reload', async () => {
  await inWindow({ folder, file: POLICY, size: { width: 1280, height: 1000, scale: 1 } }, async code => {
    await askInTemplate(code)
    await selectRelease(code)
    await editHelper(code)
    await code.open(POLICY)
    await Promise.all([code.page.waitForEvent('load'), code.run('Developer: Reload Window')])
    await shows(code, 'shop + prod.yaml')
    await choose(code, 'Save to .whichrule.yaml')
    await eventually(async () => assert.equal((await code.input.read()).value, 'blog-prod'))
    await code.page.keyboard.press('Enter')
    await shows(code, 'blog-prod')
    assert.match(readFileSync(join(code.folder, '.whichrule.yaml'), 'utf8'), /blog-prod:\n +helm: shop\n +values:/)
    await code.open('shop/templates/rbac.yaml')
    await eventually(async () => assert.equal((await code.lenses())[0], 'Explain match'))
    await code.run('Whichrule: Show User Permissions...')
    await code.input.pick('default/blog-app')
    await code.page.locator('.tab', { hasText: 'Permissions of' }).waitFor()
  })
})

async function askInTemplate(code: VsCode): Promise<void> {
  await shows(code, 'shop')
  await repeatGesture('hover over podSelector', async () => assert.match(await code.hover('podSelector'), /shop-db/))
  await code.explainText('blog-web -> blog-db 6432')
  await says(code, /^Allowed in shop with envs\/prod\.yaml$/)
  assert.match(await code.answerPage.locator('main').innerText(), /Denied\s+shop with the default values/)
}

async function selectRelease(code: VsCode): Promise<void> {
  await choose(code, 'Values Files...')
  await code.input.pick('prod.yaml')
  await code.screenshot('target-values')
  await code.page.keyboard.press('Enter')
  await shows(code, 'shop + prod.yaml')
  await says(code, /^Allowed/)
  await choose(code, 'Release Name...')
  await eventually(async () => assert.match((await code.input.read()).message, /each question can tell it/))
  await code.input.answer('blog')
  await repeatGesture('hover over podSelector', async () => assert.match(await code.hover('podSelector'), /blog-db/))
  await eventually(async () =>
    assert.match((await code.lines()).find(({ line }) => line === 13)?.decorations.join() ?? '', /^✓/),
  )
  await code.screenshot('target-marks')
  await code.input.openBy(() => statusOf(code).click())
  await eventually(async () => assert.ok((await code.input.read()).rows.length > 4))
  await code.screenshot('target-picker')
  await code.page.keyboard.press('Escape')
}

/** Edits _helpers.tpl, for which VS Code has no language mode. */
async function editHelper(code: VsCode): Promise<void> {
  await code.open('shop/templates/_helpers.tpl')
  await code.goTo(6, 9)
  await code.type('x')
  await says(code, /^Denied/)
  await code.page.keyboard.press('Backspace')
  await says(code, /^Allowed/)
  await code.save('shop/templates/_helpers.tpl')
}
