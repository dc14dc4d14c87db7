import assert from 'node:assert/strict'
import { test } from 'vitest'
import { openWorkspace, type TraceStep } from '../../../server/src/index.ts'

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

function answerTo(request: string, kubernetesVersion = '1.36') {
  const files = [{ uri: 'all.yaml', text: OBJECTS.join('\n---\n') }]
  const [answer] = openWorkspace(files).explain(request, { kubernetesVersion })
  assert(answer)
  return answer
}

const allSteps = (steps: readonly TraceStep[] = []): TraceStep[] => steps.flatMap(one => [one, ...allSteps(one.steps)])

const REASONS = {
  'list secrets -n shop --as shop/web': 'Denied: No rule of ClusterRole reader allows it',
  'list pods -n shop --as shop/web': 'Denied: Rule 1 of ClusterRole reader lacks "list" in its verbs',
  'get pods -n bank --as shop/web': 'Denied: RoleBinding shop/web applies only in namespace shop, not in bank',
  'get nodes --as shop/web':
    'Denied: RoleBinding shop/web applies only in namespace shop, and this request needs a ClusterRoleBinding',
  'get pods -n shop --as shop/jobs': 'Denied: No binding applies to this user or their groups',
  'shop/web -> shop/db 5432': 'Denied: Ingress rule 2 of shop/db allows TCP 5432, but not from shop/web',
  'shop/web -> shop/db 80': 'Denied: Ingress rule 1 of shop/db allows TCP 9090, not TCP 80',
  'shop/web -> shop/db 9090': 'Allowed: Egress rule 2 of shop/web and ingress rule 1 of shop/db allow it',
}

for (const [request, expected] of Object.entries(REASONS))
  test(`the reason for ${request} points to what decides, and never to the binding of an administrator`, () => {
    const answer = answerTo(request)
    assert.equal(`${answer.word}: ${answer.reason}`, expected)
    assert.ok(answer.verdict.startsWith(expected))
    assert.doesNotMatch(JSON.stringify(answer), /operator|cluster-admin/)
  })

test('a subject in the wrong namespace is a remark', () =>
  assert.deepEqual(answerTo('get pods -n shop --as shop/jobs').remarks, [
    'RoleBinding shop/jobs is for ServiceAccount default/jobs, which only has the same name',
  ]))

test('the direction that decides comes first, and only it has near misses and notes', () => {
  const marks = ({ label, steps }: TraceStep) => [label, ...allSteps(steps).flatMap(one => one.brief ?? one.near ?? [])]
  assert.deepEqual(answerTo('shop/web -> shop/db 5432').trace.map(marks), [
    ['ingress of shop/db', 'isolates the pod for ingress', 'not for TCP 5432', 'not for shop/web'],
    ['egress of shop/web'],
  ])
})

test('the reason of a mount says what will be missing', () => {
  const request = 'mount shop/web volume keys'
  assert.match(
    answerTo(request).reason,
    /gets tokens for vault in secrets, but the kubelet does not apply fsGroup 2000$/,
  )
  assert.equal(
    answerTo(request, '1.34').reason,
    'The tokens are not in secrets, because kube-apiserver 1.34 drops serviceAccountTokenInSecrets',
  )
})
