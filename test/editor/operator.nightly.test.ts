import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { root } from '../../scripts/paths.ts'
import { inWindow } from './in-window.ts'
import { eventually, repeatGesture, type VsCode } from './vscode/index.ts'

const folder = join(root, 'examples/operator')
const file = 'internal/controller/backup.go'

const FORBIDDEN =
  'User "system:serviceaccount:backup-system:controller" cannot delete resource "jobs" in API group "batch" in the namespace "shop"'

const ADVICE = /has a copy of this role/

test('a person repairs a marker, and follows a 403 to another one, starting in a Go file', async () => {
  await inWindow({ folder, file }, async code => {
    await seeProblems(code, /marker-without-effect/)
    await code.screenshot('operator-problem')
    await code.applyFix('resources=events', 'Move the marker above the declaration')
    await seeProblems(code, /generated-role-outdated/)
    await regenerateRole(code)

    await code.explainText(FORBIDDEN)
    await seeAnswer(code, /Denied/)
    await code.clickRule('rule 4', 'near miss')
    await eventually(async () => assert.match((await code.status()).join(), /YAML/))
    await code.page.keyboard.press('End')
    await code.answerPage.getByRole('link', { name: 'backup.go:11', exact: true }).click()
    await eventually(async () => assert.match((await code.status()).join(), /Ln 11,/))
    await code.screenshot('operator-denied')
    await code.page.keyboard.press('Home')

    await code.goTo(1, 1)
    await code.page.keyboard.insertText('// Not saved.\n')
    await allow(code)
    await eventually(async () => assert.match((await code.notifications()).join(), /backup.go has unsaved changes/))
    await code.click('Not saved')
    await code.save(file)
    await code.answerPage.getByRole('link', { name: 'backup.go:12' }).first().waitFor()
    await allow(code)
    await seeAnswer(code, /Allowed/)
    await eventually(async () => assert.match(readFileSync(join(code.folder, file), 'utf8'), /watch;create;delete\n/))
    await eventually(async () => assert.match(JSON.stringify(await code.answer()), ADVICE))
    await code.screenshot('operator-allowed')

    await code.open('config/rbac/role.yaml')
    await code.goTo(1, 1)
    await repeatGesture('hover over persistentvolumeclaims', async () =>
      assert.match(await code.hover('persistentvolumeclaims'), /Generated from/),
    )
    await code.page.locator('.monaco-hover:visible a', { hasText: 'backup.go:13' }).click()
    await eventually(async () => assert.match((await code.status()).join(), /Ln 13,/))
  })
})

/** The file watcher can start late, so the role is written until the problem is gone. */
async function regenerateRole(code: VsCode): Promise<void> {
  const path = join(code.folder, 'config/rbac/role.yaml')
  const role = `${readFileSync(path, 'utf8')}- apiGroups: [""]\n  resources: [events]\n  verbs: [create, patch]\n`
  await repeatGesture('write the file', async () => {
    writeFileSync(path, role)
    assert.deepEqual(await code.problems(), [])
  })
}

const seeProblems = (code: VsCode, expected: RegExp): Promise<void> =>
  eventually(async () => assert.match((await code.problems()).join(), expected))

const seeAnswer = (code: VsCode, verdict: RegExp): Promise<void> =>
  eventually(async () => assert.match((await code.answer())[0]?.label ?? '', verdict))

async function allow(code: VsCode): Promise<void> {
  await code.answerButton('Allow This').click()
  await code.answerPage.locator('.edit p:has(+ .buttons)', { hasText: ADVICE }).waitFor()
  await code.screenshot('operator-advice')
  await code.answerButton('Apply').click()
}
