import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { inWindow } from './in-window.ts'
import { eventually, repeatGesture } from './vscode/index.ts'

const folder = fileURLToPath(new URL('empty-file', import.meta.url))

test('a user starts a Cilium policy from a snippet, breaks it, and repairs it', async () => {
  await inWindow({ folder, file: 'new.yaml' }, async code => {
    const { keyboard } = code.page
    await code.type('cilium')
    await repeatGesture('request completion', async () =>
      assert.equal((await code.complete())[0], 'CiliumNetworkPolicy, deny ingress by default'),
    )
    await keyboard.press('Enter')
    await eventually(async () => assert.equal((await code.lenses())[0], 'Explain match'))
    await keyboard.press('Escape')
    await repeatGesture('hover over endpointSelector', async () =>
      assert.match(await code.hover('endpointSelector'), /Selects every pod in namespace shop/),
    )
    assert.deepEqual(await code.underlined(), [])

    await code.goTo(8, 11)
    await keyboard.press('Control+Shift+End')
    await keyboard.insertText(' []\n')
    await eventually(async () => assert.deepEqual(await code.underlined(), ['8:3 ingress']))
    await repeatGesture('hover over ingress', async () =>
      assert.match(await code.hover('ingress:'), /the policy does nothing/),
    )
    await code.screenshot('cilium-rejected')

    await code.applyFix('ingress:', 'Deny all with an empty rule')
    await eventually(async () => assert.deepEqual(await code.underlined(), []))
    assert.match(await code.save('new.yaml'), /ingress:\s+(?:- \{\}|\[\{\}\])/)
  })
})
