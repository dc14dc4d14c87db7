import assert from 'node:assert/strict'
import { readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { folderWith, runIn } from '../../support/cli/in-process.ts'

const POLICY =
  'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{ level: Metadata, verbs: [create, DELETE] }, { level: Metadata }]\n'

test.each([
  ['vendor', ['own']],
  ['ROOT/repo/vendor', ['own']],
  ['ROOT/repo/v*/*.yaml', ['own']],
  ['ROOT/linked-repo/vendor/', ['own']],
  ['../repo/vendor', ['own']],
  ['/vendor', ['own']],
  ['link.yaml', ['own', 'vendor']],
  ['ROOT/repo', []],
])('--fix --exclude %s only changes %j', async (pattern, expected) => {
  const root = folderWith({ 'repo/own/policy.yaml': POLICY, 'repo/vendor/policy.yaml': POLICY })
  const cwd = join(root, 'repo')
  symlinkSync('repo', join(root, 'linked-repo'))
  symlinkSync('vendor/policy.yaml', join(cwd, 'link.yaml'))
  await runIn(cwd, ['check', '--fix', '--exclude', pattern.replace('ROOT', root)])
  const isFixed = (folder: string) => readFileSync(join(cwd, folder, 'policy.yaml'), 'utf8') !== POLICY
  assert.deepEqual(['own', 'vendor'].filter(isFixed), expected)
})
