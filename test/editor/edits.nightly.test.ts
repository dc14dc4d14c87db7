/** A user applies fixes and a rename, sees what they change, and undoes them. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { folderWith } from '../support/cli/in-process.ts'
import { inWindow } from './in-window.ts'
import { eventually, type VsCode } from './vscode/index.ts'

const readSaved = (code: VsCode, file: string): string => readFileSync(join(code.folder, file), 'utf8')
const listUnsaved = (code: VsCode) => code.page.locator('.tab.dirty .monaco-icon-label-container').allTextContents()
const waitForProblem = (code: VsCode) => eventually(async () => assert.notDeepEqual(await code.underlined(), []))

const ROLE = `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader, namespace: shop}
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get]
`
const BINDING = `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: web, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
subjects: [{kind: ServiceAccount, name: web, namespace: shop}]
`
const APP = `apiVersion: v1
kind: ServiceAccount
metadata: {name: web, namespace: shop}
---
apiVersion: v1
kind: Pod
metadata: {name: web, namespace: shop}
spec:
  serviceAccountName: web
  containers:
    - name: main
      image: example.com/web:1
      args: [--leader-elect, --leader-election-namespace=shop]
`
const FILES = { 'role.yaml': ROLE, 'binding.yaml': BINDING, 'app.yaml': APP }

const AUDIT_POLICY = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n  - level: Metadata\n'
const NETWORK_POLICY = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web, namespace: shop}
spec:
  podSelector: {}
  ingress: [{ports: [{protocol: TCP, port: 80}]}]
`
const CSI_DRIVER = `apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: files.example.com}
spec:
  podInfoOnMount: true
`

const MISTAKES = [
  { file: 'audit.yaml', text: AUDIT_POLICY, right: 'Metadata', wrong: 'metadata' },
  { file: 'network.yaml', text: NETWORK_POLICY, right: 'TCP', wrong: 'tcp' },
  { file: 'role.yaml', text: ROLE, right: 'leases', wrong: 'leasez' },
  { file: 'driver.yaml', text: CSI_DRIVER, right: 'podInfoOnMount', wrong: 'podInfoOnMont' },
]

test('a fix is applied and undone in each kind of policy', () => {
  const files = MISTAKES.map(({ file, text, right, wrong }) => [file, text.replace(right, wrong)])
  return inWindow({ folder: folderWith(Object.fromEntries(files)), file: 'audit.yaml' }, async code => {
    for (const { file, text, right, wrong } of MISTAKES) {
      await code.open(file)
      await waitForProblem(code)
      await code.applyFix(wrong, right)
      assert.equal(await code.save(file), text)
      await code.page.keyboard.press('Control+Z')
      assert.equal(await code.save(file), text.replace(right, wrong))
    }
  })
})

test('a role is renamed from the menu and the palette, and a refusal says why', () =>
  inWindow({ folder: folderWith(FILES), file: 'role.yaml' }, async code => {
    await eventually(async () => assert.notDeepEqual(await code.lenses(), []))
    await code.applyFix('reader', 'Rename role...')
    assert.equal((await code.input.read()).value, 'reader')
    await code.input.answer('a/b')
    await eventually(async () => assert.match((await code.notifications()).join(), /"a\/b" is not a valid name/))

    await code.click('reader')
    await code.run('Whichrule: Rename Role...')
    await code.page.locator('.quick-input-title', { hasText: 'Rename Role' }).waitFor()
    await code.input.answer('elector')
    await eventually(async () => assert.deepEqual(await listUnsaved(code), ['role.yaml', 'binding.yaml']))
    await eventually(async () => assert.match((await code.notifications()).join(), /in role.yaml, binding.yaml/))
    await code.screenshot('renamed-role')
    assert.equal(await code.save('role.yaml'), ROLE.replace('reader', 'elector'))
    await code.open('binding.yaml')
    assert.equal(await code.save('binding.yaml'), BINDING.replace('reader', 'elector'))
  }))

test('a fix of another file shows that file, where Undo reverts it', () =>
  inWindow({ folder: folderWith(FILES), file: 'app.yaml' }, async code => {
    await code.replace('web:1', 'web:2')
    await waitForProblem(code)
    await code.applyFix('--leader-elect', 'Grant the missing permissions')
    await code.page.locator('.tab.active.dirty', { hasText: 'role.yaml' }).waitFor()
    await code.whenFocused()
    await code.screenshot('fix-in-other-file')
    await code.page.keyboard.press('Control+Z')
    await eventually(async () => assert.deepEqual(await listUnsaved(code), ['app.yaml']))
    assert.deepEqual([readSaved(code, 'app.yaml'), readSaved(code, 'role.yaml')], [APP, ROLE])
  }))

test('a fix that creates a file does not save a draft in kustomization.yaml', () => {
  const kustomization = 'resources:\n  - app.yaml\n'
  // The Role for another namespace gets a file of its own, because this file is generated.
  const app = `# Code generated by a tool. DO NOT EDIT.\n${[APP.replace('=shop', '=locks'), ROLE, BINDING].join('---\n')}`
  const folder = folderWith({ 'kustomization.yaml': kustomization, 'app.yaml': app })
  return inWindow({ folder, file: 'kustomization.yaml' }, async code => {
    await code.page.keyboard.insertText('# A draft.\n')
    await code.open('app.yaml')
    await waitForProblem(code)
    await code.applyFix('--leader-elect', 'Grant the missing permissions')
    await eventually(() => assert.match(readSaved(code, 'web-leases.yaml'), /leases/))
    await code.page.locator('.tab.active', { hasText: /web-leases|kustomization/ }).waitFor()
    assert.equal(readSaved(code, 'kustomization.yaml'), kustomization)
    await code.open('kustomization.yaml')
    assert.match(await code.save('kustomization.yaml'), /^# A draft.*web-leases\.yaml/s)
  })
})
