import assert from 'node:assert/strict'
import { test } from 'vitest'
import { explain } from '../../../server/src/index.ts'

const FILES = [
  {
    uri: 'policy.yaml',
    text: 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Request, verbs: [patch]}, {level: None}]',
  },
  {
    uri: 'access.yaml',
    text: `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: patch}
rules: [{apiGroups: ["*"], resources: [roles], verbs: [patch]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: patch}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: patch}
subjects: [{kind: Group, name: dev}]`,
  },
]

const eventWith = (message: string): string =>
  JSON.stringify({
    apiVersion: 'audit.k8s.io/v1',
    kind: 'Event',
    verb: 'patch',
    requestURI: '/apis/rbac.authorization.k8s.io/v1/namespaces/shop/roles/web',
    objectRef: { apiGroup: 'rbac.authorization.k8s.io', resource: 'roles', namespace: 'shop', name: 'web' },
    user: { username: 'alice', groups: ['dev'] },
    responseStatus: { code: 403, message: `roles.rbac.authorization.k8s.io "web" is forbidden: ${message}` },
    annotations: { 'authorization.k8s.io/decision': 'allow' },
  })

test.each([
  [
    'User "alice" cannot create resource "roles" in API group "rbac.authorization.k8s.io" in the namespace "shop"',
    /create/,
  ],
  [
    'user "alice" (groups=["dev"]) is attempting to grant RBAC permissions not currently held:\n{APIGroups:[""], Resources:["pods"], Verbs:["get"]}',
    /lacks get on pods/,
  ],
  ['cannot set blockOwnerDeletion if an ownerReference refers to', /finalizers/],
  ['exceeded quota: roles', /ResourceQuota/],
  ['something new', /does not understand/],
])('RBAC answers the message, and the audit policy the event: %s', (message, reason) => {
  const answers = explain(FILES, eventWith(message))
  const rbac = answers.find(answer => answer.kind === 'rbac')
  assert.equal(rbac?.outcome.allowed, false)
  assert.match(JSON.stringify(rbac), reason)
  assert.equal(answers.find(answer => answer.kind === 'audit-policy')?.outcome.level, 'Request')
})
