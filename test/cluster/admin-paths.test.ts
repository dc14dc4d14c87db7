/** kube-apiserver accepts the requests of each kind of certain step, from a user who has just those permissions. */
import assert from 'node:assert/strict'
import { afterAll, beforeAll, test, vi } from 'vitest'
import { explain } from '../../server/src/index.ts'
import type { HttpRequest } from './control-plane/api-client.ts'
import { type Cluster, startCluster } from './control-plane/cluster.ts'

const RBAC = 'rbac.authorization.k8s.io'
const MILL = '/api/v1/namespaces/mill'
const CONTAINERS = [{ name: 'main', image: 'example.com/app:1' }]
const SPEC = { serviceAccountName: 'mover', automountServiceAccountToken: true, containers: CONTAINERS }
const LABELS = { app: 'web' }

const toRule = (group: string, resource: string, verb: string, ...resourceNames: string[]) => ({
  apiGroups: [group],
  resources: [resource],
  verbs: [verb],
  resourceNames,
})

const toObject = (apiVersion: string, kind: string, name: string, fields: object = {}, namespace = 'mill') => ({
  apiVersion,
  kind,
  metadata: { name, ...(namespace && { namespace }) },
  ...fields,
})

const toBinding = (name: string, role: string, subject: object, namespace = '') =>
  toObject(
    `${RBAC}/v1`,
    namespace ? 'RoleBinding' : 'ClusterRoleBinding',
    name,
    { roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: role }, subjects: [subject] },
    namespace,
  )

const toUser = (name: string) => ({ kind: 'User', name })

const toTokenSecret = (name: string) => ({
  ...toObject('v1', 'Secret', name, { type: 'kubernetes.io/service-account-token' }),
  metadata: { name, namespace: 'mill', annotations: { 'kubernetes.io/service-account.name': 'mover' } },
})

const COMMON = [
  toObject('v1', 'Namespace', 'mill', {}, ''),
  toObject('v1', 'ServiceAccount', 'mover', { automountServiceAccountToken: false }),
  toBinding('mover-admin', 'cluster-admin', { kind: 'ServiceAccount', name: 'mover', namespace: 'mill' }),
  toObject('v1', 'Pod', 'mover', { spec: SPEC }),
  toObject('apps/v1', 'Deployment', 'web', {
    spec: {
      selector: { matchLabels: LABELS },
      template: { metadata: { labels: LABELS }, spec: { containers: CONTAINERS } },
    },
  }),
  toTokenSecret('mover-token'),
]

const post = (path: string, body: object): HttpRequest => ({ method: 'POST', path, body })

const patch = (path: string, body: object): HttpRequest => ({
  method: 'PATCH',
  path,
  body,
  headers: { 'Content-Type': 'application/strategic-merge-patch+json' },
})

const serverSideApply = (path: string, body: object): HttpRequest => ({
  method: 'PATCH',
  path: `${path}?fieldManager=test`,
  body,
  headers: { 'Content-Type': 'application/apply-patch+yaml' },
})

/** Only an admin can send this. */
const ADMIN_REQUEST: HttpRequest = { path: '/api/v1/namespaces/kube-system/secrets' }

interface Step {
  rules: ReturnType<typeof toRule>[]
  namespace?: string
  requests: HttpRequest[]
  /** Without a kubelet, the request fails with this text after authorization and admission. */
  endsWith?: RegExp
  /** The first of the rules is not enough, and the first request is then forbidden. */
  needsAll?: true
}

