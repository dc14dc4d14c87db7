import assert from 'node:assert/strict'
import { test } from 'vitest'
import type { Connection } from '../../../server/src/api/request.ts'
import { parseRequest } from '../../../server/src/request/parse-request.ts'
import { brief } from './brief.ts'

const web = { type: 'selector', namespace: 'shop', podLabels: { app: 'web' } } as const
const rows: [line: string, connection: Connection][] = [
  [
    'shop/web -> db/postgres TCP 5432',
    {
      from: { type: 'pod', namespace: 'shop', podName: 'web' },
      to: { type: 'pod', namespace: 'db', podName: 'postgres' },
      protocol: 'TCP',
      port: 5432,
    },
  ],
  [
    '10.0.0.7 -> shop/(app=web) TCP 80',
    { from: { type: 'address', ip: '10.0.0.7' }, to: web, protocol: 'TCP', port: 80 },
  ],
  [
    'shop/(app=web) -> 1.1.1.1 UDP 53',
    { from: web, to: { type: 'address', ip: '1.1.1.1' }, protocol: 'UDP', port: 53 },
  ],
  [
    'shop/(app=web) → 2001:db8::1 udp 53',
    { from: web, to: { type: 'address', ip: '2001:db8::1' }, protocol: 'UDP', port: 53 },
  ],
  ['[::1] -> shop/(app=web) 80', { from: { type: 'address', ip: '::1' }, to: web, protocol: 'TCP', port: 80 }],
  [
    'shop/deploy/web -> shop/(app.kubernetes.io/name=db,tier=) SCTP 1',
    {
      from: { type: 'workload', namespace: 'shop', workload: { kind: 'Deployment', name: 'web' } },
      to: { type: 'selector', namespace: 'shop', podLabels: { 'app.kubernetes.io/name': 'db', tier: '' } },
      protocol: 'SCTP',
      port: 1,
    },
  ],
]
const shop = { type: 'pod', namespace: 'shop', podName: 'web' } as const
const db = { type: 'pod', namespace: 'db', podName: 'pg' } as const
const toDb: Connection = { from: shop, to: db, protocol: 'TCP', port: 5432 }
for (const line of [
  'shop/web->db/pg 5432',
  'shop/web→ db/pg 5432',
  'shop/web -> db/pg:5432',
  'shop/web->db/pg:5432/TCP',
  'shop/web -> db/pg 5432/tcp',
  'shop/web -> db/pg tcp/5432',
  'shop/web -> db/pg tcp:5432',
  'shop/web -> db/pg 5432 TCP',
  'shop/web -> db/pg:5432 tcp',
]) {
  rows.push([line, toDb])
}
rows.push(
  ['shop/web -> [::1]:53/udp', { from: shop, to: { type: 'address', ip: '::1' }, protocol: 'UDP', port: 53 }],
  ['shop/web -> 1.1.1.1:53 UDP', { from: shop, to: { type: 'address', ip: '1.1.1.1' }, protocol: 'UDP', port: 53 }],
  ['shop/web -> ::1:53 80', { from: shop, to: { type: 'address', ip: '::1:53' }, protocol: 'TCP', port: 80 }],
  ['shop/web -> shop/(app=web):80', { from: shop, to: web, protocol: 'TCP', port: 80 }],
)
for (const [line, connection] of rows) {
  test(`"${line}" is a connection`, () => assert.deepEqual(parseRequest(line), { requests: [connection] }))
}

const odd: [line: string, start: string][] = [
  ['shop/web ->', '9: Enter a connection such as shop/web -> db/postgres TCP 5432.'],
  ['-> db/x 80', '3: Enter a connection such as shop/web -> db/postgres TCP 5432.'],
  ['shop/web -> db/postgres TCP 0', '28: "0" is not a port number. Use 1 to 65535.'],
  ['shop/web -> db/postgres TCP http', '28: "http" is not a port number. Use 1 to 65535.'],
  ['shop/web -> db/postgres TCP 80 x', '31: Unexpected "x" after the port.'],
  ['shop/web -> db/postgres TCP 80 UDP', '31: Unexpected "UDP" after the port.'],
  ['shop/web -> example.com:http', '24: No file shows a named port of example.com.'],
  ['shop/web -> db/postgres:70000/tcp', '24: "70000" is not a port number. Use 1 to 65535.'],
  ['10.0.0.7:4000 -> db/postgres 80', '0: "10.0.0.7:4000" is not an IP address.'],
  ['10.0.0.700 -> db/x 80', '0: "10.0.0.700" is not an IP address.'],
  ['shop/web -> 1::2::3 80', '12: "1::2::3" is not an IP address.'],
  [
    'Web -> db/postgres TCP 80',
    '0: "Web" is not a valid source or destination. Use an IP address, a DNS name, NAMESPACE/POD or NAMESPACE/(app=web).',
  ],
  ['shop/web -> db/(app) x', '12: "db/(app)" has invalid labels.'],
  ['shop/web -> Db/(app=x) x', '12: "Db/(app=x)" has invalid labels.'],
  [
    'shop/web -> db/a/b/c 80',
    '12: "db/a/b/c" is not a valid source or destination. Use an IP address, a DNS name, NAMESPACE/POD or NAMESPACE/(app=web).',
  ],
  ['shop/web -> db/A_B 80', '12: "A_B" is not a valid pod name.'],
]
for (const [line, start] of odd) {
  test(`"${line}" is rejected: ${start}`, () => assert.equal((brief(line)[0] ?? '').slice(0, start.length), start))
}
