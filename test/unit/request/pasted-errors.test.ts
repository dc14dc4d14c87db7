import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'vitest'
import { getRequestFiles } from '../../../server/src/features/query/request-files.ts'
import { formatRequestTitle } from '../../../server/src/request/line/format-request.ts'
import { parseRequest } from '../../../server/src/request/parse-request.ts'
import { fileOfText } from '../../../server/src/workspace/files/source-file.ts'
import { createSnapshot } from '../../../server/src/workspace/snapshot/snapshot.ts'

const workload = (metadata: string, arg: string, volume: string) =>
  `apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {${metadata}}\nspec: {template: {spec: {containers: [{name: c, args: ["${arg}"]}], volumes: [{name: ${volume}}]}}}\n`

const text = [
  workload('name: web, namespace: shop', '--url=http://api:8080/v1', 'creds'),
  workload('name: cron, namespace: shop', 'tcp://10.96.0.9:8080', 'tmp'),
  workload('name: api, namespace: shop', 'api', 'creds'),
  workload('name: probe, namespace: ops', 'api:8080', 'data'),
  workload('name: job', 'db.data.svc.cluster.local', 'cache'),
].join('---\n')
const files = getRequestFiles(createSnapshot([fileOfText({ uri: 'a.yaml', text })], {}))

function read(error: string): string {
  const parsed = parseRequest(error, files)
  return 'problem' in parsed ? parsed.problem.message : parsed.requests.map(formatRequestTitle).join('; ')
}

const ERRORS = [
  'pods "web" is forbidden: User "system:serviceaccount:shop:web" cannot get resource "pods/log" in API group "" in the namespace "shop"',
  'deployments.apps is forbidden: User "alice" cannot list resource "deployments" in API group "apps" at the cluster scope',
  'Error from server (Forbidden): pods is forbidden: User "alice" cannot list resource "pods" in API group "" in the namespace "shop"',
  'forbidden: User "system:anonymous" cannot get path "/metrics"',
]

for (const error of ERRORS) {
  test(`wrapped at any width, or without quotes: ${error}`, () => {
    const whole = parseRequest(error)
    assert.ok('requests' in whole)
    assert.deepEqual(parseRequest(error.replaceAll('"', '')), whole)
    for (let width = 10; width < error.length; width++) {
      const lines = error.match(new RegExp(`.{1,${width}}`, 'g')) ?? []
      const framed = (side: string) => lines.map(line => `${side} ${line.padEnd(width)} ${side}`)
      for (const pasted of [lines.join('\r\n'), framed('│').join(' '), framed('|').join('\n')])
        assert.deepEqual(parseRequest(pasted), whole, pasted)
    }
  })
}

test("the kubelet's 403, wrapped at any width", () => {
  const error = 'Forbidden (user=system:serviceaccount:shop:web, verb=get, resource=nodes, subresource(s)=[pods proxy])'
  for (let width = 10; width < error.length; width++)
    assert.deepEqual(parseRequest(error.replace(new RegExp(`.{${width}}`, 'g'), '$&\n')), parseRequest(error))
})

