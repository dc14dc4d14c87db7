/** Whichrule next to a stand-in for Red Hat's YAML extension, and in files that have no policy. */
import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, inject, test } from 'vitest'
import { inWindow } from './in-window.ts'
import { insist } from './vscode/gestures/insist.ts'
import {
  eventually,
  findEditor,
  repeatGesture,
  runInHost,
  startVsCode,
  type VsCode,
  withWindow,
} from './vscode/index.ts'
import { root } from './vscode/paths.ts'

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url))

const folder = here('neighbors')
const others = [here('other-yaml')]

let vscode: Awaited<ReturnType<typeof startVsCode>>
beforeAll(async () => {
  vscode = await startVsCode({ version: inject('vscodeVersion'), others })
})
afterAll(() => vscode.stop())

const withOtherExtension = (file: string, tour: (code: VsCode) => Promise<void>) =>
  withWindow(vscode.address, { folder, file }, tour)

const seeLenses = (code: VsCode, titles: RegExp) =>
  eventually(async () => assert.match((await code.lenses()).join(' | '), titles))

/** VS Code's commands for hovers and lenses do not return the order in which they are shown, so this reads the page. */
async function seeWhichruleFirst(code: VsCode): Promise<void> {
  await seeLenses(code, /^Explain match.* \| Schema$/)
  await repeatGesture('hover over podSelector', async () =>
    assert.match(await code.hover('podSelector'), /^Selects every pod.*Text of the schema$/s),
  )
}

/** Types at the end of role.yaml, and saves the file. Returns the lines that were added. */
async function typeIntoRole(code: VsCode, type: () => Promise<void>): Promise<string> {
  await code.open('role.yaml')
  // The rules for Enter are set together with this status.
  await repeatGesture('read the language status', async () =>
    assert.match((await code.languageStatus.read()).join(), /RBAC/),
  )
  await code.goTo(8, 99)
  await code.whenFocused()
  await code.type('\n')
  await type()
  return (await code.save('role.yaml')).replace(/^.*\[pods\]\n/s, '')
}

const suggestionsOf = (code: VsCode) => code.page.locator('.suggest-widget.visible .monaco-list-row').first()

/** The colon must close the suggestions, also if another extension makes it part of the word. */
async function typeKeyAndEnter(code: VsCode, key: string): Promise<void> {
  await code.type(key)
  // A list that Ctrl+Space has opened would stay, so the last letter is typed again until one opens automatically.
  const retypeLastLetter = async () => {
    await code.page.keyboard.press('Backspace')
    await code.type(key.slice(-1))
  }
  await insist('open the suggestions', retypeLastLetter, suggestionsOf(code))
  await code.type(':')
  await suggestionsOf(code).waitFor({ state: 'hidden' })
  await code.type('\n')
}

test('the server changes nothing in files without a policy', async context => {
  const editor = await findEditor(inject('vscodeVersion'), context)
  await runInHost({ editor, extension: root, others, suite: here('suites/other-files.ts'), folder })
})

test("Whichrule's hover and lens come first if the other server starts later, and Tab after Enter indents", () =>
  withOtherExtension('policy.yaml', async code => {
    await seeLenses(code, /Explain match/)
    await code.run('Start the YAML Server')
    await seeWhichruleFirst(code)
    const typed = await typeIntoRole(code, async () => {
      await typeKeyAndEnter(code, 'verbs')
      // No event tells that no list will open. The answer to a later request shows that the server has replied.
      await code.hover('resources')
      await code.page.keyboard.press('Tab')
      await code.page.keyboard.insertText('- list')
    })
    assert.equal(typed, '    verbs:\n      - list\n')
    await code.open('policy.yaml')
    await code.goTo(7, 3)
    await code.page.keyboard.press('Shift+End')
    await code.page.keyboard.press('Delete')
    await typeKeyAndEnter(code, 'podSelector')
    assert.match(await code.save('policy.yaml'), /^spec:\n {2}podSelector:\n/m)
  }))

test('they also come first if the other server has started before, and a file of Ansible is checked', () =>
  withOtherExtension('settings.yaml', async code => {
    await code.run('Start the YAML Server')
    await seeLenses(code, /^Schema$/)
    await code.open('playbooks/audit.yaml')
    await code.page
      .locator('.monaco-editor[data-mode-id="ansible"], [data-mode-id="ansible"] .monaco-editor')
      .first()
      .waitFor()
    await eventually(async () => assert.ok((await code.underlined()).includes('5:5 verb')))
    await code.open('policy.yaml')
    await seeWhichruleFirst(code)
  }))

test('without another extension, Enter indents and opens the suggestions, and other files keep their sticky scroll', () =>
  inWindow({ folder, file: 'role.yaml' }, async code => {
    const typed = await typeIntoRole(code, async () => {
      await typeKeyAndEnter(code, 'verbs')
      await suggestionsOf(code).waitFor()
      await code.page.keyboard.press('Tab')
    })
    assert.match(typed, /^ {4}verbs:\n {6}- get/)
    await code.open('settings.yaml')
    await code.goTo(7, 99)
    await code.page.keyboard.insertText('\n    - path: /more'.repeat(80))
    const stickyLines = code.page.locator('.sticky-widget .sticky-line-content')
    await eventually(async () => assert.match((await stickyLines.allInnerTexts()).join(), /server:.*routes:/s))
  }))
