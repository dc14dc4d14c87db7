import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { root } from '../../scripts/paths.ts'
import { inWindow } from './in-window.ts'
import { eventually, repeatGesture, type VsCode } from './vscode/index.ts'

const size = { width: 1440, height: 900, scale: 1 }

const FORBIDDEN =
  'User "system:serviceaccount:backup-system:controller" cannot delete resource "jobs" in API group "batch" in the namespace "shop"'

const DROPPED =
  'Dec  1 10:00:00.000: bookstore/reports:40112 (ID:1201) <> bookstore/db:5432 (ID:1202) Policy denied DROPPED (TCP Flags: SYN)'

test('in a Go repository without an open file, a 403 in the terminal is a link to its answer', async () => {
  await inWindow({ folder: join(root, 'examples/operator'), size }, async code => {
    await printInTerminal(code, `E1201 reconcile failed: jobs.batch is forbidden: ${FORBIDDEN}`)
    await hoverOverLink(code)
    await code.screenshot('terminal-link')
    // The view appears when the server starts.
    assert.equal(await code.page.getByRole('tab', { name: 'Whichrule' }).count(), 0)
    await followLink(code)
    await seeAnswer(code, /^Denied delete jobs/)
    await code.screenshot('terminal-answer')

    await code.page.keyboard.press('F1')
    await code.input.type('>Whichrule: Request')
    await eventually(async () => assert.equal((await code.input.read()).value, '>Whichrule: Request'))
    assert.doesNotMatch((await code.input.read()).rows.join(), /(Copy|Edit) Request/)
    await code.page.keyboard.press('Escape')

    await code.open('internal/controller/backup.go')
    await code.page.locator('.view-line', { hasText: 'kubebuilder' }).first().waitFor()
    await code.run('Whichrule: Show User Permissions...')
    await code.input.pick('backup-system/controller')
    await seePage(code, 'persistentvolumeclaims')
  })
})

test('without an open manifest, the commands, a selection and a dropped flow are about the folder', async () => {
  await inWindow({ folder: join(root, 'examples/bookstore'), size: { ...size, width: 800 } }, async code => {
    await askWhoCan(code)
    await code.form.change('Resource', 'configmaps')
    await seeHolders(code, 'Who can get configmaps')

    await code.page.keyboard.press('Control+Alt+N')
    await code.page.locator('.editor-instance .view-line').waitFor()
    await code.page.keyboard.insertText('User "alice" cannot get path "/metrics"')
    await code.page.keyboard.press('Control+A')
    await code.page.keyboard.press('Shift+F10')
    await repeatGesture('click Explain Selection', async () => {
      await code.page
        .getByRole('menuitem', { name: 'Explain Selection' })
        .click({ timeout: 1_000 })
        .catch(() => {})
      assert.match(await readVerdict(code), /^Denied.*\/metrics/)
    })
    await code.screenshot('selection')

    await printInTerminal(code, DROPPED)
    await hoverOverLink(code)
    await followLink(code)
    await seeAnswer(code, /^Denied bookstore\/reports → bookstore\/db TCP 5432/)
    await code.screenshot('terminal-flow')
  })
})

async function askWhoCan(code: VsCode): Promise<void> {
  await code.run('Whichrule: Explain Match')
  await eventually(async () => assert.match((await code.input.read()).placeholder, /^Paste an error/))
  await code.screenshot('ask-in-folder')
  await code.input.type('who can get secrets')
  await eventually(async () => assert.match((await code.input.read()).rows[0] ?? '', /developers/))
  await code.screenshot('ask-who-can')
  await code.page.keyboard.press('Enter')
  await seeHolders(code, 'Who can get secrets')
}

const seeHolders = (code: VsCode, name: string): Promise<void> =>
  code.answerPage.getByRole('heading', { name }).waitFor()

/** The line is the terminal's first, so that its place is known. */
async function printInTerminal(code: VsCode, line: string): Promise<void> {
  writeFileSync(join(code.folder, 'pod.log'), `${line}\n`)
  await code.run('Terminal: Create New Terminal')
  await code.page.locator('.xterm.focus').waitFor()
  await code.page.keyboard.type('clear; cat pod.log\n')
}

/** VS Code only looks for links when the mouse enters a line. */
async function hoverOverLink(code: VsCode): Promise<void> {
  const screen = code.page.locator('.xterm-screen')
  await repeatGesture('hover over the terminal link', async () => {
    await screen.hover({ position: { x: 400, y: 120 } })
    await screen.hover({ position: IN_LINK })
    await code.page.getByText('Explain with Whichrule').waitFor({ timeout: 2_000 })
  })
}

const IN_LINK = { x: 500, y: 8 }

/**
 * Clicks the link until the answer replaces the terminal. The terminal forgets its link whenever it repaints the line,
 * and ignores clicks until the extension has provided the link again.
 */
async function followLink(code: VsCode): Promise<void> {
  const screen = code.page.locator('.xterm-screen')
  await repeatGesture('click the terminal link', async () => {
    if (await screen.isVisible()) await screen.click({ position: IN_LINK, modifiers: ['Control'], timeout: 2_000 })
    await screen.waitFor({ state: 'hidden', timeout: 15_000 })
  })
}

async function readVerdict(code: VsCode): Promise<string> {
  const [verdict] = await code.answer()
  return `${verdict?.label} ${verdict?.description}`
}

const seeAnswer = (code: VsCode, verdict: RegExp): Promise<void> =>
  eventually(async () => assert.match(await readVerdict(code), verdict))

const seePage = (code: VsCode, text: string): Promise<void> =>
  eventually(() => code.editorPage.getByText(text).first().waitFor({ timeout: 2_000 }))
