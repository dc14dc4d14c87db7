import assert from 'node:assert/strict'
import { test } from 'vitest'
import { openWorkspace, type TraceStep } from '../../../server/src/index.ts'
import { notesOf } from '../../support/sentences.ts'

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'

const binding = (kind: string, role: string, account: string, home = 'shop'): string => `${RBAC}
kind: ${kind}
metadata: {name: ${account}${kind === 'RoleBinding' ? ', namespace: shop' : ''}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ${role}}
subjects: [{kind: ServiceAccount, name: ${account}, namespace: ${home}}]`

const pod = (name: string, spec = ''): string => `apiVersion: v1
kind: Pod
metadata: {name: ${name}, namespace: shop, labels: {app: ${name}}}
spec: {containers: [{name: app, image: app}]${spec}}`

const policy = (name: string, rules: string): string => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: ${name}, namespace: shop}
spec: {podSelector: {matchLabels: {app: ${name}}}, ${rules}}`

const rule = (key: string, app: string, port: number): string =>
  `{${key}: [{podSelector: {matchLabels: {app: ${app}}}}], ports: [{port: ${port}}]}`

const OBJECTS = [
  `${RBAC}\nkind: ClusterRole\nmetadata: {name: reader}\nrules: [{apiGroups: [""], resources: [pods, nodes], verbs: [get]}]`,
  binding('ClusterRoleBinding', 'cluster-admin', 'operator'),
  binding('RoleBinding', 'reader', 'web'),
  binding('RoleBinding', 'reader', 'jobs', 'default'),
  pod('web', ', securityContext: {fsGroup: 2000}, volumes: [{name: keys, csi: {driver: keys.example.com}}]'),
  pod('db', ', serviceAccountName: jobs'),
  policy('db', `ingress: [${rule('from', 'web', 9090)}, ${rule('from', 'api', 5432)}]`),
  policy('web', `policyTypes: [Egress], egress: [${rule('to', 'api', 5432)}, {}]`),
  `apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: keys.example.com}
