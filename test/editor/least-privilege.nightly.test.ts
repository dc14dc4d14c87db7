import assert from 'node:assert/strict'
import { test } from 'vitest'
import { root } from '../../scripts/paths.ts'
import { inWindow } from './in-window.ts'
import { eventually } from './vscode/index.ts'

test('a user sees who can become cluster-admin', async () => {
  await inWindow({ folder: `${root}/examples/admin-paths`, file: 'access.yaml' }, async code => {
    await eventually(async () => assert.ok((await code.lenses()).includes('Explain match')))
    await code.run('Whichrule: Explain Match')
    await code.form.change('Resource', 'secrets')
    await code.form.change('Verb', 'become')
    await code.form.change('Who', 'support')
    await code.answerPage.getByText('can become cluster-admin through jobs and ops/backup').waitFor()
    await code.answerPage.getByRole('link', { name: 'create on jobs: can run a pod as ops/backup' }).first().waitFor()
    assert.equal(await code.answerPage.locator('.match, .sign-match, .for-match').count(), 0)
    await code.screenshot('admin-path')
    await code.form.change('Verb', 'get')
    await code.answerPage.getByRole('button', { name: 'Resource: secrets' }).waitFor()
    await code.form.change('Verb', 'become')
    await code.form.change('Who', 'everyone')
    await code.answerPage.getByRole('heading', { name: 'May reach a node with a privileged pod' }).waitFor()
    await code.screenshot('admin-paths')
    await code.run('Whichrule: Show User Permissions...')
    await code.input.pick('support')
    await code.editorPage.getByRole('link', { name: 'create on jobs: can run a pod as ops/backup' }).waitFor()
    await code.screenshot('admin-path-in-permissions')
  })
})

test('a user cuts a role down to an audit log', async () => {
  const folder = `${root}/examples/unused-permissions`
  await inWindow({ folder, file: 'access.yaml' }, async code => {
    const page = code.editorPage
    await eventually(async () => assert.ok((await code.lenses()).includes('Explain match')))
    await code.run('Whichrule: Show User Permissions...')
    await code.input.pick('shop/web')
    await page.getByRole('button', { name: 'Find Unused in Audit Logs...' }).click()
    await code.selectFile(`${folder}/audit.log`)
    await page.getByRole('heading', { name: /with the audit policy in audit-policy\.yaml/ }).waitFor()
    await page.getByRole('link', { name: /^delete on secrets.*Audit log: unused/s }).waitFor()
    await code.screenshot('unused-permissions')
    await page.getByRole('button', { name: 'Remove Unused' }).click()
    await page.getByText('Remove 1 unused permission').waitFor()
    await code.screenshot('unused-permissions-edit')
    await page.getByRole('button', { name: 'Apply' }).click()
    await page.getByText('None of 5 permissions is known to be unused').waitFor()
    await code.screenshot('unused-permissions-applied')
  })
})
