/** `--context` reads the objects of a real cluster through the real kubectl. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { afterAll, beforeAll, test } from 'vitest'
import type { Reach } from '../../server/src/index.ts'
import { CLI, removeProgress } from '../support/cli/shell.ts'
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
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: widgets.example.com }
spec:
  group: example.com
  scope: Cluster
  names: { plural: widgets, kind: Widget, shortNames: [wd] }
  versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: shell, namespace: shop, annotations: { note: "{{ if .open }}" } }
rules:
  - { apiGroups: [""], resources: [pods/exec], verbs: [get] }
  - { apiGroups: [example.com], resources: [widgets], verbs: [list] }
  - { apiGroups: [""], resources: [secrets], verbs: [get], resourceNames: ["{{ .name }}", "\${NAME}"] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: stored }
aggregationRule: { clusterRoleSelectors: [{ matchLabels: { selects: nothing } }] }
rules: [{ apiGroups: ["*"], resources: ["*"], verbs: [get, list] }]
`

/** kubectl asks for so many objects at a time. */
const PAGE = 500

let cluster: Cluster
let untouched: string

async function kubectl(args: string, input?: string): Promise<void> {
  const { status, stderr } = await cluster.kubectl(args.split(' '), { input })
  assert.equal(status, 0, stderr)
}

beforeAll(async () => {
  const users = [{ name: 'alice', groups: ['system:masters'] }, { name: 'bob' }, { name: 'dana' }]
  cluster = await startCluster({ users, flags: folder => auditFlags(folder, AUDIT_POLICY) })
  untouched = run('check', '--context', 'alice', '--severity', 'hint', '--preset', 'security,tidy').stdout
  await kubectl('create --filename=-', OBJECTS)
  await kubectl('create rolebinding shell -n shop --role=shell --user=carol')
  await kubectl('create rolebinding gone -n shop --clusterrole=gone --user=erin')
  await kubectl('create rolebinding stored -n shop --clusterrole=stored --user=dana')
  await kubectl('delete clusterrolebinding system:public-info-viewer')
  await kubectl('patch pod web-5d8f9c-abcde -n shop --subresource=status --patch={"status":{"podIP":"10.0.0.7"}}')
  // Lists are sorted by namespace, so these move the policy of shop to the second page.
  const path = '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies'
  const bodies = Array.from({ length: PAGE }, (_, i) => ({ metadata: { name: `p${i}` }, spec: { podSelector: {} } }))
  for (const body of bodies) assert.equal((await cluster.request({ method: 'POST', path, body })).status, 201)
  await kubectl('config set-context dana --namespace=shop')
  await kubectl('config set-cluster gone --server=http://127.0.0.1:1')
  await kubectl('config set-context gone --cluster=gone')
})

afterAll(() => cluster?.stop())

function run(...args: string[]) {
  const result = spawnSync(process.execPath, [CLI, ...args], {
    env: { ...process.env, ...cluster.env },
    encoding: 'utf8',
  })
  return { ...result, stderr: removeProgress(result.stderr) }
}

test('Answers are about all pages of the lists in the cluster', () => {
  const web = ['explain', '--context', 'alice', '--request', 'shop/web -> shop/db 80']
  assert.match(run(...web).stdout, /^✓ Allowed .* {2}cluster alice: NetworkPolicy shop\/db$/ms)
  // The Deployment represents its pod.
  const { ends, inScope }: Reach = JSON.parse(run('reach', '--context', 'alice', '--format', 'json').stdout)
  assert.deepEqual(
    ends.slice(0, inScope).map(({ title }) => title),
    ['shop/db', 'shop/web', 'every pod in default'],
  )
})

test('The address of a pod means the pod', () => {
  assert.match(run('explain', '--context', 'alice', '--request', '10.0.0.7 -> shop/db 80').stdout, /^✓ Allowed /m)
})

test('Resources that the user may not list are reported, and questions about them have no answer', () => {
  const requests = ['--request', 'get pods -n shop --as carol', '--request', 'shop/web -> shop/db 80']
  const { stdout, stderr, status } = run('explain', '--context', 'bob', ...requests)
  assert.match(stdout, /^✓ Allowed /m)
  assert.match(stdout, /no policy that was read applies/)
  assert.match(
    stderr,
    /^whichrule: --context bob: some objects could not be read.*\nIts user cannot list Roles and RoleBindings in namespace shop or default\./,
  )
  assert.equal(status, 2)
})

test.each([
  ['carol', 'get pods/exec web-0 -n shop', '/api/v1/namespaces/shop/pods/web-0/exec'],
  ['system:anonymous', 'GET /version', '/version'],
  ['erin', 'list pods -n shop', '/api/v1/namespaces/shop/pods'],
  ['dana', 'list pods -n shop', '/api/v1/namespaces/shop/pods'],
  ['carol', 'list wd -n shop', '/apis/example.com/v1/widgets'],
  ['carol', 'get secrets password -n shop', '/api/v1/namespaces/shop/secrets/password'],
])('The answer for %s and "%s" is that of the server', async (user, request, path) => {
  const { stderr } = await cluster.kubectl(['get', `--raw=${path}`, `--as=${user}`])
  const line = `${request} ${request.startsWith('GET') ? 'as' : '--as'} ${user}`
  const { stdout } = run('explain', '--context', 'alice', '--format', 'json', line)
  assert.equal(JSON.parse(stdout).explanations[0].outcome.allowed, !stderr.includes('Forbidden'), stdout)
})

