import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync, writeSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { root } from '../../scripts/paths.ts'
import { acceptAuditPolicy, findAuditPolicy } from '../../server/src/features/query/coverage.ts'
import { buildAuditLogQuery } from '../../server/src/node/audit-log/sql.ts'
import { openEngine } from '../install/sql-engines.ts'
import { type Random, randomFrom } from '../support/random.ts'
import { COMMAND, type MemoryFigures, measure, measureWithMemory, type ProgramFigures } from './programs.ts'

const SIZE = 500_000_000
const POLICY = `${root}/examples/audit-policies/documentation-policy.yaml`

/** Measures counting an audit log's events by rule, compared with only parsing its lines. */
export async function logFigures(): Promise<ProgramFigures[]> {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-bench-'))
  const log = join(folder, 'audit.log')
  try {
    writeAuditLog(log, SIZE)
    return [
      measure('JSON.parse for each line', [`${root}/test/bench/parse-lines.mjs`, log], 3),
      measure('whichrule coverage --log', [COMMAND, 'coverage', POLICY, '--log', log], 3),
      await measureDuckDb(log),
    ]
  } finally {
    rmSync(folder, { recursive: true })
  }
}

const ACCESS = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: viewers }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
subjects:
  - { kind: Group, name: "system:serviceaccounts:shop" }
  - { kind: Group, name: "system:serviceaccounts:monitoring" }
  - { kind: ServiceAccount, name: controller, namespace: argocd }
`

/** Measures replaying 200 MB of events against RBAC files, compared with only parsing the lines. */
export function replayFigures(): MemoryFigures[] {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-bench-'))
  const [log, access] = [join(folder, 'audit.log'), join(folder, 'access.yaml')]
  try {
    writeAuditLog(log, 200_000_000)
    writeFileSync(access, ACCESS)
    return [
      measureWithMemory('readline and JSON.parse', [`${root}/test/bench/read-lines.mjs`, log]),
      measureWithMemory('whichrule explain --requests', [COMMAND, 'explain', '--requests', log, access]),
      measureWithMemory('whichrule allow --requests', [COMMAND, 'allow', '--requests', log, access]),
    ]
  } finally {
    rmSync(folder, { recursive: true })
  }
}

const METADATA_POLICY = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{ level: Metadata }]\n'

const ROLE = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: worker }
rules: [{ apiGroups: [""], resources: [pods, services, configmaps, secrets], verbs: ["*"] }]
`

const ACCESS_WITH_ROLE = `${ROLE}---\n${ACCESS.replace('name: view }', 'name: worker }')}`

/** About the bytes of an event of `writeAuditLog`. */
const EVENT_BYTES = 850