const CASES: [string, string | RegExp][] = [
  ['User "alice" cannot list resource "pods" in API group "" in the names', 'list pods in an unknown scope · alice'],
  ['User "alice" cannot list resource "pods" in API group "ap', /^This error is incomplete/],
  ['User "alice" cannot list resource "nodes" in API group ""', 'list nodes · alice'],
  [
    'User "al" cannot get resource "pods" in API group ""... User "al" cannot get resource "pods" in API group "" in the namespace "shop"',
    'get pods in shop · al',
  ],
  ['Forbidden (user=alice, verb=create, resource=nodes, subresource=proxy)', 'create nodes/proxy · alice'],
  ['mount web volume creds', 'mount shop/web volume creds'],
  ['mount job-0 volume cache', 'mount default/job-0 volume cache'],
  ['mount shop volume creds', /^"shop" is not a pod/],
  ['User "alice" cannot list pods at the cluster scope', 'list pods in all namespaces · alice'],
  [
    'deployments.apps "web" is forbidden: User "alice" cannot get deployments.apps/scale in the namespace "shop"',
    'get deployments.apps/scale web in shop · alice',
  ],
  ['User alice cannot list pods in the namespace shop: Unknown user', 'list pods in shop · alice'],
  ['web -> 10.0.0.5 ICMP', /leaves ICMP undefined/],
  ['shop/web -> http://api:8081/path', 'shop/web → api.shop.svc TCP 8081 /path'],
  ['web -> http://api', 'web → tcp://api:80'],
  ['web → tcp://api:80', 'web → tcp://api:80'],
  ['delete pods \\\r\n  -n shop --as=al\\\nice', 'delete pods in shop · alice'],
  ['delete pods \\   -n shop --as alice', 'delete pods in shop · alice'],
  ['delete pods \\\n  --odd', /--odd/],
  ['update deployments/finalizers -n shop --as alice', 'update deployments.apps/finalizers in shop · alice'],
  [
    'kubectl auth can-i update kilns.example.com/finalizers --as alice',
    /Write "kilns.example.com --subresource=finalizers"/,
  ],
  ['list lamps.v1.example.com -n shop --as alice', 'list lamps.example.com in shop · alice'],
  ['web -> https://example.com/a?b', 'web → example.com TCP 443 /a?b'],
  ['web -> postgres://user@[2001:db8::7]:5432/db', 'web → 2001:db8::7 TCP 5432'],
  ['web -> http://api:99999', /not a port number/],
  [
    'failed calling webhook \\"a.example.com\\": Post \\"https://hook.ops.svc:443/mutate?timeout=10s\\": EOF',
    'kube-apiserver → hook.ops.svc TCP 443',
  ],
  ['Get "http://api.shop.svc:8080/": dial tcp 10.96.0.7:8080: i/o timeout', 'shop/web → api.shop.svc TCP 8080'],
  ['Get http://api.shop.svc:8080/: context deadline exceeded', 'shop/web → api.shop.svc TCP 8080'],
  ['dial tcp db.data.svc:5432: i/o timeout', 'job → db.data.svc TCP 5432'],
  ['dial tcp: lookup db.data.svc on 10.96.0.10:53: read udp: i/o timeout', 'job → kube-system/kube-dns UDP 53'],
  ['dial tcp 10.96.0.7:80: i/o timeout', /Enter "NAMESPACE\/POD -> 10.96.0.7 80"/],
  ['MountVolume.SetUp failed for volume "creds" : x', 'mount shop/web volume creds; mount shop/api volume creds'],
  ['Warning FailedMount pod/web-0 MountVolume.SetUp failed for volume creds : x', 'mount shop/web-0 volume creds'],
  ['MountVolume.SetUp failed for volume "cache" : x', 'mount default/job volume cache'],
  ['MountVolume.MountDevice failed for volume "pvc-1" : x', /"mount shop\/web-0 volume data"/],
  ['Something went wrong', /"get pods .* -> .*"mount /],
]

for (const [error, expected] of CASES)
  test(error, () =>
    typeof expected === 'string' ? assert.equal(read(error), expected) : assert.match(read(error), expected),
  )