const STEPS: Record<string, Step> = {
  'create-pod': {
    rules: [toRule('', 'pods', 'create')],
    namespace: 'mill',
    requests: [post(`${MILL}/pods`, toObject('v1', 'Pod', 'own', { spec: SPEC }))],
  },
  'create-job': {
    rules: [toRule('batch', 'jobs', 'create')],
    namespace: 'mill',
    requests: [
      post(
        '/apis/batch/v1/namespaces/mill/jobs',
        toObject('batch/v1', 'Job', 'own', { spec: { template: { spec: { ...SPEC, restartPolicy: 'Never' } } } }),
      ),
    ],
  },
  'patch-deployment': {
    rules: [toRule('apps', 'deployments', 'patch', 'web')],
    namespace: 'mill',
    requests: [patch('/apis/apps/v1/namespaces/mill/deployments/web', { spec: { template: { spec: SPEC } } })],
  },
  'apply-pod': {
    rules: [toRule('', 'pods', 'create', 'applied'), toRule('', 'pods', 'patch', 'applied')],
    namespace: 'mill',
    requests: [serverSideApply(`${MILL}/pods/applied`, toObject('v1', 'Pod', 'applied', { spec: SPEC }))],
    needsAll: true,
  },
  token: {
    rules: [toRule('', 'serviceaccounts/token', 'create', 'mover')],
    namespace: 'mill',
    requests: [post(`${MILL}/serviceaccounts/mover/token`, { spec: {} })],
  },
  'impersonate-account': {
    rules: [toRule('', 'serviceaccounts', 'impersonate', 'mover')],
    namespace: 'mill',
    requests: [{ ...ADMIN_REQUEST, headers: { 'Impersonate-User': 'system:serviceaccount:mill:mover' } }],
  },
  'impersonate-masters': {
    rules: [toRule('', 'groups', 'impersonate'), toRule('', 'users', 'impersonate', 'guest')],
    requests: [{ ...ADMIN_REQUEST, headers: { 'Impersonate-User': 'guest', 'Impersonate-Group': 'system:masters' } }],
    needsAll: true,
  },
  exec: {
    rules: [toRule('', 'pods/exec', 'create', 'mover')],
    namespace: 'mill',
    requests: [{ method: 'POST', path: `${MILL}/pods/mover/exec?command=sh&stdout=true` }],
    endsWith: /does not have a host assigned|Upgrade request required/,
  },
  'ephemeral-container': {
    rules: [toRule('', 'pods/ephemeralcontainers', 'patch')],
    namespace: 'mill',
    requests: [
      patch(`${MILL}/pods/mover/ephemeralcontainers`, {
        spec: { ephemeralContainers: [{ name: 'own', image: 'own' }] },
      }),
    ],
  },
  image: {
    rules: [toRule('', 'pods', 'patch')],
    namespace: 'mill',
    requests: [patch(`${MILL}/pods/mover`, { spec: { containers: [{ name: 'main', image: 'own' }] } })],
  },
  'node-proxy': {
    rules: [toRule('', 'nodes/proxy', 'create')],
    requests: [{ method: 'POST', path: '/api/v1/nodes/worker/proxy/run/mill/mover/main' }],
    endsWith: /nodes \\"worker\\" not found/,
  },
  'read-token': {
    rules: [toRule('', 'secrets', 'get', 'mover-token')],
    namespace: 'mill',
    requests: [{ path: `${MILL}/secrets/mover-token` }],
  },
  'create-token-secret': {
    rules: [toRule('', 'secrets', 'create'), toRule('', 'secrets', 'get')],
    namespace: 'mill',
    requests: [post(`${MILL}/secrets`, toTokenSecret('own')), { path: `${MILL}/secrets/own` }],
  },
  bind: {
    rules: [toRule(RBAC, 'clusterrolebindings', 'create'), toRule(RBAC, 'clusterroles', 'bind', 'cluster-admin')],
    requests: [
      post(`/apis/${RBAC}/v1/clusterrolebindings`, toBinding('own', 'cluster-admin', toUser('bind'))),
      ADMIN_REQUEST,
    ],
    needsAll: true,
  },
  'join-binding': {
    rules: [toRule(RBAC, 'clusterrolebindings', 'patch'), toRule(RBAC, 'clusterroles', 'bind')],
    requests: [
      patch(`/apis/${RBAC}/v1/clusterrolebindings/cluster-admin`, { subjects: [toUser('join-binding')] }),
      ADMIN_REQUEST,
    ],
    needsAll: true,
  },
  'bind-in-namespace': {
    rules: [toRule(RBAC, 'rolebindings', 'create'), toRule(RBAC, 'clusterroles', 'bind')],
    namespace: 'mill',
    requests: [
      post(
        `/apis/${RBAC}/v1/namespaces/mill/rolebindings`,
        toBinding('own', 'cluster-admin', toUser('bind-in-namespace'), 'mill'),
      ),
      post(`${MILL}/serviceaccounts/mover/token`, { spec: {} }),
    ],
    needsAll: true,
  },
  'apply-binding': {
    rules: [
      toRule(RBAC, 'clusterroles', 'bind'),
      ...['create', 'patch'].map(verb => toRule(RBAC, 'clusterrolebindings', verb, 'applied')),
    ],
    requests: [
      serverSideApply(
        `/apis/${RBAC}/v1/clusterrolebindings/applied`,
        toBinding('applied', 'cluster-admin', toUser('apply-binding')),
      ),
      ADMIN_REQUEST,
    ],
    needsAll: true,
  },
  'escalate-new-role': {
    rules: [
      ...['create', 'patch', 'escalate'].map(verb => toRule(RBAC, 'roles', verb)),
      toRule(RBAC, 'rolebindings', 'create'),
    ],
    namespace: 'mill',
    requests: [
      post(`/apis/${RBAC}/v1/namespaces/mill/roles`, toObject(`${RBAC}/v1`, 'Role', 'empty')),
      post(`/apis/${RBAC}/v1/namespaces/mill/rolebindings`, {
        ...toBinding('empty', 'empty', toUser('escalate-new-role'), 'mill'),
        roleRef: { apiGroup: RBAC, kind: 'Role', name: 'empty' },
      }),
      patch(`/apis/${RBAC}/v1/namespaces/mill/roles/empty`, { rules: [toRule('*', '*', '*')] }),
      post(`${MILL}/serviceaccounts/mover/token`, { spec: {} }),
    ],
  },
  escalate: {
    rules: [toRule(RBAC, 'clusterroles', 'patch', 'escalate'), toRule(RBAC, 'clusterroles', 'escalate', 'escalate')],
    requests: [patch(`/apis/${RBAC}/v1/clusterroles/escalate`, { rules: [toRule('*', '*', '*')] }), ADMIN_REQUEST],
    needsAll: true,
  },
}

