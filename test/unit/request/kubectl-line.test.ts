import assert from 'node:assert/strict'
import { test } from 'vitest'
import { parseRequest } from '../../../server/src/request/parse-request.ts'
import { brief } from './brief.ts'

const DEPLOYMENT = 'deployments.apps web in default'

/**
 * Command lines that the table of real commands does not cover. A star marks the main request if it is not the first.
 */
const rows: [line: string, requests: string[]][] = [
  ['-n shop get pods', ['list pods in shop']],
  ['--namespace=shop -A get pods', ['list pods in all namespaces']],
  ['get pods --watch=false', ['list pods in default']],
  ['get deploy web api', [`get ${DEPLOYMENT}`, 'get deployments.apps api in default']],
  ['get pod/web pods/web po/web', ['get pods web in default']],
  ['get ns shop -w', ['get namespaces shop', 'watch namespaces shop']],
  ['get cm -l app=web -o yaml | grep x', ['list configmaps in default']],
  ['get cm >out.yaml', ['list configmaps in default']],
  ['get --raw "/api/v1/namespaces/shop/pods?limit=1"', ['list pods in shop']],
  ['delete --raw /api/v1/namespaces/shop/pods/x', ['delete pods x in shop']],
  ['get widgets.example.com -n x', ['list widgets.example.com in x']],
  ['get pods --user bob', ['list pods in default by bob']],
  ['create configmap a --user bob', ['create configmaps in default by bob']],
  ['create rolebinding a --role r --user bob', ['create rolebindings.rbac.authorization.k8s.io in default']],
  ['describe role r', ['get roles.rbac.authorization.k8s.io r in default']],
  [
    'describe pvc',
    [
      'list persistentvolumeclaims in default',
      'get persistentvolumeclaims in default',
      'list events in default',
      'list pods in default',
    ],
  ],
  ['top node n1', ['get nodes.metrics.k8s.io n1', 'get nodes n1']],
  ['exec -it web-0 -n shop -- sh -c "ls -> x"', ['get pods web-0 in shop', '*get pods/exec web-0 in shop']],
  [
    'apply -f web-deployment.yaml',
    [
      'get deployments.apps in default',
      '*patch deployments.apps in default',

      'create deployments.apps in default',
    ],
  ],
  [
    'apply -f x.yaml deployment/web',
    [`get ${DEPLOYMENT}`, `*patch ${DEPLOYMENT}`, 'create deployments.apps in default'],
  ],
  ['apply -f pod.yaml --dry-run=client', ['get pods in default']],
  ['apply -f pod.yaml --dry-run', ['get pods in default']],
  ['delete ns shop --wait=false', ['delete namespaces shop']],
  ['delete pod web-0 --dry-run=server', ['delete pods web-0 in default']],
  ['patch node n1 --subresource=status -p x', ['get nodes/status n1', '*patch nodes/status n1']],
  ['label pods web-0 app=web tier-', ['get pods web-0 in default', '*patch pods web-0 in default']],
  ['label pods web-0 --list', ['get pods web-0 in default']],
  ['label nodes --all zone=a', ['list nodes', '*patch nodes']],
  ['set env deploy/web --from=secret/db', [`get ${DEPLOYMENT}`, `*patch ${DEPLOYMENT}`, 'get secrets db in default']],
  ['set serviceaccount deploy web robot', [`get ${DEPLOYMENT}`, `*patch ${DEPLOYMENT}`]],
  [
    'set subject rolebinding ops --user=alice',
    [
      'get rolebindings.rbac.authorization.k8s.io ops in default',
      '*patch rolebindings.rbac.authorization.k8s.io ops in default',
    ],
  ],
  ['rollout restart deploy', ['list deployments.apps in default', '*patch deployments.apps in default']],
  [
    'scale --current-replicas=1 --replicas=3 deploy/web',
    [`get ${DEPLOYMENT}`, 'get deployments.apps/scale web in default', '*update deployments.apps/scale web in default'],
  ],
  ['run web --image=nginx -l app=web --expose --port=80', ['create pods in default', 'create services in default']],
  ['debug web-0 --image=busybox', ['get pods web-0 in default', '*patch pods/ephemeralcontainers web-0 in default']],
  [
    'debug web-0 -it --copy-to=web-copy --image=busybox',
    [
      'get pods web-0 in default',
      '*create pods in default',
      'watch pods web-copy in default',
      'get pods/attach web-copy in default',
    ],
  ],
  [
    'drain n1 --disable-eviction',
    ['get nodes n1', 'patch nodes n1', 'list pods in all namespaces', '*delete pods', 'get pods'],
  ],
]
for (const [line, requests] of rows) {
  test(`kubectl ${line} sends ${requests.join(', ')}`, () => {
    const parsed = parseRequest(`kubectl ${line}`)
    const main = 'requests' in parsed ? parsed.main : undefined
    assert.deepEqual(
      brief(`kubectl ${line}`).map((request, i) => (i === main ? `*${request}` : request)),
      requests,
    )
  })
}

