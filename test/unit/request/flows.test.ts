import assert from 'node:assert/strict'
import { test } from 'vitest'
import { parseRequest } from '../../../server/src/index.ts'
import { readHubbleFlows } from '../../../server/src/request/flow/parse.ts'
import { formatRequestTitle } from '../../../server/src/request/line/format-request.ts'

function read(text: string): string {
  const parsed = parseRequest(text)
  if ('problem' in parsed) return parsed.problem.message
  return parsed.requests
    .map(request => formatRequestTitle(request) + ('from' in request && request.wasDenied ? ' denied' : ''))
    .join('; ')
}

const DROPPED = 'Policy denied DROPPED (TCP Flags: SYN)'
const TO_DB = 'shop/web → shop/db-0 TCP 5432'

test.each([
  [
    `Dec  1 10:00:00.000: shop/web-6d4cf56db6-x2x8q:40112 (ID:1) <> shop/db-0:5432 (ID:2) ${DROPPED}`,
    `${TO_DB} denied`,
  ],
  ['2026-12-01T10:00:00Z [a]: shop/web:40112 <> shop/db-0:5432 policy-verdict:none INGRESS DENIED', `${TO_DB} denied`],
  ['shop/web:40112 <> shop/db-0:5432(postgres) Policy denied by denylist DROPPED', `${TO_DB} denied`],
  ['shop/web:40112 <> shop/db-0:5432 Stale or unroutable IP DROPPED (TCP Flags: SYN)', TO_DB],
  ['shop/web:40112 <> shop/db-0:5432 policy-verdict:none INGRESS AUDITED (TCP Flags: SYN)', `${TO_DB} denied`],
  ['shop/web:40112 -> shop/db-0:5432 http-request DROPPED (HTTP/1.1 GET http://db/)', TO_DB],
  ['shop/web:40112 (ID:1) <- shop/db-0:5432 (ID:2) to-endpoint FORWARDED (TCP Flags: ACK)', TO_DB],
  ['shop/db-0:5432 <> shop/web:40112 Policy denied DROPPED (TCP Flags: SYN, ACK)', TO_DB],
  ['shop/web:40112 -> shop/db-0:5432', TO_DB],
  ['shop/web <> shop/db-0:5432', TO_DB],
  [
    'shop/web <> kube-system/coredns-7c65d6cfc9-b7k2p:53 Policy denied DROPPED (UDP)',
    'shop/web → kube-system/coredns UDP 53 denied',
  ],
  ['shop/apache-httpd:40112 <> shop/db-0:5432', 'shop/apache-httpd → shop/db-0 TCP 5432'],
  [`[fd00::7]:40112 (world) <> [fd00::8]:80 (ID:2) ${DROPPED}`, 'fd00::7 → fd00::8 TCP 80 denied'],
  [`shop/web:40112 <> a.example.com,b.example.com:443 (world) ${DROPPED}`, 'shop/web → a.example.com TCP 443 denied'],
  [`shop/web:40112 <> 172.18.0.2:6443 (kube-apiserver) ${DROPPED}`, 'shop/web → kube-apiserver TCP 6443 denied'],
  [
    `ops/agent-tl8kg:1 <> shop/db-0:5432 ${DROPPED}\nops/agent-vsqkc:2 <> shop/db-0:5432 ${DROPPED}\na:3 -> b:80 FORWARDED`,
    'ops/agent-tl8kg → shop/db-0 TCP 5432 denied',
  ],
  [`10:00: shop/web:1 <> shop/db-0:5432 ${DROPPED} 10:01: shop/web:2 <> shop/db-0:5432 ${DROPPED}`, `${TO_DB} denied`],
])('%s', (text, expected) => assert.equal(read(text), expected))

test('a flow of ICMP has no answer', () => {
  assert.match(read('shop/web <> fd00::8 (world) Policy denied DROPPED (ICMPv6 EchoRequest)'), /leaves ICMP undefined/)
})

test.each([
  'shop/web -> shop/db:5432',
  'shop/web -> shop/(app=db) 5432',
  'order changed: pending -> closed DENIED',
  'SELECT * FROM carts WHERE a <> b',
  'proxy 10.0.0.1:4312 -> 10.0.0.2:80 closed',
  '{"verb": "get", "path": "/a:1 -> b:2 DROPPED"}',
])('%s is not a flow', text => assert.deepEqual(readHubbleFlows(text), []))

const FLOW = {
  verdict: 'DROPPED',
  drop_reason_desc: 'POLICY_DENIED',
  IP: { source: '10.0.1.5', destination: '10.0.2.9' },
  l4: { TCP: { source_port: 40112, destination_port: 5432 } },
  source: { namespace: 'shop', pod_name: 'web-6d4cf56db6-x2x8q' },
  destination: { namespace: 'shop', pod_name: 'db-0' },
}

test.each([
  [{}, `${TO_DB} denied`],
  [{ drop_reason_desc: undefined, drop_reason: 181 }, `${TO_DB} denied`],
  [{ drop_reason_desc: 'STALE_OR_UNROUTABLE_IP' }, TO_DB],
  [{ verdict: 'AUDIT' }, `${TO_DB} denied`],
  [{ is_reply: true }, 'shop/db-0 → shop/web TCP 40112'],
  [{ destination: {} }, 'shop/web → 10.0.2.9 TCP 5432 denied'],
  [{ destination: {}, destination_names: ['example.com'] }, 'shop/web → example.com TCP 5432 denied'],
  [
    { destination: {}, destination_service: { name: 'db', namespace: 'shop' } },
    'shop/web → db.shop.svc TCP 5432 denied',
  ],
  [
    { destination: { labels: ['reserved:host', 'reserved:kube-apiserver'] } },
    'shop/web → kube-apiserver TCP 5432 denied',
  ],
])('JSON with %j', (fields, expected) => {
  const flow = { ...FLOW, ...fields }
  const line = JSON.stringify({ flow })
  for (const text of [line, `flows.json:${line}`, `${line}\n${line}`, JSON.stringify(flow, null, 2)])
    assert.equal(read(text), expected)
})

test('JSON has the workload and labels of a pod, and what an address is', () => {
  const labels = ['k8s:app=web', 'k8s:io.kubernetes.pod.namespace=shop', 'k8s:io.cilium.k8s.policy.cluster=default']
  const source = { ...FLOW.source, labels, workloads: [{ kind: 'Deployment', name: 'web' }] }
  const flow = { ...FLOW, source, destination: { labels: ['reserved:remote-node'] } }
  const from = {
    type: 'workload',
    namespace: 'shop',
    workload: { kind: 'Deployment', name: 'web' },
    podLabels: { app: 'web' },
  }
  const to = { type: 'address', ip: '10.0.2.9', entity: 'remote-node' }
  assert.deepEqual(parseRequest(JSON.stringify({ flow })), {
    requests: [{ from, to, protocol: 'TCP', port: 5432, isPasted: true, usesCilium: true, wasDenied: true }],
  })
})
