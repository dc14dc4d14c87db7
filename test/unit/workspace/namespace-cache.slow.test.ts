import assert from 'node:assert/strict'
import { it } from 'vitest'
import { fileOfText } from '../../../server/src/workspace/files/source-file.ts'
import { createSnapshot } from '../../../server/src/workspace/snapshot/snapshot.ts'

const ROLE = 'apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: reader}\n'
const service = (i: number) => `apiVersion: v1\nkind: Service\nmetadata: {name: s${i}, namespace: shop}\n`

it('What is read for a namespace is kept for the next requests, but not for any number of namespaces', () => {
  const text = [ROLE, ...Array.from({ length: 1_000 }, (_, i) => service(i))].join('---\n')
  const cluster = createSnapshot([fileOfText({ uri: 'all.yaml', text })]).written()
  const first = cluster.appliedTo('first')
  assert.equal(cluster.appliedTo('first'), first)
  for (let i = 0; i < 300; i++) cluster.appliedTo(`n${i}`)
  assert.notEqual(cluster.appliedTo('first'), first)
})
