/** `--requests` compares a log with the files. */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { gzipSync } from 'node:zlib'
import { test } from 'vitest'
import { transcodeToUtf8 } from '../../../server/src/node/files/decode.ts'
import { folderWith, runIn } from '../../support/cli/in-process.ts'

const POLICIES = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: bot }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
subjects: [{ kind: User, name: bot }, { kind: ServiceAccount, name: web, namespace: shop }]
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: web, namespace: shop }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: deny, namespace: shop }
spec: { podSelector: {} }
`

let nextId = 0

/** Without a code, the event has the stage RequestReceived. */
const event = (resource: string, code?: number, fields: object = {}) =>
  JSON.stringify({
    ...{ kind: 'Event', apiVersion: 'audit.k8s.io/v1', auditID: `${nextId++}`, verb: 'list' },
    ...{ requestURI: `/api/v1/${resource}?resourceVersion=${nextId}`, user: { username: 'bot' } },
    ...{ objectRef: { resource }, responseStatus: { code } },
    annotations: code === 403 ? { 'authorization.k8s.io/decision': 'forbid' } : {},
    ...fields,
  })

const WEB = { username: 'system:serviceaccount:shop:web' }

const getSecret = (namespace: string, name: string, code: number) =>
  event('secrets', code, {
    ...{ verb: 'get', user: WEB, requestURI: `/api/v1/namespaces/${namespace}/secrets/${name}` },
    objectRef: { resource: 'secrets', namespace, name },
  })

const flow = (arrow: string, verdict: string) => `ops/agent:${40_000 + nextId++} ${arrow} shop/db-0:5432 ${verdict}`

async function run(lines: string[], ...args: string[]) {
  const folder = folderWith({ 'policies.yaml': POLICIES })
  writeFileSync(join(folder, 'log.gz'), gzipSync(lines.join('\n')))
  return runIn(folder, [...args, '--requests', 'log.gz', 'policies.yaml'])
}

const replay = (...lines: string[]) => run(lines, 'explain', '--fail-on', 'denied')

test('the summary has one item for each user, verb and resource, and counts the users that no file has', async () => {
  const batch = `{"kind":"EventList","apiVersion":"audit.k8s.io/v1","items":[${event('pods', 200)},${event('nodes', 403)}]}`
  const secrets = [getSecret('shop', 'a', 200), getSecret('shop', 'b', 404), getSecret('ops', 'a', 200)]
  const ignored = [event('secrets'), event('secrets', 401), event('nodes', 200, { user: { username: 'eve' } })]
  const { stdout, stderr, status } = await replay(batch, ...secrets, ...ignored)
  assert.deepEqual(stdout.replace(/^ {4}\S.*/gm, '    REASON').split('\n'), [
    '5 events, 4 requests: 3 denied, 1 allowed.',
    'Not judged, because no file has their user: 1 event of eve.',
    'Refused in the log, and still denied: 1',
    '  list nodes · bot  (1 event)',
    '    REASON',
    'Allowed in the log, but denied by these files: 1',
    '  get secrets in ops, shop · system:serviceaccount:shop:web  (3 events)',
    '    REASON',
    '',
  ])
  assert.deepEqual([stderr, status], ['', 1])
})

test('--verbose prints every answer, once for all repeats', async () => {
  const { stdout } = await run([event('pods', 200), event('pods', 200), event('nodes', 200)], 'explain', '--verbose')
  assert.deepEqual(stdout.match(/^. (Allowed|Denied) /gm), ['✓ Allowed ', '✗ Denied '])
})

test.each(['explain', 'allow'])('%s fails for a log in which nothing can be judged', async command => {
  const unknown = await run([event('pods', 200, { user: { username: 'eve' } })], command)
  const unfinished = await run([event('pods')], command)
  assert.match(unknown.stderr, /No file has the users of its events: eve/)
  assert.match(unfinished.stderr, /no response status/)
  assert.deepEqual([unknown.status, unfinished.status], [2, 2])
})

test('an audit policy alone does not pass --fail-on denied', async () => {
  const policy = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{ level: Metadata }]\n'
  const folder = folderWith({ 'policy.yaml': policy, 'audit.log': event('pods', 200) })
  const { stdout, status } = await runIn(folder, ['explain', '--requests', 'audit.log', '--fail-on', 'denied'])
  assert.match(stdout, /1 logged\.\nNo RBAC or network policy/)
  assert.equal(status, 1)
})

test('a name in resourceNames is answered separately', async () => {
  const role = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: one-secret }
rules: [{ apiGroups: [""], resources: [secrets], resourceNames: [a], verbs: [get] }]
---
${POLICIES.replace('name: view', 'name: one-secret')}`
  const log = ['a', 'b', 'c'].map(name => getSecret('shop', name, 200)).join('\n')
  const folder = folderWith({ 'policies.yaml': role, 'audit.log': log })
  const { stdout } = await runIn(folder, ['explain', '--requests', 'audit.log'])
  assert.match(stdout, /^3 events, 2 requests: 1 denied, 1 allowed/)
})

const FORWARDED = flow('->', 'to-overlay FORWARDED (TCP Flags: SYN)')
const AUDITED = flow('<>', 'policy-verdict:none INGRESS AUDITED (TCP Flags: SYN)')
const DROPPED = flow('<>', 'Policy denied DROPPED (TCP Flags: SYN)')

test.each([
  ['an event that was denied before', [event('secrets'), event('secrets', 403)], 0],
  ['an event that both worked and was refused', [event('secrets', 403), event('secrets', 200)], 1],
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

test('allow lists a forwarded flow that the files deny, and does not grant it', async () => {
  const { stdout, stderr, status } = await run([FORWARDED], 'allow')
  assert.match(stderr, /denied by these files: 1\n {2}ops\/agent/)
  assert.deepEqual([stdout, status], ['# The log has no refused request to grant.\n', 1])
})

test('allow grants each refused object, but only to service accounts', async () => {
  const lines = [getSecret('shop', 'first', 403), getSecret('shop', 'second', 403), event('nodes', 403), 'GET /login']
  const { stdout, stderr, status } = await run(lines, 'allow')
  assert.match(stdout, /first[\s\S]*second/)
  assert.doesNotMatch(stdout, /nodes|login/)
  assert.match(stderr, /not a service account: 1 refused event/)
  assert.equal(status, 0)
})

test.each([false, true])('UTF-16 is decoded in chunks of any size (big-endian: %s)', async isBigEndian => {
  const bytes = Buffer.from('\ufeffzoë\n', 'utf16le')
  const chunks = Array.from(isBigEndian ? bytes.swap16() : bytes, byte => Buffer.of(byte))
  assert.equal(await text(transcodeToUtf8(Readable.from(chunks))), 'zoë\n')
})
