/** The table is copied from the guide of EKS. These relations between its policies reveal a lost or misplaced word. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import type { GrantedRule } from '../../../server/src/api/request.ts'
import policies from '../../../server/src/kubernetes/data/eks-access-policies.json' with { type: 'json' }

/** Each permission has the form "get deployments.apps" or "get secrets". */
const listPermissions = (rules: readonly GrantedRule[]): Set<string> =>
  new Set(
    rules.flatMap(({ apiGroups = [], resources = [], verbs = [] }) =>
      apiGroups.flatMap(group =>
        resources.flatMap(resource => verbs.map(verb => `${verb} ${resource}${group && `.${group}`}`)),
      ),
    ),
  )

const subtract = (a: Set<string>, b: Set<string>): string[] => [...a].filter(permission => !b.has(permission))

test('View is a subset of Edit, Edit is a subset of Admin, and View has no Secrets', () => {
  const view = listPermissions(policies.AmazonEKSViewPolicy)
  const edit = listPermissions(policies.AmazonEKSEditPolicy)
  const admin = listPermissions(policies.AmazonEKSAdminPolicy)
  assert.deepEqual(subtract(view, edit), [])
  assert.deepEqual(subtract(edit, admin), [])
  assert.ok(view.has('list pods'))
  assert.ok(subtract(edit, view).includes('get secrets'))
  assert.ok(subtract(admin, edit).includes('create roles.rbac.authorization.k8s.io'))
  assert.deepEqual(
    [...view].filter(permission => /secrets|\*/.test(permission)),
    [],
  )
})
