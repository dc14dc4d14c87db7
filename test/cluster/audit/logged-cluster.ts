/** A cluster whose audit policy merges many test policies, each with its own users. */
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { vi } from 'vitest'
import { parse } from 'yaml'
import type { HttpRequest } from '../control-plane/api-client.ts'
import { type AuditEvent, auditFlags, readAuditEvents } from '../control-plane/audit-log.ts'
import { type Cluster, startCluster } from '../control-plane/cluster.ts'
import { formatPolicy, mergePolicies, scopeUser } from './merge-policies.ts'

export interface Sender {
  readonly name: string
  /** kube-apiserver adds system:authenticated. */
  readonly groups: readonly string[]
}

/** They can do everything. */
export const SENDERS = [
  { name: 'alice', groups: ['dev'] },
  { name: 'system:kube-proxy', groups: [] },
  { name: 'system:node:worker-1', groups: ['system:nodes'] },
  {
    name: 'system:serviceaccount:default:builder',
    groups: ['system:serviceaccounts', 'system:serviceaccounts:default'],
  },
] as const satisfies readonly Sender[]

/** It has no binding. */
export const DENIED_SENDER: Sender = { name: 'mallory', groups: [] }

/** A request without a user cannot be limited to a policy. This one decides about all of them. */
export const FAILED_LOGIN_POLICY = formatPolicy({ rules: [{ level: 'RequestResponse' }] })

export interface LoggedCluster extends Cluster {
  /** Sends a request under one of the policies. Without a sender, its token is invalid. */
  send(policy: string, sender: Sender | undefined, request: HttpRequest): Promise<LoggedRequest>
}

interface LoggedRequest {
  readonly status: number
  readonly events: readonly AuditEvent[]
}

export async function startLoggedCluster(policies: readonly string[]): Promise<LoggedCluster> {
  const scope = (senders: readonly Sender[]) =>
    policies.flatMap((_, index) => senders.map(({ name, groups }) => ({ name: scopeUser(index, name), groups })))
  const senders = [...SENDERS, DENIED_SENDER]
  const rules = [
    ...mergePolicies(
      policies.map(text => parse(text, { uniqueKeys: false })),
      senders.map(({ name }) => name),
    ),
    { level: 'None', userGroups: ['system:masters'] },
    ...parse(FAILED_LOGIN_POLICY).rules,
  ]
  const cluster = await startCluster({
    users: scope(senders),
    flags: folder => auditFlags(folder, formatPolicy({ rules })),
  })
  try {
    await grantEverything(cluster, scope(SENDERS))
  } catch (error) {
    await cluster.stop()
    throw error
  }
  return {
    ...cluster,
    async send(policy, sender, request) {
      assert(!sender || policies.includes(policy), `The cluster does not have this policy:\n${policy}`)
      const user = sender ? scopeUser(policies.indexOf(policy), sender.name) : 'unknown'
      const id = randomUUID()
      const { status } = await cluster.request({ ...request, user, headers: { ...request.headers, 'Audit-ID': id } })
      // The last event is written before the handler returns, and only then does the server end these responses.
      return { status, events: readAuditEvents(cluster.folder).filter(({ auditID }) => auditID === id) }
    },
  }
}

async function grantEverything(cluster: Cluster, users: readonly Sender[]): Promise<void> {
  const body = {
    metadata: { name: 'senders' },
    roleRef: { kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: users.map(({ name }) => ({ kind: 'User', name })),
  }
  await cluster.request({ method: 'POST', path: '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', body })
  const probe = { path: '/api/v1/nodes', user: users[0]?.name ?? '' }
  await vi.waitUntil(async () => (await cluster.request(probe)).status === 200, 60_000)
}