test('kubectl get all asks for the ten types of that category', () => {
  assert.equal(brief('kubectl get all').length, 10)
})

test('a line may be pasted with its prompt', () => {
  assert.deepEqual(brief('$ kubectl get nodes'), ['list nodes'])
})

test('--as is impersonation: the audit policy sees the sender, authorization the other user', () => {
  const parsed = parseRequest('kubectl get pods --as alice --as-group dev')
  assert('requests' in parsed && parsed.requests[0] && 'verb' in parsed.requests[0])
  const { user, actingAs } = parsed.requests[0]
  assert.deepEqual([user, actingAs], ['someone', { name: 'alice', groups: ['dev', 'system:authenticated'] }])
})

/** What the line asks about, not the review that kubectl sends. */
const questions: [line: string, request: string][] = [
  ['update ingresses --subresource=status -n shop', 'update ingresses.networking.k8s.io/status in shop'],
  ['get pod/web-0', 'get pods web-0 in default'],
  ['get pods --subresource=log -q', 'get pods/log in default'],
  ['create deploy -A --as alice --as-group dev', 'create deployments.apps by alice (dev)'],
  ['delete nodes --as=system:serviceaccount:shop:ci', 'delete nodes by system:serviceaccount:shop:ci'],
  ['get /logs/ --user bob', 'get /logs/ by bob'],
  ["'*' '*'", '* * in default'],
]
for (const [line, request] of questions) {
  test(`kubectl auth can-i ${line} asks about ${request}`, () =>
    assert.deepEqual(brief(`kubectl auth can-i ${line}`), [request]))
}

const odd: [line: string, start: string][] = [
  ['', '8: Enter a kubectl command, for example kubectl logs web-0 -n shop.'],
  ['gte pods', '8: "kubectl gte" is not supported. Did you mean "kubectl get"?'],
  ['foo', '8: "kubectl foo" is not supported.'],
  ['rollout', '8: "kubectl rollout" is not supported. Did you mean "kubectl rollout status"?'],
  [
    'rollout retsart deploy/web',
    '16: "kubectl rollout retsart" is not supported. Did you mean "kubectl rollout restart"?',
  ],
  ['get', '11: A resource is missing'],
  ['get pods --nmespace x', '17: Unknown flag "--nmespace". Did you mean "--namespace"?'],
  ['get pods -n', '19: "-n" needs a value.'],
  ['logs', '12: kubectl logs needs a name: TYPE/NAME.'],
  ['delete pods', '19: kubectl delete needs a name: TYPE/NAME.'],
  ['get deploy/web pods', '23: "pods" has no type'],
  [
    'apply -f x.yaml',
    '17: "x.yaml" is not among these files. Add its object to the command, for example deployment/web.',
  ],
  ['apply', '13: kubectl apply needs a file'],
  ['create', '14: A type is missing'],
  ['create ns x --dry-run=client', '36: kubectl create sends no requests with these flags.'],
  ['version', '15: kubectl version sends no requests: it only reads GET /version.'],
  ['delete pod x --dry-run=client', '37: kubectl delete sends no requests with these flags.'],
  ['auth can-i', '18: A verb is missing. Example: kubectl auth can-i get pods.'],
  ['auth can-i get', '22: A resource is missing after "get".'],
  ['auth can-i exec pods', '19: "exec" is not an API verb.'],
  ['config view', '19: kubectl config sends no requests: it does not contact the cluster.'],
  ['proxy', '13: kubectl proxy sends no requests: it only forwards requests.'],
  ['cp a b', '11: One side of kubectl cp must be a pod.'],
  ['get --raw healthz', '18: kube-apiserver answers "healthz" with an error (invalid URI for request).'],
  [`get ${'pods,'.repeat(100)} ${'x '.repeat(100)}`, '12: The command is about more than 500 objects.'],
]
for (const [line, start] of odd) {
  test(`kubectl ${line.slice(0, 40)} is rejected: ${start}`, () => {
    const [message = ''] = brief(`kubectl ${line}`)
    assert.equal(message.slice(0, start.length), start)
    assert(message.length <= 230, message)
  })
}

test.each([
  ['get pod web -n shop', ['get namespaces shop']],
  ['describe pod web -n shop', ['get namespaces shop', 'list pods ']],
  ['get pod web', undefined],
  ['get pods -n shop', undefined],
  ['delete pod web -n shop', undefined],
])('what kubectl %s sends after a 404 is kept apart', (line, expected) => {
  const parsed = parseRequest(`kubectl ${line}`)
  assert('requests' in parsed)
  assert.deepEqual(
    parsed.afterNotFound?.map(({ verb, resource, name }) => `${verb} ${resource} ${name}`),
    expected,
  )
})
