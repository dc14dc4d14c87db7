/** kustomize reads a resource or a patch whatever its name is. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { folderWith, runIn } from '../../support/cli/in-process.ts'
import { ENVIRONMENT } from '../../support/cli/shell.ts'

const binding = (user: string) => `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: admins }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
subjects: [{ kind: User, name: ${user} }]
`

const FILES = {
  'app/kustomization.yaml': 'resources: [.keep, rbac.txt]\n',
  'app/.keep': '',
  'app/rbac.txt': binding('ann'),
  'app/patch': binding('eve'),
  'cluster/apps.yaml': `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: { name: apps, namespace: flux-system }
spec: { path: ./app, sourceRef: { kind: GitRepository, name: flux-system } }
`,
}

const PATCHED = 'resources: [rbac.txt]\npatches:\n- path: patch\n'

async function isAdmin(folder: string, user: string, options: string[] = []): Promise<unknown> {
  const request = `kubectl get secrets --as ${user}`
  const { stdout } = await runIn(folder, ['explain', request, '--format', 'json', ...options])
  return /"allowed": ?true/.test(stdout)
}

test.each([[[]], [['--kustomize', 'cluster']]])('only the files that are named are read, with %j', async options => {
  const folder = folderWith(FILES)
  assert.equal(await isAdmin(folder, 'ann', options), true)
  assert.equal(await isAdmin(folder, 'eve', options), false)
  writeFileSync(join(folder, 'app/kustomization.yaml'), PATCHED)
  assert.equal(await isAdmin(folder, 'eve', options), true)
})

test('a named link that leaves the folder is not read', async () => {
  const folder = folderWith({ 'kustomization.yaml': 'resources: [rbac]\n' })
  symlinkSync(join(folderWith(FILES), 'app/rbac.txt'), join(folder, 'rbac'))
  assert.match((await runIn(folder, ['check'])).stderr, /rbac was skipped: it is a link to a place outside/)
})

test.each([
  ['app/rbac.txt', binding('eve'), /\beve\b/],
  ['app/kustomization.yaml', PATCHED, /\beve\b/],
  ['app/kustomization.yaml', 'resources: [.keep]\n', /\bann\b/],
])('diff compares a change of %s', async (name, text, user) => {
  const folder = folderWith(FILES)
  execFileSync('sh', ['-c', 'git init -q && git add -A && git commit -qm before'], { cwd: folder, env: ENVIRONMENT })
  writeFileSync(join(folder, name), text)
  const { stdout } = await runIn(folder, ['diff'])
  assert.match(stdout, user)
  assert.doesNotMatch(stdout, /not compared/i)
})
