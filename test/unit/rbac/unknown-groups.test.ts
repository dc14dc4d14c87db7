import assert from 'node:assert/strict'
import { test } from 'vitest'
import { openWorkspace } from '../../../server/src/index.ts'

const binding = (group: string) => `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: b, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{kind: Group, name: "${group}", apiGroup: rbac.authorization.k8s.io}]
`
const error = (user: string, namespace = 'shop') =>
  `User "${user}" cannot list resource "pods" in API group "" in the namespace "${namespace}"`

const rows: [title: string, group: string, request: string, verdict: RegExp][] = [
  [
    'a person is denied, and names the group that would allow it',
    'dev',
    error('alice'),
    /^Denied: .* The error does not say whether alice is in the group dev\. In dev: ClusterRole view allows it, through RoleBinding shop\/b/,
  ],
  ['another namespace is denied', 'dev', error('alice', 'db'), /^Denied/],
  ['a service account is denied', 'dev', error('system:serviceaccount:shop:web'), /^Denied/],
  ['a person is denied what service accounts can do', 'system:serviceaccounts', error('alice'), /^Denied/],
  ['a person is allowed what everyone can do', 'system:authenticated', error('alice'), /^Allowed/],
]
for (const [title, group, request, verdict] of rows) {
  test(`the text of a 403 error about ${title}`, () => {
    const [answer] = openWorkspace([{ uri: 'a.yaml', text: binding(group) }]).explain(request)
    assert.match(answer?.verdict ?? '', verdict)
  })
}
