import assert from 'node:assert/strict'
import { test } from 'vitest'
import type { Holders } from '../../server/src/api/permissions.ts'
import type { RequestProblem } from '../../server/src/api/request.ts'
import type { PermissionsResult } from '../../server/src/lsp/protocol.ts'
import { startClient, type TestClient, URI } from '../support/lsp/client.ts'

const ROLES = `# ä😀
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader, namespace: shop}
rules:
- {apiGroups: [""], resources: [pods], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: b, namespace: shop}
roleRef: {kind: Role, name: reader}
subjects: [{kind: User, name: alice}]
`

const permissionsOf = (client: TestClient, user: string) =>
  client.connection.sendRequest<PermissionsResult>('whichrule/permissions', { textDocument: { uri: URI }, user })

const holdersOf = (client: TestClient, request: string) =>
  client.connection.sendRequest<Holders | { problem: RequestProblem }>('whichrule/holders', {
    textDocument: { uri: URI },
    request,
  })

test('User permissions have the current line of their rule', async () => {
  const client = await startClient()
  client.open(ROLES)
  const [first] = (await permissionsOf(client, 'alice')).permissions
  assert.equal(first?.words, 'get on pods (core)')
  assert.deepEqual([first?.uri, first?.document, first?.range.start.line], [URI, 0, 5])
  client.change(2, [{ text: `---\n${ROLES}` }])
  const [moved] = (await permissionsOf(client, 'alice')).permissions
  assert.equal(moved?.range.start.line, 6)
  assert.deepEqual((await permissionsOf(client, 'bob')).permissions, [])
})

test('Subjects with access have the line of the subject', async () => {
  const client = await startClient()
  client.open(ROLES)
  const found = await holdersOf(client, 'get pods web-0 -n shop')
  assert.ok('holders' in found)
  assert.deepEqual(
    found.holders.map(({ kind, name, range }) => [kind, name, range.start.line]),
    [['User', 'alice', 11]],
  )
})

test.each(['who can get pods', 'Who can pods -n shop?', 'pods'])('"%s" asks who has access', async question => {
  const client = await startClient()
  client.open(ROLES)
  const answer = await holdersOf(client, question)
  assert.deepEqual('holders' in answer && answer.holders.map(({ name }) => name), ['alice'])
})

test('A problem after "who can" has its place in the whole question', async () => {
  const client = await startClient()
  client.open(ROLES)
  const answer = await holdersOf(client, 'who can get podz')
  assert.equal('problem' in answer && answer.problem.offset, 'who can get '.length)
})

test('No one has access for a text that is not a request to the API server', async () => {
  const client = await startClient()
  client.open(ROLES)
  for (const request of ['get pods --az', 'shop/web -> shop/db 80']) {
    assert.ok('problem' in (await holdersOf(client, request)))
  }
})

test('Service accounts, users and groups are listed once, also without a namespace', async () => {
  const client = await startClient()
  const subjects = '{kind: Group, name: dev}, {kind: User, name: alice}, {kind: ServiceAccount, name: web}'
  const others = ROLES.replaceAll(', namespace: shop', '').replace('name: b', 'name: c')
  client.open([ROLES, others].join('---\n').replaceAll('{kind: User, name: alice}', subjects))
  assert.deepEqual(await client.connection.sendRequest('whichrule/subjects', { textDocument: { uri: URI } }), [
    { kind: 'ServiceAccount', name: 'default/web' },
    { kind: 'ServiceAccount', name: 'shop/web' },
    { kind: 'User', name: 'alice' },
    { kind: 'Group', name: 'dev' },
  ])
})

test('Examples have a valid namespace if a template fills it in', async () => {
  const client = await startClient()
  client.open(ROLES.replaceAll('namespace: shop', 'namespace: "{{ .Release.Namespace }}"'))
  const params = { textDocument: { uri: URI }, kind: 'rbac' }
  const [first] = await client.connection.sendRequest<string[]>('whichrule/requestExamples', params)
  assert.match(first ?? '', /^get pods -n default$/)
})

test('User permissions start with the path to cluster-admin, if there is one', async () => {
  const client = await startClient()
  const admin = `---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: backup}
roleRef: {kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, namespace: shop, name: backup}]
`
  client.open(ROLES + admin)
  assert.equal((await permissionsOf(client, 'alice')).adminPath, undefined)
  client.change(2, [{ text: ROLES.replace('[get]', '[create]') + admin }])
  const { adminPath } = await permissionsOf(client, 'alice')
  assert.equal(adminPath?.isCertain, true)
  assert.equal(adminPath.subject, 'alice')
  assert.match(adminPath.links[0]?.text ?? '', /^RoleBinding /)
  assert.deepEqual(
    adminPath.links.slice(1).map(({ text, place }) => [text, place?.range.start.line]),
    [
      ['create on pods: can run a pod as shop/backup', 5],
      ['every verb on every resource: shop/backup is cluster-admin (ClusterRoleBinding backup)', 16],
    ],
  )
})
