import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { inWindow } from './in-window.ts'
import { eventually, type VsCode } from './vscode/index.ts'

const folder = fileURLToPath(new URL('installations', import.meta.url))
const DEBUG_ROLE = 'overlays/dev/debug.yaml'

const seeVerdict = (code: VsCode, verdict: string) =>
  eventually(async () => assert.equal((await code.answer())[0]?.label, verdict))

/** Waits until the active editor's annotations have these signs. */
const seeMarks = (code: VsCode, signs: string[]) =>
  eventually(async () => {
    const notes = (await code.lines()).flatMap(({ decorations }) => decorations)
    assert.deepEqual([...new Set(notes.map(note => note[0]))], signs)
  })

const ask = (code: VsCode) => code.explainText('list secrets -n shop --as shop/web')

const findLink = (code: VsCode, name: string) => code.answerPage.getByRole('link', { name, exact: true })

test('a click on another installation shows its reasons and marks, until the next question', async () => {
  await inWindow({ folder, file: DEBUG_ROLE }, async code => {
    await ask(code)
    await seeVerdict(code, 'Allowed in overlays/dev')
    await seeMarks(code, ['✓'])

    await findLink(code, 'overlays/prod').click()
    await seeVerdict(code, 'Denied in overlays/prod')
    await code.page.locator('.tab.active', { hasText: 'rbac.yaml' }).waitFor()
    await seeMarks(code, ['✗'])
    await code.screenshot('installations')

    await code.goTo(1, 1)
    await code.page.keyboard.insertText('#\n')
    await eventually(async () => assert.match((await code.answer())[1]?.description ?? '', /rbac\.yaml:9$/))
    await seeVerdict(code, 'Denied in overlays/prod')
    await code.save('base/rbac.yaml')
    await code.open(DEBUG_ROLE)
    await seeMarks(code, [])

    await ask(code)
    await seeVerdict(code, 'Allowed in overlays/dev')
  })
})

test('the table fits a side panel, and Enter selects an installation', async () => {
  await inWindow({ folder, file: DEBUG_ROLE, size: { width: 800, height: 800, scale: 1 } }, async code => {
    // The panel would otherwise start a terminal, which can come to the front after the answer.
    await code.run('Problems: Focus on Problems View')
    await code.run('View: Move Panel Right')
    await ask(code)
    await findLink(code, 'overlays/prod').press('Enter')
    await seeVerdict(code, 'Denied in overlays/prod')
    await code.answerPage.locator('[aria-current="true"]:focus', { hasText: 'overlays/prod' }).waitFor()
    await code.screenshot('installations-narrow')
    assert.ok(await code.answerPage.locator('html').evaluate(html => html.scrollWidth <= html.clientWidth))
  })
})
