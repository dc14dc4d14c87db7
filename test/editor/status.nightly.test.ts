import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { inWindow } from './in-window.ts'
import { repeatGesture } from './vscode/index.ts'

const folder = fileURLToPath(new URL('workspace', import.meta.url))

test('the status says what a file is and for which Kubernetes, and changes that', async () => {
  await inWindow({ folder, file: 'policy.yaml' }, async code => {
    await repeatGesture('open the language status', async () =>
      expect(await code.languageStatus.read()).toContain('Audit policy · Kubernetes 1.37 no problems'),
    )
    await code.input.openBy(() => code.languageStatus.click('Change Version'))
    await code.input.type('1.30')
    await code.input.pick('1.30')
    await repeatGesture('open the language status', async () =>
      expect(await code.languageStatus.read()).toContain('Audit policy · Kubernetes 1.30 no problems'),
    )
    await code.screenshot('status')
  })
})
