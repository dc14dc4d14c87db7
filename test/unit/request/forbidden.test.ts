import assert from 'node:assert/strict'
import { test } from 'vitest'
import { brief } from './brief.ts'

const GET = 'User "alice" cannot get resource "pods" in API group "" in the namespace "shop"'
const LIST =
  'secrets is forbidden: User "system:serviceaccount:ops:bot" cannot list resource "secrets" in API group "" at the cluster scope'
const LISTED = 'list secrets in all namespaces by system:serviceaccount:ops:bot'
const UPDATE =
  'deployments.apps "web" is forbidden: User "bob" cannot update resource "deployments/status" in API group "apps" in the namespace "x"'
const UPDATED = 'update deployments.apps/status web in x by bob'
const status = { kind: 'Status', apiVersion: 'v1', message: UPDATE, reason: 'Forbidden', code: 403 }

const rows: [title: string, text: string, requests: string[]][] = [
  ['of kubectl', `Error from server (Forbidden): pods "web" is forbidden: ${GET}`, ['get pods web in shop by alice']],
  ['from "User" on', GET, ['get pods in shop by alice']],
  [
    'with the command before it',
    `$ kubectl get pod web\npods "web" is forbidden: ${GET}`,
    ['get pods web in shop by alice'],
  ],
  ['at the cluster scope', LIST, [LISTED]],
  [
    'about a URL',
    'forbidden: User "system:anonymous" cannot get path "/metrics"',
    ['get /metrics by system:anonymous'],
  ],
  ['with a reason', `${LIST}: RBAC: clusterrole.rbac.authorization.k8s.io "x" not found`, [LISTED]],
  [
    'about a new object',
    'pods "a" is forbidden: User "alice" cannot create resource "pods" in API group "" in the namespace "shop"',
    ['create pods in shop by alice'],
  ],
  [
    'in a log',
    `E0102 03:04:05.0 1 reflector.go:1] Failed to watch *v1.Secret: failed to list *v1.Secret: ${LIST}`,
    [LISTED],
  ],
  [
    'in a field of a log line',
    `E0102 03:04:05.0 1 x.go:1] "Unhandled" err=${JSON.stringify(LIST)} logger="x"`,
    [LISTED],
  ],
  ['in JSON', JSON.stringify({ level: 'error', msg: 'Reconciler error', error: UPDATE }), [UPDATED]],
  ['in JSON inside JSON', JSON.stringify({ log: JSON.stringify({ error: UPDATE }) }), [UPDATED]],
  ['in a Status as JSON', JSON.stringify(status), [UPDATED]],
  [
    'in a Status as YAML',
    `apiVersion: v1\nkind: Status\nmessage: '${UPDATE.replace(' in API', '\n  in API')}'\n`,
    [UPDATED],
  ],
  ['in a log with several', `${LIST}\n${UPDATE}\n${LIST}`, [LISTED, UPDATED]],
  ['about a user with a backslash', GET.replace('alice', 'CORP\\\\alice'), ['get pods in shop by CORP\\alice']],
]
for (const [title, text, requests] of rows) {
  test(`the text of a 403 error ${title} is its request`, () => assert.deepEqual(brief(text), requests))
}

const rejections: [error: string, says: RegExp][] = [
  ['pods "web" is forbidden: violates PodSecurity "restricted:latest": runAsNonRoot != true', /Pod Security admission/],
  ['roles x is forbidden: user alice is attempting to grant RBAC permissions not currently held', /whole error/],
  ['configmaps "a" is forbidden: cannot set blockOwnerDeletion if an ownerReference refers to', /"update".*finalizers/],
  ['configmaps "a" is forbidden: cannot set an ownerRef on a resource', /"delete"/],
  ['csr "a" is forbidden: user not permitted to approve requests with signerName "a.io/b"', /"approve" on signers/],
  ['pods "web" is forbidden: unable to validate against any security context constraint: []', /"use"/],
  ['pods is forbidden: User alice cannot list resource pods in API group', /incomplete/],
  ['pods "web" is forbidden: exceeded quota: compute, requested: cpu=2, used: cpu=3, limited: cpu=4', /ResourceQuota/],
  ['admission webhook "validate.kyverno.svc" denied the request: no latest tag', /webhook/],
  ['pods "web" is forbidden: maximum cpu usage per Container is 1, but limit is 2', /does not understand/],
  ['roles "a" is forbidden: attempt to grant extra privileges: [{[get] [] [secrets] [] []}]', /"escalate"/],
  [`admission webhook "a.example.com" denied the request: User(alice) don't have the permission`, /label webhook/],
]
for (const [error, says] of rejections) {
  test(`"${error.slice(0, 60)}…" names no request, and is explained`, () => {
    assert.match(brief(`Error from server (Forbidden): ${error}`).join(), says)
    assert.match(brief(JSON.stringify({ kind: 'Status', apiVersion: 'v1', message: error })).join(), says)
  })
}

test('an audit event stays an event, even with such an error as its response', () => {
  const event = {
    ...{ apiVersion: 'audit.k8s.io/v1', kind: 'Event', verb: 'list', requestURI: '/api/v1/secrets' },
    ...{ user: { username: 'eve', groups: ['dev'] }, objectRef: { resource: 'secrets', apiVersion: 'v1' } },
    responseStatus: { code: 403, message: LIST },
  }
  assert.deepEqual(brief(JSON.stringify(event)), ['list secrets in all namespaces by eve (dev)'])
})