/** An error, and a part of its request or message. */
const PARTIAL_CASES: [string, string][] = [
  [
    'pods "web" is forbidden: User "alice" cannot get resource "pods" in API group "" in the namespace "shop"',
    'get pods web in shop · alice',
  ],
  ['forbidden: User "system:anonymous" cannot get path "/metrics"', 'get /metrics · system:anonymous'],
  ['User "alice" cannot list resource "pods" in API group ""', 'list pods in an unknown scope · alice'],
  ['Forbidden (user=alice, verb=get, resource=nodes, subresource(s)=[pods proxy])', 'get nodes/pods · alice'],
  ['User "alice" cannot list deployments.apps at the cluster scope', 'list deployments.apps in all namespaces · alice'],
  [
    'clusterroles.rbac.authorization.k8s.io "ops" is forbidden: user "alice" (groups=["dev"]) is attempting to grant RBAC permissions not currently held: {APIGroups:[""], Resources:["pods"], Verbs:["get"]}',
    'create clusterroles.rbac.authorization.k8s.io · alice (dev)',
  ],
  [
    '{"apiVersion": "audit.k8s.io/v1", "kind": "Event", "verb": "get", "requestURI": "/version", "user": {"username": "bot"}, "responseStatus": {"code": 403, "message": "User \\"bot\\" cannot impersonate resource \\"users\\" in API group \\"\\" at the cluster scope"}}',
    'impersonate users · bot',
  ],
  [
    "cannot set blockOwnerDeletion if an ownerReference refers to a resource you can't set finalizers on",
    '"update" on the finalizers subresource',
  ],
  ['user not permitted to approve requests with signerName "example.com/web"', '"approve" on signers'],
  ['pods "web" is forbidden: violates PodSecurity "restricted:latest"', 'Pod Security admission rejected this pod'],
  ['unable to validate against any security context constraint', '"use" on securitycontextconstraints'],
  ['pods "web" is forbidden: exceeded quota: compute', 'A ResourceQuota of the namespace rejected this object'],
  ["Error from server (User(alice) don't have the permission)", 'no role of the user allows the bucket'],
  ['admission webhook "check.example.com" denied the request', 'An admission webhook rejected this request'],
  [
    'failed calling webhook "a.example.com": Post "https://hook.ops.svc:443/mutate": context deadline exceeded',
    'kube-apiserver → hook.ops.svc TCP 443',
  ],
  ['Get "http://api.shop.svc:8080/": context deadline exceeded', 'shop/web → api.shop.svc TCP 8080'],
  [
    'curl: (7) Failed to connect to api.shop.svc port 8080 after 3 ms: Connection refused',
    'shop/web → api.shop.svc TCP 8080',
  ],
  ['curl: (28) Connection timed out after 3001 milliseconds', 'This error names neither end of the connection'],
  [
    'The CSIDriver "files.example.com" is invalid: spec.attachedRequired: Invalid value: false: field is immutable',
    'delete and recreate the CSIDriver',
  ],
  [
    'loading audit policy file: loaded illegal policy with 0 rules: from file /etc/audit.yaml',
    'audit policy that kube-apiserver rejects',
  ],
  [
    'Dec 1 10:00:00.000: shop/web-6d4cf56db6-x2x8q:40112 (ID:1201) <> shop/db-0:5432 (ID:1202) Policy denied DROPPED (TCP Flags: SYN)',
    'shop/web → shop/db-0 TCP 5432',
  ],
  [
    '{"flow": {"verdict": "DROPPED", "drop_reason_desc": "POLICY_DENIED", "l4": {"UDP": {"destination_port": 514}}, "source": {"namespace": "shop", "pod_name": "web"}, "destination": {"namespace": "ops", "pod_name": "logs-0"}}}',
    'shop/web → ops/logs-0 UDP 514',
  ],
  ['pods "web" is forbidden: no reason that is listed here', 'Whichrule does not understand this error'],
]

for (const [error, expected] of PARTIAL_CASES) test(error, () => assert.ok(read(error).includes(expected), read(error)))

const page = readFileSync(new URL('../../../docs/requests.md', import.meta.url), 'utf8')
const [, table = ''] = page.split('| text | example | answer |')
const rows = table.slice(0, table.indexOf('\n\n')).split('\n').slice(2)
const codeIn = (cell: string): string => cell.split('`')[1] ?? assert.fail(`"${cell}" has no code.`)

test.each(rows.map(row => row.split(' | ')))('docs/requests.md %s', (_, example = '', answer = '') => {
  const result = read(codeIn(example))
  assert.ok(result.includes(codeIn(answer)), result)
})
