import assert from 'node:assert/strict'
import { it } from 'vitest'
import { createDraftExplainer } from '../../../server/src/features/query/answers.ts'
import { readAllContents } from '../../../server/src/workspace/document-contents.ts'

const ROLE = 'apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: reader}\n'
const service = (i: number) => `apiVersion: v1\nkind: Service\nmetadata: {name: s${i}, namespace: shop}\n`

it('What is read for a namespace is kept for the next requests, but not for any number of namespaces', () => {
  const text = [ROLE, ...Array.from({ length: 1_000 }, (_, i) => service(i))].join('---\n')
  const explain = createDraftExplainer(readAllContents([{ uri: 'all.yaml', text }]), {})
  const readsAgain = (namespace: string) =>
    [...explain({ user: 'ada', verb: 'get', resource: 'pods', namespace })].some((cost = 0) => cost > 1_000)
  assert.deepEqual([readsAgain('first'), readsAgain('first')], [true, false])
  for (let i = 0; i < 300; i++) readsAgain(`n${i}`)
  assert.ok(readsAgain('first'))
})
