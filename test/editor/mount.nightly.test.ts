import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { inWindow } from './in-window.ts'
import { eventually, repeatGesture, type VsCode } from './vscode/index.ts'

const folder = fileURLToPath(new URL('mounts', import.meta.url))
const size = { width: 1280, height: 1100, scale: 1 }

test('a user is warned about two steps at once, fixes a typo and previews a mount', async () => {
  await inWindow({ folder, file: 'driver.yaml', size }, async code => {
    await seeWarning(code)
    await fix(code)
    await preview(code)
  })
})

/** Waits for the warning and its two related locations. */
async function seeWarning(code: VsCode): Promise<void> {
  await eventually(async () => {
    const problems = await code.problems()
    const at = problems.findIndex(text => text.includes('csi/token-in-secrets-two-step'))
    assert.match(problems[at] ?? problems.join('\n'), /vault-csi-node.*\[Ln 14, Col 3\]/)
    assert.match(problems[at + 1] ?? '', /driver\.yaml \[Ln 16, Col 1\]/)
    assert.match(problems[at + 2] ?? '', /driver\.yaml \[Ln 40, /)
  })
  await code.screenshot('two-steps')
}

async function fix(code: VsCode): Promise<void> {
  await code.applyFix('podInfoOnMont', 'Rename to "podInfoOnMount"')
  await eventually(async () => assert.ok(!(await code.problems()).some(text => text.includes('podInfoOnMont'))))
  const before = readFileSync(`${folder}/driver.yaml`, 'utf8')
  assert.equal(await code.save('driver.yaml'), before.replace('podInfoOnMont', 'podInfoOnMount'))
}

async function preview(code: VsCode): Promise<void> {
  await repeatGesture('click the code lens', () => code.clickLens('Explain match'))
  await eventually(async () => {
    const rows = [...(await code.answer()), ...(await code.rules())].map(
      ({ label, description }) => `${label} | ${description}`,
    )
    assert.match(rows.join('\n'), /^Can be mounted .*\nvault\.csi\.example\.com gets tokens for vault in secrets/)
    assert.ok(
      rows.some(row => row.startsWith('csi.storage.k8s.io/pod.name | web')),
      rows.join('\n'),
    )
  })
  await code.screenshot('mount')
}
