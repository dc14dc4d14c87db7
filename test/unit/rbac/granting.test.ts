import assert from 'node:assert/strict'
import { test } from 'vitest'
import { explain } from '../../../server/src/index.ts'

const bound = (kind: string, role: string) =>
  `{apiVersion: rbac.authorization.k8s.io/v1, kind: ${kind}, metadata: {name: b${kind === 'RoleBinding' ? ', namespace: shop' : ''}}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ${role}}, subjects: [{kind: User, name: alice}]}`
const BINDER =
  '{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: binder}, rules: [{apiGroups: [rbac.authorization.k8s.io], resources: ["*"], verbs: [create, bind]}]}'
const LIMIT = 'alice also needs the permissions that the role grants'

const ROWS: [who: string, text: string, request: string, allowed: boolean, isLimited: boolean][] = [
  ['an admin of a namespace', bound('RoleBinding', 'admin'), 'create rolebindings', true, true],
  ['an admin of a namespace', bound('RoleBinding', 'admin'), 'create roles', true, true],
  ['a viewer', bound('RoleBinding', 'view'), 'create roles', false, false],
  ['an admin of the cluster', bound('ClusterRoleBinding', 'cluster-admin'), 'create roles', true, false],
  ['a user with bind', `${BINDER}\n---\n${bound('RoleBinding', 'binder')}`, 'create rolebindings', true, false],
  ['a user with bind', `${BINDER}\n---\n${bound('RoleBinding', 'binder')}`, 'create roles', true, true],
]
for (const [who, text, request, allowed, isLimited] of ROWS) {
  test(`${request} by ${who}`, () => {
    const [answer] = explain([{ uri: 'a.yaml', text }], `${request}.rbac.authorization.k8s.io -n shop --as alice`)
    assert(answer?.kind === 'rbac')
    assert.equal(answer.outcome.allowed, allowed)
    assert.equal(answer.verdict.includes(LIMIT), isLimited, answer.verdict)
  })
}
