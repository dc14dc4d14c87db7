import assert from 'node:assert/strict'
import { test } from 'vitest'
import { openWorkspace } from '../../../server/src/index.ts'

test.each(['deploy.sh', 'Makefile'])('%s is not parsed as YAML', uri => {
  const text = 'helm version\n---\napiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nrules: [{ verbs: 1 }]\n'
  const workspace = openWorkspace([{ uri, text }])
  assert.deepEqual([workspace.check(), workspace.targets()], [[], []])
})
