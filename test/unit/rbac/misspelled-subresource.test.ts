import assert from 'node:assert/strict'
import { test } from 'vitest'
import { check } from '../../../server/src/index.ts'
import { withEdits } from '../../support/ranges.ts'

const role = (resource: string): string => `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: reader}
rules: [{apiGroups: [""], resources: [${resource}], verbs: [get]}]
`

const listFixes = (text: string) =>
  check([{ uri: 'role.yaml', text }]).find(({ rule }) => rule === 'rbac/unknown-resource')?.fixes

test('one fix corrects both the resource and its subresource', () => {
  const text = role('pod/logs')
  assert.equal(withEdits(text, listFixes(text)?.[0]?.edits ?? []), role('pods/log'))
})

test('there is no fix if no subresource is similar', () => {
  assert.deepEqual(listFixes(role('pod/healthz')), [])
})
