import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { openWorkspace } from '../../../server/src/index.ts'

const pod = (name: string) => `apiVersion: v1
kind: Pod
metadata: { name: ${name}, labels: { app: ${name} } }
spec: { containers: [{ name: main, image: ${name} }] }
`

const DEFAULT_DENY = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: deny }
spec: { podSelector: {} }
`

const FILES = [
  { uri: 'web.yaml', text: pod('web') },
  { uri: 'db/Chart.yaml', text: 'apiVersion: v2\nname: db\nversion: 1.0.0\n' },
  { uri: 'db/templates/pod.yaml', text: pod('db') },
  { uri: 'db/templates/policy.yaml', text: DEFAULT_DENY },
]

describe('with the option "namespace", an end that names another namespace places its chart there', () => {
  const workspace = openWorkspace(FILES, { namespace: 'shop' })

  it('in explain', () => {
    assert.match(workspace.explain('web -> data/db 5432')[0]?.verdict ?? '', /^Denied: data\/deny /)
  })

  it('in allow', () => {
    assert.match(workspace.allow('web -> data/db 5432').edits[0]?.title ?? '', /from shop\/web to data\/db/)
  })

  it('in reach', () => {
    assert.equal(workspace.reach({ workload: 'data/db' }).inScope, 1)
  })
})
