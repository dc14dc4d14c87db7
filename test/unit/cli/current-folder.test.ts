/** An edit is verified against the whole Git work tree, whichever of its folders is the current one, and through links. */
import assert from 'node:assert/strict'
import { readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'vitest'
import { folderWith, runIn } from '../../support/cli/in-process.ts'

const RBAC = `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: loom}
rules:
  - {apiGroups: [""], resources: [pods], verbs: [get, get, delete, list]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: loom}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: loom}
subjects: [{kind: ServiceAccount, name: loom}]
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: loom}
`

const FILES = {
  '.git/HEAD': '',
  'base/rbac.yaml': RBAC,
  'base/kustomization.yaml': 'namespace: dev\nresources: [rbac.yaml]\n',
  'dev/kustomization.yaml': 'resources: [../base]\n',
  'prod/kustomization.yaml': `namespace: prod
resources: [../base]
patches: [{target: {kind: Role, name: loom}, patch: '[{"op": "remove", "path": "/rules/0/verbs/2"}]'}]
`,
}

describe.each(['.', 'base', 'dev'])('In the folder %s', folder => {
  test('allow names what prod gains', async () => {
    const { stdout } = await runIn(join(folderWith(FILES), folder), ['allow', 'list secrets -n dev --as dev/loom'])
    assert.match(stdout, /^# It also allows list and watch on secrets for prod\/loom$/m)
  })

  test('check --fix does not move the verb that prod removes', async () => {
    const root = folderWith(FILES)
    const { stdout } = await runIn(join(root, folder), ['check', '--fix', '--unsafe', '--preset', 'tidy'])
    assert.match(stdout, /"get" is already in this list/)
    assert.equal(readFileSync(join(root, 'base/rbac.yaml'), 'utf8'), RBAC)
  })
})

describe.each(['../base', '../base/rbac.yaml'])('If prod reaches the role through a link to %s', target => {
  function createRepository(): string {
    const overlay = FILES['prod/kustomization.yaml'].replace('../base', 'linked')
    const root = folderWith({ ...FILES, 'prod/kustomization.yaml': overlay })
    symlinkSync(target, join(root, 'prod/linked'))
    symlinkSync('..', join(root, 'prod/up'))
    return root
  }

  test('allow names what prod gains', async () => {
    const { stdout } = await runIn(createRepository(), ['allow', 'list secrets -n dev --as dev/loom', 'dev'])
    assert.match(stdout, /^# It also allows list and watch on secrets for prod\/loom$/m)
  })

  test('check --fix does not move the verb that prod removes', async () => {
    const root = createRepository()
    const { stderr } = await runIn(root, ['check', '--fix', '--preset', 'tidy', 'base'])
    assert.match(stderr, /^not fixed .* of prod would change another item/m)
    assert.equal(readFileSync(join(root, 'base/rbac.yaml'), 'utf8'), RBAC)
  })
})
