/** Tests which names an expectation may use, and what it suggests for the others. */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { check } from '../../../server/src/index.ts'
import { denyAll, granted, manifest, workload } from '../../support/allow-manifests.ts'
import { account, overlay, podGrant, remoteRelease, toSources, WEB } from '../../support/small-projects.ts'

function checkDenial(request: string, objects = '') {
  const policy = request.includes('->') ? denyAll('shop/deny', 'Egress') : podGrant('shop/reader', 'list')
  const files = overlay(
    'prod',
    policy.replace('---', `# expect: ${request} => denied`) + workload('shop/web') + objects,
  )
  return check(toSources(files))
    .filter(({ rule }) => rule.startsWith('expect/'))
    .map(({ message }) => message)
    .join('\n')
}

test.each([
  ['a bootstrap token', 'get secrets -n shop --as system:bootstrap:abcdef'],
  ['any subresource', 'get pods --subresource=other -n shop --as other'],
])('an expectation about %s needs no file with its name', (_, request) => assert.equal(checkDenial(request), ''))

test('a built-in account is no typo', () =>
  assert.match(checkDenial('create secrets -n shop --as kube-system/job-controller'), /the answer is "Depends"/))

test('a resource is unknown if the files only define others of its group', () => {
  const definition = manifest(
    'apiextensions.k8s.io/v1',
    'CustomResourceDefinition',
    'towers.example.com',
    'spec: { group: example.com, names: { kind: Tower, plural: towers }, versions: [{ name: v1, served: true }] }',
  )
  const request = 'get cathedrals.example.com -n shop --as other'
  assert.equal(checkDenial(request), '')
  assert.match(checkDenial(request, definition), /no file has the resource cathedrals/)
})

test('a metric is no typo of a similar one in a role', () => {
  const role = granted(
    'shop/metrics',
    '{ apiGroups: [external.metrics.k8s.io], resources: [queue-a], verbs: [get] }',
    WEB,
  )
  assert.equal(checkDenial('get queue-b.external.metrics.k8s.io -n shop --as other', role), '')
})

describe('the suggested account', () => {
  test.each([
    ['get pods -n shop --as wroker', 'worker', /Did you mean system:serviceaccount:shop:worker\?/],
    ['get nodes --as wroker', 'worker', /Did you mean system:serviceaccount:default:worker\?/],
    ['get pods -n shop --as shop/wroker', 'worker', /Did you mean shop\/worker\?/],
    ['get pods -n shop --as shop/worker', 'blog/worker', /Did you mean blog\/worker\?/],
  ])('for "%s" is %s', (request, place, message) =>
    assert.match(checkDenial(request, account('blog/admin') + account(place)), message),
  )
})

test('an unknown account can only come from an unread chart in its namespace', () => {
  const request = 'get pods -n shop --as shop/worker'
  assert.match(checkDenial(request, remoteRelease('shop')), /shop\/worker may come from/)
  assert.match(checkDenial(request, remoteRelease('blog')), /no file has the service account shop\/worker/)
})

test('a subresource in a role is only known for its own resource', () => {
  const roleFor = (resource: string) =>
    granted('shop/backup', `{ apiGroups: [""], resources: [${resource}/backup], verbs: [get] }`, WEB)
  const request = 'get pods --subresource=backup -n shop --as other'
  assert.equal(checkDenial(request, roleFor('pods')), '')
  assert.match(checkDenial(request, roleFor('services')), /subresource pods\/backup/)
})
