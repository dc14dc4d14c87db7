import assert from 'node:assert/strict'
import { test } from 'vitest'
import { getRequestFiles } from '../../../server/src/features/query/request-files.ts'
import { formatRequestTitle } from '../../../server/src/request/line/format-request.ts'
import { normalizeRequest } from '../../../server/src/request/model/normalize.ts'
import { parseRequest } from '../../../server/src/request/parse-request.ts'
import { fileOfText } from '../../../server/src/workspace/files/source-file.ts'
import { createSnapshot } from '../../../server/src/workspace/snapshot/snapshot.ts'

const text = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: stoker}
rules: [{apiGroups: [example.com], resources: [kilns/door], verbs: [get]}]
---
apiVersion: v1
kind: Pod
metadata: {name: web, namespace: shop}
spec: {containers: [{name: web, args: ["http://api:8080"]}]}
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: disk.example.com}
`
const files = getRequestFiles(createSnapshot([fileOfText({ uri: 'a.yaml', text })], {}))

function read(line: string): string {
  const parsed = parseRequest(line, files)
  return 'problem' in parsed ? parsed.problem.message : parsed.requests.map(formatRequestTitle).join('; ')
}

test.each([
  ['get nodes/metrics', 'get nodes/metrics'],
  ['get nodes/worker-1', 'get nodes worker-1'],
  ['create csr/nodeclient', 'create certificatesigningrequests.certificates.k8s.io/nodeclient'],
  ['impersonate userextras/example.com/team', 'impersonate userextras.authentication.k8s.io/example.com/team'],
  ['approve signers/example.com/web', 'approve signers.certificates.k8s.io example.com/web'],
  ['get pods.custom.metrics.k8s.io/load', 'get pods.custom.metrics.k8s.io/load in default'],
  ['get kilns/door', 'get kilns.example.com/door in default'],
  ['get kilns.example.com/big', 'get kilns.example.com big in default'],
])('%s tells a subresource from a name', (line, title) => assert.equal(read(line), `${title} as any user`))

test.each([
  ['mount disk.example.com inline fsGroup kubelet 1.34', 'mount disk.example.com inline fsGroup kubelet 1.34'],
  ['get pods in namespace as user', 'get pods in namespace · user'],
  ['a → b port 5432', 'a → b TCP 5432'],
  ['172.17.1.5 -> role=db 6379', '172.17.1.5 → (role=db) TCP 6379'],
  ['shop/a=b,c=d -> app.kubernetes.io/name=db:80', 'shop/(a=b,c=d) → (app.kubernetes.io/name=db) TCP 80'],
])('%s is understood', (line, title) => assert.equal(read(line), title))

test.each([
  'curl: (28) Failed to connect to api port 8080 after 3001 ms: Timeout was reached',
  'Connecting to api:8080 (10.96.0.9:8080)\nwget: download timed out',
  'Connecting to api (api)|10.96.0.9|:8080... failed: Connection timed out.',
  'nc: connect to api (10.96.0.9) port 8080 (tcp) failed: Connection refused',
  'nc: api (10.96.0.9:8080): Operation timed out',
  'psql: error: connection to server at "api" (10.96.0.9), port 8080 failed: Connection timed out',
  'Error: connect ETIMEDOUT api:8080',
  "HTTPConnectionPool(host='api', port=8080): Max retries exceeded (Caused by ConnectTimeoutError())",
])('%s is a connection', line => assert.equal(read(line), 'shop/web → api.shop.svc TCP 8080'))

test.each([
  ['wget: download timed out', /names neither end/],
  ["Error from server (Your roles don't have the permission)", /^The label webhook rejected/],
  ["Error from server: the kiln isn't hot", /does not understand this error/],
  ["the pods' volume didn't mount", / Enter a request/],
  ["get pods 'web", /is not closed/],
  ['write secrets --as alice', /It corresponds to create/],
  ['scale', /It corresponds to patch/],
  ['scale -n shop', /A resource is missing/],
  ['kubctl get pods', /Did you mean "kubectl get pods"/],
  ['who can get secrets', /run: whichrule permissions get secrets$/],
  ['kubectl who-can get secrets -n shop', /run: whichrule permissions get secrets -n shop$/],
  ['who-can', /run: whichrule permissions VERB RESOURCE$/],
])('%s gets advice', (line, advice) => assert.match(read(line), advice))

test.each(['can alice get pods in shop?', 'connected to db', 'does the driver get a token?'])(
  'the sentence "%s" is not a request',
  line => assert.ok('problem' in parseRequest(line, files)),
)

test.each([
  ['exec', 'create pods/exec in default'],
  ['exec web -n shop', 'create pods/exec web in shop'],
  ['exec pods web', 'create pods/exec web in default'],
  ['exec pod/web', 'create pods/exec web in default'],
  ['exec postgres', 'create pods/exec postgres in default'],
  ['logs -n shop', 'get pods/log in shop'],
  ['logs web', 'get pods/log web in default'],
  ['port-forward web in shop', 'create pods/portforward web in shop'],
  ['scale deploy/web', 'patch deployments.apps/scale web in default'],
  ['scale statefulsets db -n shop', 'patch statefulsets.apps/scale db in shop'],
])('"%s" is the request that kubectl sends', (line, title) => assert.equal(read(`${line} --as jun`), `${title} · jun`))

const subject = (value: string): string => `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: guests, namespace: shop}
roleRef: {kind: ClusterRole, name: view}
subjects: [${value}]
`

test.each([
  ['no such subject', subject('{kind: User, name: jun}'), 'system:anonymous', ['system:unauthenticated']],
  ['such a user', subject('{kind: User, name: anonymous}'), 'anonymous', ['system:authenticated']],
  [
    'such an audited user',
    'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: None, users: [anonymous]}]\n',
    'anonymous',
    ['system:authenticated'],
  ],
  [
    'such an account',
    'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: anonymous, namespace: shop}\n',
    'system:serviceaccount:shop:anonymous',
    ['system:serviceaccounts', 'system:serviceaccounts:shop', 'system:authenticated'],
  ],
])('"anonymous" is resolved in files with %s', (_, text, user, groups) => {
  const files = getRequestFiles(createSnapshot([fileOfText({ uri: 'a.yaml', text })], {}))
  for (const line of ['get pods --as anonymous', 'GET /version as anonymous']) {
    const parsed = parseRequest(line, files)
    const [request] = 'requests' in parsed ? parsed.requests : []
    assert.ok(request && 'verb' in request, line)
    const attributes = normalizeRequest(request)
    assert.deepEqual([attributes.user, attributes.groups], [user, groups], line)
  }
})
