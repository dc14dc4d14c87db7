import assert from 'node:assert/strict'
import { beforeEach, test, vi } from 'vitest'
import type { InputBoxOptions, Progress, ProgressLocation, ProgressOptions } from 'vscode'
import { askForText, notify, showProgress } from '../../../client/src/base/notifications.ts'

const shownTexts = vi.hoisted((): unknown[] => [])

// Test files share their modules, and another file loads notifications.ts with its own mock of vscode.
vi.hoisted(() => vi.resetModules())

vi.mock('vscode', () => {
  const show = (text: unknown) => void shownTexts.push(text)
  const window = {
    showInformationMessage: show,
    showWarningMessage: show,
    showErrorMessage: show,
    withProgress({ title }: ProgressOptions, work: (progress: Progress<{ message: string }>) => unknown) {
      show(title)
      return work({ report: ({ message }) => show(message) })
    },
    showInputBox({ prompt, validateInput }: InputBoxOptions) {
      show(prompt)
      show(validateInput?.(''))
    },
  }
  return { window }
})

const LINK = '[Fix it](command:workbench.action.terminal.new)'
const PLAIN_TEXT = '[Fix it] (command:workbench.action.terminal.new)'
const IN_NOTIFICATION = 15 as ProgressLocation

beforeEach(() => void shownTexts.splice(0))

for (const level of ['information', 'warning', 'error'] as const)
  test(`a notification of level ${level} has no link`, async () => {
    await notify(level, LINK)
    assert.deepEqual(shownTexts, [PLAIN_TEXT])
  })

test('progress has no link in its title or its messages', async () => {
  await showProgress(IN_NOTIFICATION, LINK, async (_, report) => report(LINK))
  assert.deepEqual(shownTexts, [PLAIN_TEXT, PLAIN_TEXT])
})

test('an input box has no link in its prompt or its problem', async () => {
  await askForText({ prompt: LINK, validateInput: () => LINK })
  assert.deepEqual(shownTexts, [PLAIN_TEXT, PLAIN_TEXT])
})