/** Measures finding the unused permissions in a million events and in a fifth of them, next to `coverage --log`. */
export function usageFigures(): MemoryFigures[] {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-bench-'))
  const [log, policy, access] = [join(folder, 'audit.log'), join(folder, 'policy.yaml'), join(folder, 'access.yaml')]
  const measureUsage = (title: string) =>
    measureWithMemory(title, [COMMAND, 'permissions', '--log', log, access, policy])
  try {
    writeFileSync(policy, METADATA_POLICY)
    writeFileSync(access, ACCESS_WITH_ROLE)
    writeAuditLog(log, 200_000 * EVENT_BYTES)
    const ofFifth = measureUsage('whichrule permissions --log, a fifth of the events')
    writeAuditLog(log, 1_000_000 * EVENT_BYTES)
    return [
      measureWithMemory('whichrule coverage --log', [COMMAND, 'coverage', policy, '--log', log]),
      measureUsage('whichrule permissions --log'),
      ofFifth,
    ]
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** Measures `permissions --log` on a million raw events, on the same in CloudWatch's envelope, and on a fifth of these. */
export function envelopeFigures(): MemoryFigures[] {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-bench-'))
  const [log, policy, access] = [join(folder, 'audit.log'), join(folder, 'policy.yaml'), join(folder, 'access.yaml')]
  const measureLog = (title: string, events: number, write: typeof writeAuditLog) => {
    write(log, events * EVENT_BYTES)
    return measureWithMemory(title, [COMMAND, 'permissions', '--log', log, access, policy])
  }
  try {
    writeFileSync(policy, METADATA_POLICY)
    writeFileSync(access, ACCESS_WITH_ROLE)
    return [
      measureLog('raw lines', 1_000_000, writeAuditLog),
      measureLog('aws logs filter-log-events', 1_000_000, writeCloudWatchExport),
      measureLog('the same, a fifth of the events', 200_000, writeCloudWatchExport),
    ]
  } finally {
    rmSync(folder, { recursive: true })
  }
}

async function measureDuckDb(log: string): Promise<ProgramFigures> {
  const policy = acceptAuditPolicy(findAuditPolicy({ uri: POLICY, text: readFileSync(POLICY, 'utf8') }))
  if (!policy) throw new Error(`${POLICY} is invalid`)
  const ask = await openEngine.duckdb(log)
  const [cpu, start] = [process.cpuUsage(), performance.now()]
  await ask(buildAuditLogQuery('duckdb', policy))
  const { user, system } = process.cpuUsage(cpu)
  return { program: 'DuckDB, with the query of --sql', cpu: (user + system) / 1000, elapsed: performance.now() - start }
}

const ACCOUNTS = ['shop:web', 'argocd:controller', 'monitoring:prometheus', 'kube-system:coredns', 'ingress:nginx']
const RESOURCES = ['pods', 'services', 'configmaps', 'secrets', 'endpoints', 'serviceaccounts']
const NAMESPACES = ['shop', 'payments', 'search', 'monitoring', 'ingress', 'argocd']

/** Writes an audit log with this many bytes: leases and states of nodes, and what components and people read and write. */
function writeAuditLog(file: string, size: number): void {
  const descriptor = openSync(file, 'w')
  for (const events of generateEvents(size)) writeSync(descriptor, `${events.join('\n')}\n`)
  closeSync(descriptor)
}

/** Writes the events of `writeAuditLog` as one JSON value, indented as by the AWS CLI. */
function writeCloudWatchExport(file: string, size: number): void {
  const descriptor = openSync(file, 'w')
  const toItem = (message: string) => {
    const stream = { logStreamName: 'kube-apiserver-audit-0a1b2c3d4e5f', timestamp: 1772359200000 }
    const item = { ...stream, message, ingestionTime: 1772359200400, eventId: '3'.repeat(56) }
    return JSON.stringify(item, null, 4).replaceAll(/^/gm, ' '.repeat(8))
  }
  let separator = '{\n    "events": [\n'
  for (const events of generateEvents(size)) {
    writeSync(descriptor, separator + events.map(toItem).join(',\n'))
    separator = ',\n'
  }
  writeSync(descriptor, '\n    ],\n    "searchedLogStreams": []\n}\n')
  closeSync(descriptor)
}

/** Yields batches of events, until their lines have this many bytes. */
function* generateEvents(size: number): Generator<string[]> {
  const random = randomFrom(1)
  for (let bytes = 0; bytes < size;) {
    const events = Array.from({ length: 1000 }, () => event(random, randomFrom(1 + random(2 ** 30))))
    bytes += events.reduce((sum, { length }) => sum + length + 1, 0)
    yield events
  }
}

/** `random` chooses the request, and `noise` the ids and times, which differ between its repeats. */
function event(noise: Random, random: Random): string {
  const pick = (words: readonly string[]) => words[random(words.length)] ?? ''
  const node = `worker-${random(60)}`
  const namespace = pick(NAMESPACES)
  const isNode = random(2) === 0
  const isLease = isNode && random(3) > 0
  const [group, resource, place, name] = isLease
    ? ['coordination.k8s.io', 'leases', 'kube-node-lease', node]
    : ['', pick(RESOURCES), namespace, `web-${random(200)}`]
  const account = pick(ACCOUNTS)
  const user = isNode
    ? { username: `system:node:${node}`, groups: ['system:nodes', 'system:authenticated'] }
    : {
        username: `system:serviceaccount:${account}`,
        uid: '5f3c1a52-7a0e-4c5b-9a55-1b1c0a7f3d11',
        groups: ['system:serviceaccounts', `system:serviceaccounts:${account.split(':')[0]}`, 'system:authenticated'],
        extra: { 'authentication.kubernetes.io/pod-name': [`web-${random(200)}`] },
      }
  const verb = isLease ? 'update' : pick(['get', 'get', 'watch', 'patch', 'list'])
  const path = `/${group === '' ? 'api' : `apis/${group}`}/v1/namespaces/${place}/${resource}/${name}`
  const time = `2026-03-01T${10 + noise(10)}:${10 + noise(50)}:${10 + noise(50)}.${100_000 + noise(900_000)}Z`
  return JSON.stringify({
    ...{ kind: 'Event', apiVersion: 'audit.k8s.io/v1', level: 'Metadata' },
    ...{ auditID: `${1e7 + noise(9e7)}-3b2e-46bd-a122-b9e0dcb288ca`, stage: 'ResponseComplete' },
    ...{ requestURI: `${path}?resourceVersion=${noise(1e8)}&timeout=10s`, verb, user },
    ...{
      sourceIPs: [`10.0.${random(4)}.${random(250)}`],
      userAgent: 'kubelet/v1.35.2 (linux/amd64) kubernetes/1a2b3c4',
    },
    objectRef: { resource, namespace: place, name, ...(group && { apiGroup: group }), apiVersion: 'v1' },
    responseStatus: { metadata: {}, code: 200 },
    ...{ requestReceivedTimestamp: time, stageTimestamp: time },
    annotations: { 'authorization.k8s.io/decision': 'allow', 'authorization.k8s.io/reason': '' },
  }).replaceAll('&', '\\u0026')
}