let cluster: Cluster

beforeAll(async () => {
  cluster = await startCluster({ users: Object.keys(STEPS).map(name => ({ name, groups: [] })) })
  await apply([...COMMON.slice(0, 2), toObject('v1', 'ServiceAccount', 'default'), ...COMMON.slice(2)])
})

afterAll(() => cluster?.stop())

const toText = (objects: readonly object[]): string =>
  objects.map(object => JSON.stringify(object, null, 1)).join('\n---\n')

async function apply(items: readonly object[]): Promise<void> {
  const input = JSON.stringify({ apiVersion: 'v1', kind: 'List', items })
  const { status, stderr } = await cluster.kubectl(['apply', '--filename=-'], { input })
  assert.equal(status, 0, stderr)
}

/** Applies the user's role, and returns Whichrule's answer for the same objects. */
async function grant(user: string, rules: Step['rules'], namespace: string | undefined) {
  const own = [
    toObject(`${RBAC}/v1`, 'ClusterRole', user, { rules }, ''),
    toBinding(user, user, toUser(user), namespace),
  ]
  await apply(own)
  const [answer] = explain(
    [{ uri: 'all.yaml', text: toText([...COMMON, ...own]) }],
    `become cluster-admin --as ${user}`,
  )
  return answer?.word
}

test.each(Object.entries(STEPS))('%s', async (user, { rules, namespace, requests, endsWith, needsAll }) => {
  if (needsAll) {
    assert.equal(await grant(user, rules.slice(0, 1), namespace), 'Denied')
    const { status, text } = await cluster.request({ ...(requests[0] as HttpRequest), user })
    assert.equal(status, 403, text)
  }
  assert.equal(await grant(user, rules, namespace), 'Allowed')
  for (const request of requests) {
    // The authorizer learns of a new role or binding after a moment.
    await vi.waitFor(async () => {
      const { status, text } = await cluster.request({ ...request, user })
      assert.ok(endsWith ? endsWith.test(text) : status < 300, text)
    }, 10_000)
  }
})
