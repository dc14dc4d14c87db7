import assert from 'node:assert/strict'
import { test } from 'vitest'
import { parseRequest } from '../../../server/src/request/parse-request.ts'
import { brief } from './brief.ts'

const rows: [line: string, request: string][] = [
  ['get pods/log x -n kube-system --as alice --as-group dev', 'get pods/log x in kube-system by alice (dev)'],
  [
    'get pods/log x -nkube-system --as=alice --as-group=dev --as-group=ops',
    'get pods/log x in kube-system by alice (dev, ops)',
  ],
  ['get pod web', 'get pods web in default'],
  ['get po web', 'get pods web in default'],
  ['get Pod web', 'get pods web in default'],
  ['get PODS web', 'get pods web in default'],
  ['get deploy/web', 'get deployments.apps web in default'],
  ['get deployments.apps/web', 'get deployments.apps web in default'],
  ['get deployments.v1.apps web', 'get deployments.apps web in default'],
  ['update deployments.apps/scale web', 'update deployments.apps/scale web in default'],
  ['get pods/log', 'get pods/log in default'],
  ['get pods/web', 'get pods web in default'],
  ['get pods/foo x', 'get pods/foo x in default'],
  ['get widgets.example.com/status', 'get widgets.example.com/status in default'],
  ['patch pods web --subresource resize', 'patch pods/resize web in default'],
  ['list pods -A', 'list pods in all namespaces'],
  ['list pods --all-namespaces', 'list pods in all namespaces'],
  ['watch netpol -n shop', 'watch networkpolicies.networking.k8s.io in shop'],
  ['list ev', 'list events in default'],
  ['list events.events.k8s.io', 'list events.events.k8s.io in default'],
  ['use psp/restricted', 'use podsecuritypolicies.policy restricted'],
  ['get nodes n1 -n shop', 'get nodes n1'],
  ['get ns/shop', 'get namespaces shop'],
  ['list namespaces', 'list namespaces'],
  ['get widgets', '4: The API group of "widgets" is unknown. Add it, for example widgets.example.com.'],
  ['get widgets.example.com w -n shop', 'get widgets.example.com w in shop'],
  ['get pods', 'get pods in default'],
  ['delete pod web in shop as alice groups a,b', 'delete pods web in shop by alice (a, b)'],
  ['get pods web as nobody', 'get pods web in default without a user'],
  ['get pods web --as nobody', 'get pods web in default without a user'],
  ["get pods web --as 'nobody'", 'get pods web in default by nobody'],
  ['get pods "in" -n "as"', 'get pods in in as'],
  ['get pods -n in as alice', 'get pods in in by alice'],
  ['impersonate groups dev', 'impersonate groups dev'],
  ['impersonate users alice -A', 'impersonate users alice'],
  ['list svc', 'list services in default'],
  ['get pvc data', 'get persistentvolumeclaims data in default'],
  ['get ingress web', 'get ingresses.networking.k8s.io web in default'],
  ['create configmaps a', 'create configmaps in default'],
  ['create pods/exec web-0', 'create pods/exec web-0 in default'],
  [
    'approve signers.certificates.k8s.io kubernetes.io/kube-apiserver-client -n shop',
    'approve signers.certificates.k8s.io kubernetes.io/kube-apiserver-client',
  ],
  ['get pods web --as system:serviceaccount:shop:ci', 'get pods web in default by system:serviceaccount:shop:ci'],
]
for (const [line, request] of rows) {
  test(`"${line}" is ${request}`, () => assert.deepEqual(brief(line), [request]))
}

test('a service account brings its groups along', () => {
  const parsed = parseRequest('get pods web --as system:serviceaccount:shop:ci')
  assert('requests' in parsed && parsed.requests[0] && 'verb' in parsed.requests[0])
  assert.deepEqual(parsed.requests[0].groups, [
    'system:serviceaccounts',
    'system:serviceaccounts:shop',
    'system:authenticated',
  ])
})

test('-l gives the labels of the object', () => {
  const parsed = parseRequest('delete pods web-0 -l app=web,tier=front')
  assert('requests' in parsed && parsed.requests[0] && 'verb' in parsed.requests[0])
  assert.deepEqual(parsed.requests[0].labels, { app: 'web', tier: 'front' })
})

const odd: [line: string, start: string][] = [
  ['ge pods', '0: "ge" is not a verb. Did you mean "get pods"?'],
  ['  lsit pods -n x', '2: "lsit" is not a verb. Did you mean "list pods -n x"?'],
  ['read pods', '0: "read" is not an API verb. It corresponds to get, list, watch.'],
  ['kubctl get pods', '0: "kubctl" is not a verb. Did you mean "kubectl get pods"?'],
  [
    'something else',
    '0: Whichrule does not understand this. Enter a request such as "get pods web-0 -n shop --as alice", "sho',
  ],
  ['GET api/v1/pods', '4: "api/v1/pods" is not a URL path, which starts with "/".'],
  ['get', '3: A resource is missing after "get"'],
  ['get -n shop', '4: A resource is missing after "get"'],
  ['get pods --namspace x', '9: Unknown flag "--namspace". Did you mean "--namespace"?'],
  ['get pods --foo', '9: Unknown flag "--foo".'],
  ['get pods -n', '11: "-n" needs a value.'],
  ['get pods/log/x', '4: "log/x" is not a valid name, because it contains "/". Did you mean "pods/log x"?'],
  ['get pods a/b', '9: "a/b" is not a valid name, because it contains "/".'],
  ['get apps/deployments x', '4: "apps/deployments" is not a resource. Did you mean "deployments.apps"?'],
  ['get apps/v1/deployments', '4: "apps/v1/deployments" is not a resource. Did you mean "deployments.apps"?'],
  ['get pods\n  get secrets', '11: A request must be on one line. Enter each request separately.'],
  ['get pods a b', '11: Unexpected "b": a request can have only one object name.'],
  ['get pods x --as-group dev', '22: "--as-group" needs a user'],
  ['get pods x -l app', '14: "app" is not a list of labels. Example: -l app=web,tier=front.'],
  ['get pods in', '11: A namespace is missing after "in".'],
  ['get pods as', '11: A user name is missing after "as".'],
  [
    'get pods x as alice grups dev',
    '20: Unexpected "grups". Did you mean "groups"? Put the user at the end: as alice groups dev,ops.',
  ],
  ['get pods "x', '9: The quote " is not closed.'],
  ['', '0: Enter a request such as "get pods web-0 -n shop --as alice", "shop/web -> db/postgres TCP 5432" or "mount '],
  [
    '   ',
    '0: Enter a request such as "get pods web-0 -n shop --as alice", "shop/web -> db/postgres TCP 5432" or "mount ',
  ],
]
for (const [line, start] of odd) {
  test(`"${line}" is rejected: ${start}`, () => {
    const [message = ''] = brief(line)
    assert.equal(message.slice(0, start.length), start)
    assert(message.length <= 230, `${message.length} characters: ${message}`)
  })
}
