import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { inWindow } from './in-window.ts'
import { eventually } from './vscode/index.ts'

const folder = fileURLToPath(new URL('empty-file', import.meta.url))

const POLICY = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- {level: None, users: [alice]}

- {level: Metadata}
`

test('a policy pasted into an empty file starts the server, and a typed mistake is underlined without saving', async () => {
  await inWindow({ folder, file: 'new.yaml' }, async code => {
    await code.page.keyboard.insertText(POLICY)
    await eventually(async () => assert.equal((await code.lenses())[0], 'Explain match'))
    await code.goTo(5, 22)
    for (const key of ['Backspace', 'ArrowDown']) await code.page.keyboard.press(key)
    await eventually(async () => assert((await code.underlined()).includes('5:17 user')))
  })
})
