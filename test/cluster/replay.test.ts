/** Replaying a real audit log lists exactly the requests that a change of a Role breaks. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { afterAll, beforeAll, test, vi } from 'vitest'
import { CLI } from '../support/cli/shell.ts'
import { auditFlags, readAuditEvents } from './control-plane/audit-log.ts'
import { type Cluster, startCluster } from './control-plane/cluster.ts'

const POLICY = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata, users: [bot]}]'

const access = (resources: string, writeVerbs: string) => `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: bot, namespace: default}
rules:
- {apiGroups: [""], resources: [${resources}], verbs: [list]}
- {apiGroups: [""], resources: [configmaps], verbs: [${writeVerbs}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: bot, namespace: default}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: bot}
subjects: [{kind: User, name: bot}]
`

const BEFORE = access('pods, configmaps, services', 'patch, create')
const AFTER = access('pods', 'patch')

let cluster: Cluster

beforeAll(async () => {
  cluster = await startCluster({ users: [{ name: 'bot', groups: [] }], flags: folder => auditFlags(folder, POLICY) })
})

afterAll(() => cluster?.stop())

async function list(resource: string): Promise<number> {
  return (await cluster.request({ path: `/api/v1/namespaces/default/${resource}`, user: 'bot' })).status
}

/** Sends a server-side apply of a ConfigMap as the user bot. */
async function applyConfigMap(name: string): Promise<number> {
  const { status } = await cluster.request({
    method: 'PATCH',
    path: `/api/v1/namespaces/default/configmaps/${name}?fieldManager=bot`,
    headers: { 'Content-Type': 'application/apply-patch+yaml' },
    body: JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } }),
    user: 'bot',
  })
  return status
}

/** Applies the Role, and waits until the authorizer answers "list configmaps" with this status. */
async function apply(input: string, status: number): Promise<void> {
  const { stderr } = await cluster.kubectl(['apply', '--filename=-'], { input })
  await vi.waitFor(async () => assert.equal(await list('configmaps'), status, stderr), 10_000)
}

function replay(text: string) {
  writeFileSync(`${cluster.folder}/access.yaml`, text)
  const args = [CLI, 'explain', '--requests', 'audit.log', '--fail-on', 'denied', 'access.yaml']
  const { stdout, status } = spawnSync(process.execPath, args, { cwd: cluster.folder, encoding: 'utf8' })
  const titles = stdout
    .slice(stdout.indexOf('Allowed in the log, but denied'))
    .match(/(?<=^ {2})\S.*(?= {2}\(\d+ events?\)$)/gm)
  return { status, listed: [...(titles ?? [])].sort() }
}

test('a removed permission is listed only if it was used', async () => {
  await apply(BEFORE, 200)
  assert.equal(await applyConfigMap('old'), 201)
  assert.deepEqual([await list('pods'), await list('configmaps'), await list('secrets')], [200, 200, 403])
  const isLast = ({ objectRef, stage }: ReturnType<typeof readAuditEvents>[number]) =>
    objectRef?.resource === 'secrets' && stage === 'ResponseComplete'
  await vi.waitUntil(() => readAuditEvents(cluster.folder).some(isLast), 10_000)
  assert.deepEqual(replay(BEFORE), { status: 0, listed: [] })
  assert.deepEqual(replay(AFTER), {
    status: 1,
    listed: ['create configmaps old in default · bot', 'list configmaps in default · bot'],
  })
  await apply(AFTER, 403)
  assert.deepEqual([await list('pods'), await applyConfigMap('old'), await applyConfigMap('new')], [200, 200, 403])
})
