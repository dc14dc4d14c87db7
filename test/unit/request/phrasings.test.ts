import assert from 'node:assert/strict'
import { test } from 'vitest'
import { formatRequestTitle } from '../../../server/src/request/format-request.ts'
import { parseRequest } from '../../../server/src/request/parse-request.ts'
import { isSentence } from '../../../server/src/request/sentences.ts'
import { getRequestFiles } from '../../../server/src/workspace/request-files.ts'
import { createSnapshot } from '../../../server/src/workspace/snapshot.ts'
import { fileOfText } from '../../../server/src/workspace/source-file.ts'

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
  ['can alice get pods in shop?', 'get pods in shop · alice'],
  ['Can user alice get pods in the shop namespace ?', 'get pods in shop · alice'],
  ['is alice allowed to patch pods in namespace shop', 'patch pods in shop · alice'],
  ['alice watches secrets in all namespaces', 'watch secrets in all namespaces · alice'],
  ['can shop/web list pods', 'list pods in default · system:serviceaccount:shop:web'],
  ['is reading a secret in the shop namespace logged?', 'get secrets in shop as any user'],
  ['is deleting pods allowed?', 'delete pods in default as any user'],
  ['alice updates a configmap in kube-system', 'update configmaps in kube-system · alice'],
  ['can jane read pod logs', 'get pods/log in default · jane'],
  ['kube-proxy watches endpoints', 'watch endpoints in default · system:kube-proxy'],
  ['can the db pod resolve DNS?', 'db → kube-system/kube-dns UDP 53'],
  ['does the driver get a token?', 'mount disk.example.com'],
  ['can a pod use this driver as an inline volume?', 'mount disk.example.com inline'],
  ['is fsGroup applied to a PVC?', 'mount disk.example.com fsGroup'],
  ['mount disk.example.com inline fsGroup kubelet 1.34', 'mount disk.example.com inline fsGroup kubelet 1.34'],
  ['can I get pods', 'get pods in default as any user'],
  ['get pods in shop as any user', 'get pods in shop as any user'],
  ['get pods in namespace as user', 'get pods in namespace · user'],
  ['get pods as user alice', 'get pods in default · alice'],
  ['a to b on 5432', 'a → b TCP 5432'],
  ['from a to b:5432', 'a → b TCP 5432'],
  ['a → b port 5432', 'a → b TCP 5432'],
  ['can a connect to b on UDP port 53?', 'a → b UDP 53'],
  ['172.17.1.5 -> role=db 6379', '172.17.1.5 → (role=db) TCP 6379'],
  ['shop/a=b,c=d -> app.kubernetes.io/name=db:80', 'shop/(a=b,c=d) → (app.kubernetes.io/name=db) TCP 80'],
  ['can shop/web mount data?', 'mount shop/web volume data'],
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
  ["the pods' volume didn't mount", /^Enter a request/],
  ["get pods 'web", /is not closed/],
  ['can alice write secrets', /It corresponds to create/],
  ['kubctl get pods', /Did you mean "kubectl get pods"/],
  ['who can get secrets', /Show Who Has Access/],
])('%s gets advice', (line, advice) => assert.match(read(line), advice))

test('a log line can look like a sentence, but a request line does not', () =>
  assert.deepEqual(['connected to db', 'get pods in shop', 'web -> db', 'GET /to x'].map(isSentence), [
    true,
    false,
    false,
    false,
  ]))
