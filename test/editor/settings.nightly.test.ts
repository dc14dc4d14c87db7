import assert from 'node:assert/strict'
import { test } from 'vitest'
import { folderWith } from '../support/cli/in-process.ts'
import { inWindow } from './in-window.ts'
import { eventually, repeatGesture } from './vscode/index.ts'

const SETTINGS = `{
  "whichrule.rules": {
    "audit/blind-spots": "off",

  }
}
`

test('settings.json completes the ids and severities of rules, and marks an unknown id', async () => {
  const folder = folderWith({ '.vscode/settings.json': SETTINGS })
  await inWindow({ folder, file: '.vscode/settings.json' }, async code => {
    const { keyboard } = code.page
    await eventually(async () => assert.deepEqual(await code.underlined(), ['3:5 "audit/blind-spots"']))
    await code.goTo(4, 1)
    await keyboard.type('"audit/literal-wild')
    await repeatGesture('request completion', async () =>
      assert.match((await code.complete())[0] ?? '', /audit\/literal-wildcard/),
    )
    await keyboard.press('Enter')
    await repeatGesture('request completion', async () => assert.ok((await code.complete()).includes('"off"')))
  })
})
