/** `explain --requests` compares a log with the files. */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { test } from 'vitest'
import { folderWith, runIn } from '../../support/cli/in-process.ts'

const POLICIES = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: bot }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
subjects: [{ kind: User, name: bot }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: deny, namespace: shop }
spec: { podSelector: {} }
`

let nextId = 0

/** Without a code, the event has the stage RequestReceived. */
const event = (resource: string, code?: number) =>
  JSON.stringify({
    ...{ kind: 'Event', apiVersion: 'audit.k8s.io/v1', auditID: `${nextId++}`, verb: 'list' },
    ...{ requestURI: `/api/v1/${resource}?resourceVersion=${nextId}`, user: { username: 'bot' } },
    ...{ objectRef: { resource }, responseStatus: { code } },
    annotations: code === 403 ? { 'authorization.k8s.io/decision': 'forbid' } : {},
  })

const flow = (arrow: string, verdict: string) => `ops/agent:${40_000 + nextId++} ${arrow} shop/db-0:5432 ${verdict}`

async function run(lines: string[], ...args: string[]) {
  const folder = folderWith({ 'policies.yaml': POLICIES })
  writeFileSync(join(folder, 'log.gz'), gzipSync(lines.join('\n')))
  return runIn(folder, [...args, '--requests', 'log.gz', 'policies.yaml'])
}

const replay = (...lines: string[]) => run(lines, 'explain', '--fail-on', 'denied')

test('the summary counts all events, and lists only the requests that worked', async () => {
  const batch = `{"kind":"EventList","apiVersion":"audit.k8s.io/v1","items":[${event('pods', 200)},${event('secrets', 200)}]}`
  const { stdout, status } = await replay(event('secrets'), event('secrets', 200), event('nodes', 403), batch)
  assert.deepEqual(stdout.split('\n').slice(-4), [
    '5 events, 3 requests: 2 denied, 1 allowed.',
    'Allowed in the log, but denied by these files: 1',
    '  list secrets in all namespaces · bot  (3 events)',
    '',
  ])
  assert.equal(status, 1)
})

const FORWARDED = flow('->', 'to-overlay FORWARDED (TCP Flags: SYN)')
const AUDITED = flow('<>', 'policy-verdict:none INGRESS AUDITED (TCP Flags: SYN)')
const DROPPED = flow('<>', 'Policy denied DROPPED (TCP Flags: SYN)')

test.each([
  ['an event that was denied before', [event('secrets'), event('secrets', 403)], 0],
  ['a typed request', ['list secrets -A --as bot'], 1],
  ['a typed request in a log', [event('nodes', 403), 'list secrets -A --as bot'], 1],
  ['an allowed request', ['list pods -A --as bot'], 0],
  ['a forwarded flow', [FORWARDED], 1],
  ['an audited flow', [AUDITED], 1],
  ['a flow that one node forwarded and the next dropped', [FORWARDED, DROPPED], 0],
  ['a packet that may be a reply', [event('pods', 200), flow('<>', 'to-overlay FORWARDED (TCP Flags: ACK)')], 0],
])('--fail-on denied for %s', async (_, lines, status) => assert.equal((await replay(...lines)).status, status))

test('--fail-on denied fails for a denied request in the arguments', async () => {
  const args = ['explain', DROPPED, '--fail-on', 'denied']
  assert.equal((await runIn(folderWith({ 'policies.yaml': POLICIES }), args)).status, 1)
})

test('with JSON, a failure is explained on standard error', async () => {
  const { stdout, stderr } = await run([FORWARDED], 'explain', '--fail-on', 'denied', '--format', 'json')
  assert.equal(JSON.parse(stdout).request.wasAllowed, true)
  assert.match(stderr, /ops\/agent → shop\/db-0 TCP 5432 +\(1 event\)/)
})

test('allow ignores forwarded flows', async () => {
  assert.match((await run([FORWARDED], 'allow')).stderr, /has no request.*that a policy denied/)
})
