import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'vitest'
import { formatRequestTitle } from '../../../server/src/request/line/format-request.ts'
import { parseRequest } from '../../../server/src/request/parse-request.ts'
import { fileOfText } from '../../../server/src/workspace/files/source-file.ts'
import { getRequestFiles } from '../../../server/src/workspace/request-files.ts'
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
  ['shop/web -> http://api:8081/path', 'shop/web → api.shop.svc TCP 8081'],
  ['web -> http://api', 'web → tcp://api:80'],
  ['web → tcp://api:80', 'web → tcp://api:80'],
  ['delete pods \\\r\n  -n shop --as=al\\\nice', 'delete pods in shop · alice'],
  ['delete pods \\   -n shop --as alice', 'delete pods in shop · alice'],
  ['delete pods \\\n  --odd', /--odd/],
  ['update deployments/finalizers -n shop --as alice', 'update deployments.apps/finalizers in shop · alice'],
  ['kubectl auth can-i update kilns.example.com/finalizers --as alice', /^update kilns.example.com finalizers /],
  ['list lamps.v1.example.com -n shop --as alice', 'list lamps.example.com in shop · alice'],
  ['web -> https://example.com/a?b', 'web → example.com TCP 443'],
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

const page = readFileSync(new URL('../../../docs/requests.md', import.meta.url), 'utf8')
const [, table = ''] = page.split('| text | example | answer |')
const rows = table.slice(0, table.indexOf('\n\n')).split('\n').slice(2)
const codeIn = (cell: string): string => cell.split('`')[1] ?? assert.fail(`"${cell}" has no code.`)

test.each(rows.map(row => row.split(' | ')))('docs/requests.md %s', (_, example = '', answer = '') => {
  const result = read(codeIn(example))
  assert.ok(result.includes(codeIn(answer)), result)
})
