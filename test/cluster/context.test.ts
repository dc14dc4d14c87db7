/** `--context` reads the objects of a real cluster through the real kubectl. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { afterAll, beforeAll, test } from 'vitest'
import { CLI } from '../cli/run-scenario.ts'
import { auditFlags, readAuditEvents } from './control-plane/audit-log.ts'
import { type Cluster, startCluster } from './control-plane/cluster.ts'

const AUDIT_POLICY = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata, users: [alice, bob]}]\n'

/** alice can do everything, so nothing but Whichrule keeps her from reading Secrets. bob cannot read RBAC objects. */
const OBJECTS = `
apiVersion: v1
kind: Namespace
metadata: { name: shop }
---
apiVersion: v1
kind: Secret
metadata: { name: password, namespace: shop }
---
apiVersion: v1
kind: Pod
metadata: { name: db, namespace: shop, labels: { app: db } }
spec: { containers: [{ name: main, image: shop }] }
---
apiVersion: v1
kind: Pod
metadata:
  name: web-5d8f9c-abcde
  namespace: shop
  labels: { app: web }
  ownerReferences: [{ apiVersion: apps/v1, kind: ReplicaSet, name: web-5d8f9c, uid: "1", controller: true }]
spec: { containers: [{ name: main, image: shop }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: shop }
spec:
  selector: { matchLabels: { app: web } }
  template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: main, image: shop }] } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: db, namespace: shop }
spec:
  podSelector: { matchLabels: { app: db } }
  ingress: [{ from: [{ podSelector: { matchLabels: { app: web } } }] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: all-but-rbac }
rules: [{ apiGroups: ["", apps, batch, networking.k8s.io, storage.k8s.io], resources: ["*"], verbs: [list] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: all-but-rbac }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: all-but-rbac }
subjects: [{ kind: User, name: bob }]
`

/** kubectl asks for so many objects at a time. */
const PAGE = 500

let cluster: Cluster

async function kubectl(args: string, input?: string): Promise<void> {
  const { status, stderr } = await cluster.kubectl(args.split(' '), { input })
  assert.equal(status, 0, stderr)
}

beforeAll(async () => {
  const users = [{ name: 'alice', groups: ['system:masters'] }, { name: 'bob' }]
  cluster = await startCluster({ users, flags: folder => auditFlags(folder, AUDIT_POLICY) })
  await kubectl('create --filename=-', OBJECTS)
  await kubectl('patch pod web-5d8f9c-abcde -n shop --subresource=status --patch={"status":{"podIP":"10.0.0.7"}}')
  // Lists are sorted by namespace, so these move the policy of shop to the second page.
  const path = '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies'
  const bodies = Array.from({ length: PAGE }, (_, i) => ({ metadata: { name: `p${i}` }, spec: { podSelector: {} } }))
  for (const body of bodies) assert.equal((await cluster.request({ method: 'POST', path, body })).status, 201)
  await kubectl('config set-cluster gone --server=http://127.0.0.1:1')
  await kubectl('config set-context gone --cluster=gone')
})

afterAll(() => cluster?.stop())

const run = (...args: string[]) =>
  spawnSync(process.execPath, [CLI, ...args], { env: { ...process.env, ...cluster.env }, encoding: 'utf8' })

test('Answers are about all pages of the lists in the cluster', () => {
  const web = ['explain', '--context', 'alice', '--request', 'shop/web -> shop/db 80']
  assert.match(run(...web).stdout, /Network {2}Allowed by .* {2}cluster alice:\d+/)
  // The Deployment represents its pod.
  assert.deepEqual(run('reach', '--context', 'alice').stdout.match(/^shop\/\S+/gm), ['shop/db', 'shop/web'])
})

test('The address of a pod means the pod', () => {
  assert.match(run('explain', '--context', 'alice', '--request', '10.0.0.7 -> shop/db 80').stdout, /Allowed by/)
})

test('Resources that the user may not list are reported, and questions about them have no answer', () => {
  const { stdout, stderr, status } = run('explain', '--context', 'bob', '--request', 'get pods -n shop --as carol')
  assert.match(stdout, /no policy in these files applies/)
  assert.match(stderr, /^whichrule: --context bob: some objects could not be read.*\n.*cannot list resource "roles"/)
  assert.equal(status, 2)
})

test('kubectl says why it cannot read a cluster', () => {
  const { stderr } = run('check', '--context', 'gone')
  assert.match(stderr, /^whichrule: --context gone: kubectl failed\.\nThe connection to the server .* was refused/)
  assert.match(run('check', '--context', 'prod').stderr, /context "prod" does not exist/)
})

test('Nothing is written, and Secrets are never read', () => {
  run('check', '--context', 'alice')
  const requests = readAuditEvents(cluster.folder).map(({ verb, objectRef }) => `${verb} ${objectRef?.resource}`)
  assert(requests.includes('list pods'))
  assert.deepEqual(
    requests.filter(request => !/^(get|list) /.test(request) || request.includes('secrets')),
    [],
  )
})
