/**
 * kube-apiserver rejects these requests in a second authorization check. Explaining each audit event must name the
 * missing permission.
 */
import assert from 'node:assert/strict'
import { afterAll, beforeAll, test, vi } from 'vitest'
import { explain } from '../../server/src/index.ts'
import { mainRequest, parseRequest } from '../../server/src/request/parse-request.ts'
import type { HttpRequest } from './control-plane/api-client.ts'
import { auditFlags, readAuditEvents } from './control-plane/audit-log.ts'
import { type Cluster, startCluster } from './control-plane/cluster.ts'
import { waitForAuthorizer } from './rbac/authorizer.ts'

const POLICY = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata, users: [bot]}]'

const ACCESS = `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: bot, namespace: default}
rules:
  - {apiGroups: [""], resources: [configmaps], verbs: [patch]}
  - {apiGroups: [""], resources: [secrets], verbs: [create]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [update]}
  - {apiGroups: [rbac.authorization.k8s.io], resources: [roles, rolebindings], verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader, namespace: default}
rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: bot, namespace: default}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: bot}
subjects: [{kind: User, name: bot}]
`

const FILES = [
  { uri: 'policy.yaml', text: POLICY },
  { uri: 'access.yaml', text: ACCESS },
]

const CORE = '/api/v1/namespaces/default'
const RBAC = '/apis/rbac.authorization.k8s.io/v1/namespaces/default'
const metadata = { name: 'new' }
const owner = { apiVersion: 'v1', kind: 'ConfigMap', name: 'owner', uid: '1', blockOwnerDeletion: true }

const CASES: Record<string, HttpRequest & { missing: RegExp }> = {
  'an apply that creates': {
    method: 'PATCH',
    path: `${CORE}/configmaps/new?fieldManager=bot`,
    headers: { 'Content-Type': 'application/apply-patch+yaml' },
    body: { apiVersion: 'v1', kind: 'ConfigMap', metadata },
    missing: /create/,
  },
  'an update that creates': {
    method: 'PUT',
    path: '/apis/coordination.k8s.io/v1/namespaces/default/leases/new',
    body: { metadata },
    missing: /create/,
  },
  'a Role that escalates': {
    method: 'POST',
    path: `${RBAC}/roles`,
    body: { metadata, rules: [{ apiGroups: [''], resources: ['pods'], verbs: ['get'] }] },
    missing: /lacks get on pods/,
  },
  'a binding that escalates': {
    method: 'POST',
    path: `${RBAC}/rolebindings`,
    body: { metadata, roleRef: { kind: 'Role', name: 'reader' }, subjects: [{ kind: 'User', name: 'bot' }] },
    missing: /lacks get on pods/,
  },
  blockOwnerDeletion: {
    method: 'POST',
    path: `${CORE}/secrets`,
    body: { metadata: { ...metadata, ownerReferences: [owner] } },
    missing: /finalizers/,
  },
  impersonation: { path: '/version', headers: { 'Impersonate-User': 'alice' }, missing: /impersonate/ },
}

let cluster: Cluster

beforeAll(async () => {
  const plugin = '--enable-admission-plugins=OwnerReferencesPermissionEnforcement'
  const users = [{ name: 'bot', groups: [] }]
  cluster = await startCluster({ users, flags: folder => [plugin, ...auditFlags(folder, POLICY)] })
  await waitForAuthorizer(cluster)
  const { status, stderr } = await cluster.kubectl(['create', '--filename=-'], { input: ACCESS })
  assert.equal(status, 0, stderr)
  await waitForAuthorizer(cluster)
})

afterAll(() => cluster?.stop())

test.each(Object.entries(CASES))('%s', async (title, { missing, ...request }) => {
  const response = await cluster.request({
    ...request,
    user: 'bot',
    headers: { ...request.headers, 'Audit-ID': title },
  })
  assert.equal(response.status, 403, response.text)
  const findEvent = () => readAuditEvents(cluster.folder).find(event => event.auditID === title && event.responseStatus)
  const event = await vi.waitFor(() => findEvent() ?? assert.fail('The event is not written yet.'), 10_000)
  const answers = explain(FILES, JSON.stringify(event))
  const rbac = answers.find(answer => answer.kind === 'rbac')
  assert.equal(rbac?.outcome.allowed, false)
  assert.match(JSON.stringify([mainRequest(parseRequest(JSON.stringify(event)))?.verb, rbac]), missing)
  assert.equal(answers.find(answer => answer.kind === 'audit-policy')?.outcome.level, event.level)
})
