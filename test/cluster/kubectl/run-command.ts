/** Runs command lines with the real kubectl, each as a user of its own and in a namespace of its own. */
import assert from 'node:assert/strict'
import { mkdirSync, writeFileSync } from 'node:fs'
import type { Server } from 'node:https'
import { setTimeout as sleep } from 'node:timers/promises'
import { vi } from 'vitest'
import { type AuditEvent, auditFlags, readAuditEvents } from '../control-plane/audit-log.ts'
import { type Cluster, startCluster } from '../control-plane/cluster.ts'
import { writeKubeconfig } from '../control-plane/kubectl.ts'
import { type Command, findFile, NAMESPACE } from './commands.ts'
import { buildNodeStatus, startKubelet } from './kubelet.ts'
import { createObjects, findObject, METRICS_DEFINITIONS, patchObject } from './objects.ts'
import { assertPermissions, buildRoles, type Permission } from './roles.ts'

export interface Run {
  readonly command: Command
  /** Without them, the user is an administrator. */
  readonly permissions?: readonly Permission[]
}

export interface Outcome extends Run {
  /** kubectl ended with status 0 and without an error message, or printed the command's `until`. */
  readonly hasWorked: boolean
  readonly stderr: string
  /** The requests of kubectl, with the names of the tables. */
  readonly events: readonly AuditEvent[]
}

const GROUP = 'kubectl-users'

/** kube-apiserver writes RequestReceived before it answers, so the log is complete when kubectl ends. */
const POLICY = `
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [ResponseComplete]
rules:
  - {level: None, nonResourceURLs: [/api, /api/*, /apis, /apis/*, /openapi/*, /version]}
  - {level: Metadata, userGroups: [${GROUP}]}
`

/** Some commands sleep between requests. */
const CONCURRENT_RUNS = 4
const PATIENCE = { timeout: 60_000, interval: 50 }

/** Starts a cluster for these runs, and stops it after them. */
export async function runCommands(runs: readonly Run[]): Promise<Outcome[]> {
  const named = runs.map((run, index) => ({ run, name: `${NAMESPACE}${index}x` }))
  const users = named.map(({ run, name }) => ({ name, groups: run.permissions ? [GROUP] : [GROUP, 'system:masters'] }))
  const cluster = await startCluster({ users, flags: folder => auditFlags(folder, POLICY) })
  let kubelet: Server | undefined
  try {
    kubelet = await startKubelet(cluster.folder)
    const nodeStatus = buildNodeStatus(kubelet)
    await addMetricsApi(cluster)
    const outcomes: Outcome[] = []
    const queue = named.entries()
    const work = async () => {
      for (const [index, { run, name }] of queue) outcomes[index] = await runCommand(cluster, run, name, nodeStatus)
    }
    await Promise.all(Array.from({ length: CONCURRENT_RUNS }, work))
    return outcomes
  } finally {
    kubelet?.close()
    await cluster.stop()
  }
}

/** This also fills kubectl's cache of the discovery documents, which all runs share. */
async function addMetricsApi(cluster: Cluster): Promise<void> {
  await createObjects(cluster, METRICS_DEFINITIONS, '')
  const isServed = async () =>
    assert.match((await cluster.kubectl(['api-resources'])).stdout, /NodeMetrics.*PodMetrics/s)
  await vi.waitFor(isServed, PATIENCE)
}

/** A watch that is denied also has this stage. */
const isStartedWatch = ({ verb, stage }: AuditEvent): boolean => verb === 'watch' && stage === 'ResponseStarted'

const rename = <T>(value: T, from: string, to: string): T => JSON.parse(JSON.stringify(value).replaceAll(from, to))

/** `name` is the name of the user and of the namespace. */
async function runCommand(cluster: Cluster, run: Run, name: string, nodeStatus: object): Promise<Outcome> {
  const { command, permissions = [] } = rename(run, NAMESPACE, name)
  const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name } }
  const objects = rename((command.objects ?? []).map(findObject), NAMESPACE, name).map(object =>
    object.kind === 'Node' ? { ...object, status: nodeStatus } : object,
  )
  await createObjects(cluster, [namespace, ...buildRoles(permissions, name), ...objects], name)
  await vi.waitFor(() => assertPermissions(cluster, permissions, name), PATIENCE)

  const readEvents = () => readAuditEvents(cluster.folder).filter(({ user }) => user.username === name)
  let isRunning = true
  const running = runKubectl(cluster, command, name).finally(() => {
    isRunning = false
  })
  if (command.change) {
    while (isRunning && !readEvents().some(isStartedWatch)) await sleep(PATIENCE.interval)
    if (isRunning) await patchObject(cluster, command.change.path, command.change.patch)
  }
  const result = await running
  return { ...run, ...rename({ ...result, events: readEvents() }, name, NAMESPACE) }
}

/** Without "list", a command that waits never sees the object. It logs this and retries until its timeout. */
const ENDLESS_RETRY = 'failed to list .* is forbidden'

const ENVIRONMENT = {
  KUBE_EDITOR: 'sed -i.old s/blue/red/',
  // With the program "diff", kubectl diff would end with status 1 when it works.
  KUBECTL_EXTERNAL_DIFF: 'true',
  // With these, kubectl needs less CPU time to start.
  GOGC: 'off',
  GOMAXPROCS: '1',
}

async function runKubectl(cluster: Cluster, command: Command, name: string) {
  const cwd = `${cluster.folder}/${name}`
  mkdirSync(cwd)
  const file = findFile(command)
  if (file) writeFileSync(`${cwd}/${file.name}`, JSON.stringify(rename(file.object, NAMESPACE, name)))
  const env = { ...ENVIRONMENT, KUBECONFIG: `${cwd}/kubeconfig` }
  writeKubeconfig(env.KUBECONFIG, cluster.apiServer.url, `${cluster.folder}/apiserver.crt`, [name], name)
  const { line, until } = command
  const stopAt = new RegExp(until ? `${until}|${ENDLESS_RETRY}` : ENDLESS_RETRY)
  const { status, stdout, stderr } = await cluster.kubectl(line.split(' '), { user: name, cwd, env, stopAt })
  assert(status !== 'killed' || stopAt.test(stdout + stderr), `kubectl ${line} does not end: ${stderr}`)
  // cordon and others print an error and still end with status 0.
  const hasSucceeded = status === 0 && !/^error\b/m.test(stderr)
  return { hasWorked: until ? stdout.includes(until) : hasSucceeded, stderr }
}