test('An untouched cluster has no problems', () => assert.match(untouched, /^No problems/))

test('A denial does not begin with the bindings of administrators', () => {
  assert.doesNotMatch(run('explain', '--context', 'alice', 'delete nodes a --as frank').stdout, /cluster-admin/)
})

test('Who can only read a namespace gets answers about it', () => {
  const ask = (request: string) => run('explain', '--context', 'dana', '--namespace', 'shop', request)
  assert.match(ask('shop/web -> shop/db 80').stdout, /^✓ Allowed .*\nIngress rule/)
  assert.match(ask('shop/web -> default/(app=db) 80').stdout, /if no object outside of namespace shop changes this/)
  assert.match(
    ask('list pods -n shop --as carol').stdout,
    /It is denied if no ClusterRole or ClusterRoleBinding changes this\..*Context dana cannot list ClusterRoles and ClusterRoleBindings\n/s,
  )
  const { stdout, status } = run('explain', '--context', 'dana', 'get secrets "{{ .name }}" -n shop --as carol')
  assert.match(stdout, /Rule 3 of Role shop\/shell allows it/)
  assert.equal(status, 0)
})

test('The texts for such a user are about the cluster, and only name what cannot be read if it matters', () => {
  const ask = (request: string) => run('explain', '--context', 'dana', request).stdout
  assert.doesNotMatch(ask('shop/web -> shop/db 80'), /cannot list/)
  assert.match(ask('shop/webb -> shop/db 80'), /shop\/webb is not in the cluster/)
  assert.match(ask('list pods --as erin'), /ClusterRole gone, which is not readable in this context/)
  const { stdout, stderr } = run('check', '--context', 'dana', '--severity', 'hint')
  assert.match(stderr, /^whichrule: context dana cannot list Nodes, ClusterRoles, .* outside of namespace shop\.\n$/)
  const texts = [
    stdout,
    ask('mount shop/x volume data'),
    run('permissions', '--context', 'dana', '--as', 'erin').stdout,
  ]
  assert.doesNotMatch(texts.join(), /\bfiles?\b|^In (?!every cluster)/m)
})

test('A kubectl command has the namespace of the context, unless it or the command line names another', () => {
  const namespaceOf = (...args: string[]) =>
    JSON.parse(run('explain', '--context', 'dana', '--format', 'json', ...args).stdout).request.namespace
  assert.equal(namespaceOf('kubectl get pods'), 'shop')
  assert.equal(namespaceOf('kubectl get pods -n bank'), 'bank')
  assert.equal(namespaceOf('kubectl get pods', '-n', 'bank'), 'bank')
  assert.match(run('permissions', '--context', 'dana', 'kubectl get pods').stdout, /^list pods in shop$/m)
})

test('Questions about RBAC, also in a file, and `served` read no pods', () => {
  const count = () => readAuditEvents(cluster.folder).filter(({ objectRef }) => objectRef?.resource === 'pods').length
  const before = count()
  const [request, file] = ['list pods -n shop --as carol', `${cluster.folder}/requests.txt`]
  writeFileSync(file, request)
  for (const args of [['explain', request], ['explain', '--requests', file], ['served']])
    assert.equal(run(...args, '--context', 'alice').status, 0)
  assert.equal(count(), before)
})

test.each(['json', 'sarif', 'github', 'junit'])('In the format %s, places are the names of objects', format => {
  const { stdout } = run('check', '--context', 'dana', '--severity', 'hint', '--preset', 'security', '--format', format)
  assert.match(stdout, /Role shop\/shell/)
  assert.doesNotMatch(stdout, /"line"|"startLine"|line=| at \d+:\d+|items\[/)
})

test.each([
  ['explain', 'get pods/exec web-0 --as carol'],
  ['permissions', '--as=carol'],
  ['reach', '--workload=shop/db'],
])('The JSON of %s has the names of objects', (...args) => {
  const { stdout } = run(...args, '--context', 'dana', '--format', 'json')
  assert.match(stdout, /"object":"\w+ shop\//)
  assert.doesNotMatch(stdout, /"line"|items\[/)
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

test('`allow` prints objects that kubectl applies', async () => {
  const allow = () => run('allow', 'list pods -n shop --as erin', '--context', 'alice')
  const { stdout, status } = allow()
  assert.equal(status, 0)
  await kubectl('apply --filename=-', stdout)
  assert.match(allow().stdout, /^# Already allowed/)
})

test("A vendor's kind that ends in NetworkPolicy makes an answer uncertain, as in a file", async () => {
  const definition = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: fencenetworkpolicies.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { plural: fencenetworkpolicies, kind: FenceNetworkPolicy }
  versions:
    - { name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } } }
`
  const policy =
    'apiVersion: example.com/v1\nkind: FenceNetworkPolicy\nmetadata: { name: fence, namespace: shop }\nspec: { egress: [] }'
  const ask = () => run('explain', '--context', 'alice', '--request', 'shop/web -> shop/db 80').stdout
  await kubectl('create --filename=-', definition)
  await kubectl('wait --for=condition=Established customresourcedefinition/fencenetworkpolicies.example.com')
  assert.match(ask(), /^✓ Allowed /)
  await kubectl('create --filename=-', policy)
  assert.match(ask(), /^\? .*FenceNetworkPolicy shop\/fence/s)
})
