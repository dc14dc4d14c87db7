import assert from 'node:assert/strict'
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { folderWith } from '../support/cli/in-process.ts'
import { inWindow } from './in-window.ts'
import { eventually, type VsCode } from './vscode/index.ts'

const policy = (name: string, protocol: string) => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ${name}
  namespace: ${name}
spec:
  podSelector: {}
  ingress:
    - ports:
        - protocol: ${protocol}
`

const FILES = {
  'web.yaml': policy('web', 'tcp'),
  'dns/policy.yaml': policy('dns', 'udp'),
  'generate.sh': 'generate > prod/missing.yaml\n',
  'prod/kustomization.yaml': 'resources: [missing.yaml]\n',
}

test('a person checks the workspace before opening a file, and each problem is listed once until it is gone', async () => {
  await inWindow({ folder: folderWith(FILES), size: { width: 1440, height: 900, scale: 1 } }, async code => {
    await code.run('Whichrule: Check Workspace')
    const summary = /^Checked 3 files: 2 errors\. prod was checked without .*missing\.yaml/
    await eventually(async () => assert.match((await code.notifications()).join(), summary))
    await seeProblems(code, ['udp', 'tcp'])
    await code.screenshot('check-workspace')
    await code.page.getByRole('button', { name: 'Show Details' }).click()
    await code.page.locator('.view-line', { hasText: /prod.is.incomplete.without/ }).waitFor()

    await openPolicy(code)
    await seeProblems(code, ['udp', 'tcp'])
    await code.run('View: Close Editor')
    await seeProblems(code, ['udp', 'tcp'])

    await openPolicy(code)
    await code.applyFix('tcp', 'TCP')
    await code.save('web.yaml')
    await code.run('View: Close Editor')
    await seeProblems(code, ['udp'])

    rmSync(join(code.folder, 'dns'), { recursive: true })
    await seeProblems(code, [])
  })
})

async function openPolicy(code: VsCode): Promise<void> {
  await code.open('web.yaml')
  await eventually(async () => assert.notDeepEqual(await code.lenses(), []))
}

/** Each problem is named by the protocol that it is about. */
const seeProblems = (code: VsCode, protocols: string[]): Promise<void> =>
  eventually(async () => {
    const rows = await code.problems()
    assert.deepEqual(
      rows.map(row => /tcp|udp/.exec(row)?.[0]),
      protocols,
    )
  })
