import assert from 'node:assert/strict'
import { test } from 'vitest'
import { DISPLAY_LIMITS } from '../../../server/src/base/limits.ts'
import type { View } from '../../../server/src/cli/check/report.ts'
import { formatHoldersText, formatPermissionsText } from '../../../server/src/cli/formats/permissions.ts'
import { permissions, whoMay } from '../../../server/src/index.ts'

const NAME = 'controller-manager-of-the-operator-for-widgets'
const RESOURCES = Array.from({ length: 10 }, (_, i) => `customresourcesofanoperator${i}`)
const text = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: ${NAME}}
rules:
- {apiGroups: [example.com], resources: [${RESOURCES.join(', ')}], verbs: [get, list, watch]}
- {apiGroups: [""], resources: [secrets], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: ${NAME}}
roleRef: {kind: ClusterRole, name: ${NAME}}
subjects: [{kind: ServiceAccount, name: ${NAME}, namespace: shop}]
`
const files = [{ uri: 'infrastructure/base/operator/rbac.yaml', text }]
const view = { color: false } as View

const listLongLines = (output: string) => output.split('\n').filter(line => line.length > DISPLAY_LIMITS.permissionLine)

test('a long rule does not widen the other permissions', () => {
  const output = formatPermissionsText(permissions(files, { user: `system:serviceaccount:shop:${NAME}` }), view)
  assert.deepEqual(listLongLines(output), [])
  assert.match(output, /^everywhere {2}get on secrets \(core\)\n {2}ClusterRoleBinding /m)
  assert.match(output, /rbac\.yaml:6\n {2}! can read/)
})

test('a wide list of holders has the bindings below their subject, and a line for each default', () => {
  const request = { user: '', verb: 'get', resource: 'secrets', namespace: '*' }
  const output = formatHoldersText(whoMay(files, request), request, view)
  assert.deepEqual(listLongLines(output), [])
  assert(output.includes(`\nServiceAccount shop/${NAME}\n  everywhere  ClusterRole ${NAME} rule 2`), output)
  const forPods = { ...request, verb: 'list', resource: 'pods' }
  assert.match(
    formatHoldersText(whoMay(files, forPods), forPods, view),
    /^In every cluster:\n {2}Group system:masters /m,
  )
})

test('a list for the passed files says so once', () => {
  const outputs = ['get', 'delete'].map(verb => {
    const request = { user: '', verb, resource: 'secrets', namespace: '*' }
    return formatHoldersText({ ...whoMay(files, request), isForPassedFiles: true }, request, view)
  })
  const ofUser = (user: string) =>
    formatPermissionsText({ ...permissions(files, { user }), isForPassedFiles: true }, view)
  assert.deepEqual(
    [...outputs, ofUser(`system:serviceaccount:shop:${NAME}`), ofUser('eve')].map(output =>
      output.match(/^.*passed files.*$/gm),
    ),
    [
      ['This list only covers the passed files.'],
      ['no one, according to the passed files'],
      ['This list only covers the passed files.'],
      ['no permissions in the passed files'],
    ],
  )
})
