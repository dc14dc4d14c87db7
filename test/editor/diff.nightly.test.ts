import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { onTestFinished, test } from 'vitest'
import { inWindow } from './in-window.ts'
import { eventually, repeatGesture, type VsCode } from './vscode/index.ts'

const AUTHOR = ['-c', 'user.name=test', '-c', 'user.email=test@example.com', '-c', 'commit.gpgsign=false']

const git = (cwd: string, ...words: string[]) => execFileSync('git', [...AUTHOR, ...words], { cwd })

const page = (code: VsCode) => code.editorPage

const seeTotals = (code: VsCode, totals: string) =>
  eventually(async () => assert.equal(await page(code).locator('h1').textContent({ timeout: 2_000 }), totals))

test('a user sees what has changed since the last commit, and goes to the lines that cause it', async () => {
  await inWindow({ folder: createRepository(), file: 'role.yaml' }, async code => {
    await code.run('Whichrule: Show What Changed')
    await seeTotals(code, 'Nothing to compare with')
    await commit(code)
    await editRole(code)
    await deleteBinding(code)
    await saveRole(code)
    await commit(code)
  })
})

/** Creates a Git repository without commits. */
function createRepository(): string {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-diff-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const path of ['permissions', 'last-commit'])
    cpSync(fileURLToPath(new URL(path, import.meta.url)), folder, { recursive: true })
  git(folder, 'init', '--quiet')
  return folder
}

async function commit(code: VsCode): Promise<void> {
  git(code.folder, 'add', '.')
  git(code.folder, 'commit', '--quiet', '-m', 'Change the permissions')
  await code.run('Git: Refresh')
  await seeTotals(code, 'No change in permissions, connections, audit policies or CSIDrivers')
}

/** The edit is not saved. */
async function editRole(code: VsCode): Promise<void> {
  const totals = '+2 permissions for ines, edge/builder, 2 dangerous'
  await code.goTo(17, 1)
  await code.page.keyboard.insertText('  - {apiGroups: [""], resources: [secrets], verbs: [get]}')
  await seeTotals(code, totals)
  await code.run('View: Close Editors in Other Groups')
  await repeatGesture('click the code lens', () => code.clickLens(totals))
  await seeTotals(code, totals)
  await page(code).locator('.danger', { hasText: 'Secrets' }).first().waitFor()
  await page(code).getByText('Compared with the last commit.').waitFor()
  await code.screenshot('diff')
}

/** The link leads to the committed version, which does not count as one of the files. */
async function deleteBinding(code: VsCode): Promise<void> {
  // Without its binding, the edit of the role has no effect.
  const totals = '-12 permissions for ines, edge/builder, 1 change without a visible effect'
  rmSync(join(code.folder, 'binding.yaml'))
  await code.run('Whichrule: Show What Changed')
  await seeTotals(code, totals)
  await page(code).getByRole('link', { name: 'binding.yaml:11' }).press('Enter')
  await code.page.locator('.view-line', { hasText: 'roleRef' }).waitFor()
  await code.run('Whichrule: Show What Changed')
  await seeTotals(code, totals)
  await code.screenshot('diff-removed')
}

async function saveRole(code: VsCode): Promise<void> {
  await code.run('View: Focus First Editor Group')
  await code.open('role.yaml')
  await code.page.keyboard.press('Control+S')
  await eventually(async () => assert.match(readFileSync(join(code.folder, 'role.yaml'), 'utf8'), /secrets/))
}