spec: {volumeLifecycleModes: [Ephemeral], tokenRequests: [{audience: vault}], serviceAccountTokenInSecrets: true}`,
]

function answerTo(request: string, kubernetesVersion = '1.36', objects = OBJECTS) {
  const files = [{ uri: 'all.yaml', text: objects.join('\n---\n') }]
  const [answer] = openWorkspace(files).explain(request, { kubernetesVersion })
  assert(answer)
  return answer
}

const allSteps = (steps: readonly TraceStep[] = []): TraceStep[] => steps.flatMap(one => [one, ...allSteps(one.steps)])

const REASONS = {
  'list secrets -n shop --as shop/web': 'Denied: No rule of ClusterRole reader allows it',
  'list pods -n shop --as shop/web': 'Denied: Rule 1 of ClusterRole reader allows get, not list',
  'get pods -n bank --as shop/web': 'Denied: RoleBinding shop/web applies only in namespace shop, not in bank',
  'get nodes --as shop/web':
    'Denied: No role allows it cluster-wide, and RoleBinding shop/web applies only in its namespace',
  'get pods -n shop --as shop/jobs':
    'Denied: RoleBinding shop/jobs would allow it, but is for ServiceAccount default/jobs',
  'shop/web -> shop/db 5432': 'Denied: Ingress rule 2 of shop/db allows TCP 5432, but not from shop/web',
  'shop/web -> shop/db 80': 'Denied: Ingress rule 1 of shop/db allows TCP 9090, not TCP 80',
  'shop/web -> shop/db 9090':
    'Allowed: Egress rule 2 of shop/web and ingress rule 1 of shop/db allow it, from pods with app=web in shop',
}

for (const [request, expected] of Object.entries(REASONS))
  test(`the reason for ${request} points to what decides, and never to the binding of an administrator`, () => {
    const answer = answerTo(request)
    assert.equal(`${answer.word}: ${answer.reason}`, expected)
    assert.ok(answer.verdict.startsWith(expected))
    assert.doesNotMatch(JSON.stringify(answer), /operator|cluster-admin/)
  })

test('a subject in the wrong namespace is not repeated as a note', () =>
  assert.deepEqual(notesOf(answerTo('get pods -n shop --as shop/jobs')), []))

test('the direction that decides comes first, and only it has near misses and notes', () => {
  const marks = ({ label, steps }: TraceStep) => [label, ...allSteps(steps).flatMap(one => one.brief ?? one.near ?? [])]
  assert.deepEqual(answerTo('shop/web -> shop/db 5432').trace.map(marks), [
    [
      'ingress of shop/db',
      'isolates the pod for ingress',
      'allows TCP 9090, not TCP 5432',
      'selects pods with app=api, but the pod has app=web',
    ],
    ['egress of shop/web'],
  ])
})

test('the reason of a mount says where the tokens are', () => {
  const request = 'mount shop/web volume keys'
  assert.match(answerTo(request).reason, /gets tokens for vault in secrets$/)
  assert.equal(
    answerTo(request, '1.34').reason,
    'The tokens are in volume_context, because kube-apiserver 1.34 drops serviceAccountTokenInSecrets',
  )
})

const answerWith = (request: string, ...objects: string[]) => answerTo(request, '1.36', objects)

test.each([
  ['list namespaces', 'cluster-admin', 'applies in namespace shop, not cluster-wide'],
  ['get /metrics', 'cluster-admin', 'applies in namespace shop, not cluster-wide'],
  ['list nodes', 'view', 'no rule allows it'],
])('the answer to %s does not advise binding %s cluster-wide', (request, role, brief) => {
  const answer = answerWith(`${request} --as shop/web`, binding('RoleBinding', role, 'web'))
  assert.match(answer.reason, /^No role allows it cluster-wide, and RoleBinding shop\/web applies only/)
  assert.equal(answer.trace[0]?.brief, brief)
  assert.doesNotMatch(JSON.stringify(answer), /ClusterRoleBinding/)
})

test.each([
  ['apiGroups: [apps], resources: [pods], verbs: [list]', 'allows API group apps, not "" (core)', true],
  [
    'apiGroups: [""], resources: [pods], verbs: [list], resourceNames: [a]',
    'allows the name a, not requests without a name',
    true,
  ],
  ['apiGroups: [""], resources: [pods], verbs: [get]', 'allows get, not list', true],
  ['apiGroups: [""], resources: [secrets], verbs: [get]', 'allows secrets, not pods', undefined],
  ['apiGroups: [apps], resources: [deployments], verbs: [list]', 'allows deployments, not pods', undefined],
])('the brief of the rule {%s} is: %s', (lists, brief, near) => {
  const role = `${RBAC}\nkind: ClusterRole\nmetadata: {name: reader}\nrules: [{${lists}}]`
  const { trace } = answerWith('list pods -n shop --as shop/web', role, binding('RoleBinding', 'reader', 'web'))
  const step = allSteps(trace).find(({ label }) => label === 'rule 1')
  assert.deepEqual(
    [trace[0]?.brief, step?.brief, step?.near],
    [near ? 'rule 1 of the role does not match' : 'no rule allows it', brief, near],
  )
  assert.equal(trace[0]?.steps?.at(-1)?.role, near ? 'group' : 'policy')
})

test.each(['shop/webb -> shop/db 5432', 'get pods -n shop --as shop/webb'])(
  '%s has a typo, and so no tree',
  request => {
    const account = 'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: web, namespace: shop}'
    const { reason, trace } = answerWith(request, ...OBJECTS, account)
    assert.match(reason, /Did you mean/)
    assert.deepEqual(trace, [])
  },
)

test.each([
  ['cache', `[${rule('from', 'api', 80)}]`, undefined],
  ['cache', '[]', true],
  ['databse', `[${rule('from', 'api', 80)}]`, true],
])('whether a policy for %s is a near miss if the pod has the rules %s', (other, rules, near) => {
  const policies = [policy('database', `ingress: ${rules}`), policy(other, 'ingress: [{}]')]
  const chart = [pod('web'), pod('database'), ...policies].map(text => text.replace('{app:', '{release: shop, app:'))
  const { trace } = answerWith('shop/web -> shop/database 5432', ...chart)
  const step = allSteps(trace).find(({ label }) => label === `shop/${other}`)
  assert.deepEqual([step?.result, step?.near], ['no-match', near])
})

test('tokens and fsGroup come first in the tree of a mount', () => {
  const request = 'mount shop/web volume keys'
  const withoutTokens = OBJECTS.map(text => text.replace(/, tokenRequests.*/, '}'))
  const first = ({ trace }: { trace: TraceStep[] }) => trace.slice(0, 2).map(({ label }) => label)
  assert.deepEqual(first(answerTo(request)), ['tokens', 'fsGroup 2000'])
  assert.deepEqual(first(answerTo(request, '1.34')), ['kube-apiserver 1.34', 'tokens'])
  assert.deepEqual(first(answerWith(request, ...withoutTokens)), ['fsGroup 2000', 'kube-apiserver 1.36'])
})

test('a list of other peers is closer than a rule whose port would open to all', () => {
  const peers = ['api', 'cache'].map(app => `{podSelector: {matchLabels: {name: ${app}}}}`).join(', ')
  const egress = `policyTypes: [Egress], egress: [{to: [{namespaceSelector: {}}], ports: [{port: 443}]}, {to: [${peers}]}]`
  const { reason } = answerTo('shop/web -> shop/db 5432', '1.36', [pod('web'), pod('db'), policy('web', egress)])
  assert.equal(reason, 'Egress rule 2 of shop/web allows every port, but not to shop/db')
})
