import assert from 'node:assert/strict'
import { test } from 'vitest'
import { defaultRulesAt, defaultSubjectsOf } from '../../../server/src/kubernetes/default-roles.ts'
import { impliedGroups, parseServiceAccountUser } from '../../../server/src/kubernetes/identities.ts'
import { findResourceInGroup, isBuiltInGroup, isExtraGroup } from '../../../server/src/kubernetes/resources.ts'
import { NEWEST } from '../../../server/src/kubernetes/version.ts'
import {
  describeRequestlessGroup,
  findVirtualResource,
  findWellKnownGroup,
  findWellKnownUser,
  isOpenGroup,
  nonResourceURLs,
  resourceVerbs,
  specialVerbs,
  suggestApiGroup,
  suggestVerb,
  urlVerbs,
  virtualResources,
  wellKnownGroups,
  wellKnownServiceAccounts,
  wellKnownUsers,
} from '../../../server/src/kubernetes/well-known.ts'

test('the tables of names are whole', () => {
  const sizes = [
    wellKnownUsers,
    wellKnownGroups,
    wellKnownServiceAccounts,
    specialVerbs,
    nonResourceURLs,
    virtualResources,
  ]
  assert.deepEqual(
    sizes.map(list => list.length),
    [24, 14, 52, 18, 44, 27],
  )
  assert.deepEqual([resourceVerbs.size, urlVerbs.size], [9, 7])
})

test('no word is a verb and a mistake at once', () => {
  for (const verb of resourceVerbs) assert.equal(suggestVerb(verb), undefined)
  assert.equal(suggestVerb('read'), 'get, list, watch')
  assert.equal(suggestVerb('deleteCollection'), 'deletecollection')
})

test('an alias of a group leads to a group', () => {
  assert.equal(suggestApiGroup('core'), '')
  assert.equal(suggestApiGroup('rbac'), 'rbac.authorization.k8s.io')
  assert(isBuiltInGroup(suggestApiGroup('metrics') ?? 'none'))
  assert.equal(suggestApiGroup('apps'), undefined)
})

test('groups of files have no resources', () => {
  assert.equal(describeRequestlessGroup('audit.k8s.io'), 'audit Policy and Event files')
  assert(!isBuiltInGroup('audit.k8s.io') && !isExtraGroup('audit.k8s.io'))
  assert(isOpenGroup('custom.metrics.k8s.io') && !isOpenGroup('apps'))
})

test('virtual resources are none of discovery', () => {
  for (const { group, resource } of virtualResources) assert.equal(findResourceInGroup(group, resource), undefined)
  assert(findVirtualResource('', 'nodes/metrics'))
  assert(findVirtualResource('authentication.k8s.io', 'userextras/scopes'))
  assert(findVirtualResource('apps', 'deployments/finalizers'))
  assert.equal(findVirtualResource('', 'pods/log'), undefined)
})

test('users and groups are found by name', () => {
  assert(findWellKnownUser('system:kube-proxy') && findWellKnownGroup('system:nodes'))
  assert(findWellKnownUser('system:serviceaccount:kube-system:job-controller'))
  assert.equal(findWellKnownUser('system:kubeproxy'), undefined)
})

test('the service account of each controller with a default role is well known', () => {
  const controllerRoles = [...defaultRulesAt(NEWEST).keys()].filter(role => role.startsWith('system:controller:'))
  const users = controllerRoles.flatMap(role => defaultSubjectsOf(role, NEWEST)).map(user => user.replace('User ', ''))
  assert(users.length > 0)
  assert.deepEqual(
    users.filter(user => !findWellKnownUser(user)),
    [],
  )
})

const identities: [user: string, groups: string[]][] = [
  ['alice', ['system:authenticated']],
  ['system:anonymous', ['system:unauthenticated']],
  ['system:serviceaccount:shop:ci', ['system:serviceaccounts', 'system:serviceaccounts:shop', 'system:authenticated']],
  ['system:serviceaccount:shop', ['system:authenticated']],
  ['system:serviceaccount:shop:ci:x', ['system:authenticated']],
  ['system:serviceaccount:Shop:ci', ['system:authenticated']],
  ['system:node:n1', ['system:nodes', 'system:authenticated']],
  ['system:node:', ['system:authenticated']],
  ['system:bootstrap:abcdef', ['system:bootstrappers', 'system:authenticated']],
  ['', ['system:authenticated']],
]
for (const [user, groups] of identities) {
  test(`"${user}" is in ${groups.join(', ')}`, () => assert.deepEqual(impliedGroups(user), groups))
}

test('a service account is taken apart', () => {
  assert.deepEqual(parseServiceAccountUser('system:serviceaccount:shop:a.b'), { namespace: 'shop', name: 'a.b' })
  assert.equal(parseServiceAccountUser('system:serviceaccount:shop:*'), undefined)
})
