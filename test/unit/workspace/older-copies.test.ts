/** Findings in an older numbered copy of a manifest are information. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { check } from '../../../server/src/index.ts'

const driver = (version: string, name = 'crates.example.com') =>
  `apiVersion: storage.k8s.io/${version}\nkind: CSIDriver\nmetadata: {name: ${name}}\nspec: {}\n`

test.each<[invalidPath: string, validPath: string, severity: string, validName?: string]>([
  ['deploy/v1.9.0/all.yaml', 'deploy/v1.10.0/all.yaml', 'information'],
  ['all-v1.yaml', 'all-v2.yaml', 'information'],
  ['k8s-1.20-1.24/all.yaml', 'k8s-1.30/all.yaml', 'information'],
  ['all-1.0.0-rc1.yaml', 'all-1.0.0.yaml', 'information'],
  ['deploy/v1.10.0/all.yaml', 'deploy/v1.9.0/all.yaml', 'error'],
  ['cluster-1/all.yaml', 'cluster-2/all.yaml', 'error'],
  ['v1/all.yaml', 'v2/all.yaml', 'error', 'boxes.example.com'],
])('%s next to %s: %s', (invalidPath, validPath, severity, validName) => {
  const problems = check([
    { uri: invalidPath, text: driver('v1beta1') },
    { uri: validPath, text: driver('v1', validName) },
  ])
  assert.deepEqual(
    problems.filter(({ uri }) => uri === invalidPath).map(problem => problem.severity),
    [severity],
  )
})
