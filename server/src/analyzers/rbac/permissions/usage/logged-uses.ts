/** Turns the summary of an audit log into the requests that the authorizer has decided. */

import type { ApiRequest } from '../../../../api/request.ts'
import { parseServiceAccountUser } from '../../../../kubernetes/identities.ts'
import { parseRbacReason } from '../../../../request/document/authorizer-reason.ts'
import type { SummarizedEvent } from '../../../../request/document/log-summary.ts'
import {
  normalizeRequest,
  type RequestAttributes,
  toAuthorizationAttributes,
} from '../../../../request/model/normalize.ts'
import type { Sender } from '../../../contract/usage.ts'
import { rbacObjectTitle } from '../../evaluate/rbac-index.ts'

/** Equal requests of one user. */
export interface LoggedUse {
  /** With the impersonated user, if there is one. */
  request: RequestAttributes
  /** The user that the audit policy has matched. undefined for a request that an access review asks about. */
  sender: Sender | undefined
  events: number
  /** The titles of the roles that the authorizer has named. */
  roles: readonly string[]
  /** The level of its events logs no bodies. */
  lacksBody: boolean
  /** The authorizer has refused each of them. */
  wasRefused?: boolean
}

export interface CountedEvent {
  event: SummarizedEvent
  count: number
}

export interface LoggedUses {
  /** The number of requests in the log. */
  events: number
  uses: readonly LoggedUse[]
  /** `holder` is "User alice" or "Group dev". The namespace "" stands for all requests. */
  ofHolder(holder: string, namespace: string): readonly LoggedUse[]
  /** The title of a Role without a namespace stands for that name in all namespaces. */
  ofRole(title: string): readonly LoggedUse[]
  /** The requests of the accounts with this name in all namespaces. */
  ofAccountName(name: string): readonly LoggedUse[]
}

export function indexLoggedUses(counted: readonly CountedEvent[]): LoggedUses {
  const requests = [...Map.groupBy(counted, ({ event }) => JSON.stringify(normalizeRequest(event.request))).values()]
  const sent = requests.flatMap(mergeStages)
  const uses = [...sent, ...counted.flatMap(readReviewedUse), ...sent.flatMap(readImpersonation)]
  const byKey = new Map<string, LoggedUse[]>()
  for (const use of uses) {
    const { user, groups, namespace } = use.request
    const holders = [`User ${user}`, ...groups.map(group => `Group ${group}`)]
    const keys = [...new Set(['', namespace])].flatMap(scope => holders.map(holder => `${scope}/${holder}`))
    const account = parseServiceAccountUser(user ?? '')
    if (account) keys.push(`account ${account.name}`)
    for (const key of [...keys, ...use.roles]) if (!byKey.get(key)?.push(use)) byKey.set(key, [use])
  }
  return {
    events: sent.reduce((sum, { events }) => sum + events, 0),
    uses,
    ofHolder: (holder, namespace) => byKey.get(`${namespace}/${holder}`) ?? [],
    ofRole: title => byKey.get(title) ?? [],
    ofAccountName: name => byKey.get(`account ${name}`) ?? [],
  }
}

const countStages = (counted: readonly CountedEvent[], ...stages: string[]): number =>
  counted.reduce((sum, { event, count }) => sum + (stages.includes(event.stage) ? count : 0), 0)

/**
 * Counts each request once without keeping the auditIDs: a request has at most one event of each stage. The stage
 * RequestReceived is written before impersonation, so it only counts for requests that have no later event.
 */
function mergeStages(counted: readonly CountedEvent[]): LoggedUse[] {
  const byActor = Map.groupBy(counted, ({ event }) => JSON.stringify(event.actingAs ?? null))
  const actors = Array.from(byActor.values(), ofActor => {
    const started = countStages(ofActor, 'ResponseStarted')
    const received = countStages(ofActor, 'RequestReceived')
    const ended = ofActor.reduce((sum, { count }) => sum + count, 0) - started - received
    return { ofActor, received, events: Math.max(started, ended) }
  })
  const answered = actors.reduce((sum, { events }) => sum + events, 0)
  return actors.flatMap(({ ofActor, received, events: ownEvents }) => {
    const events = ownEvents + Math.max(received - answered, 0)
    const { request, actingAs } = (ofActor[0] as CountedEvent).event
    const { user, groups } = normalizeRequest(request)
    const use = {
      request: toAuthorizationAttributes({ ...request, ...(actingAs && { actingAs }) }),
      sender: { user, groups },
      events,
      roles: [...new Set(ofActor.flatMap(({ event }) => listAllowingRoles(event.reason)))],
      lacksBody: !ofActor.some(({ event }) => event.review) || ofActor.some(({ event }) => event.level === 'Metadata'),
      wasRefused: wasAlwaysRefused(ofActor),
    }
    return events > 0 ? use : []
  })
}

/** The first stage has no decision yet. */
function wasAlwaysRefused(counted: readonly CountedEvent[]): boolean {
  const decided = counted.filter(({ event }) => event.stage !== 'RequestReceived')
  return decided.length > 0 && decided.every(({ event }) => event.request.wasDenied)
}

function listAllowingRoles(annotation = ''): string[] {
  const { binding, role } = parseRbacReason(annotation) ?? {}
  if (!binding || !role) return []
  return (role.kind === 'Role' ? [binding.namespace, ''] : ['']).map(scope =>
    rbacObjectTitle(role.kind, scope, role.name),
  )
}

const toImpliedUse = (request: ApiRequest, events: number, sender?: Sender): LoggedUse => ({
  request: toAuthorizationAttributes(request),
  sender,
  events,
  roles: [],
  lacksBody: false,
})

function readReviewedUse({ event: { review, request, actingAs }, count }: CountedEvent): LoggedUse[] {
  if (!review) return []
  const { user = null, groups } = toAuthorizationAttributes({ ...request, ...(actingAs && { actingAs }) })
  const isAboutSender = request.resource === 'selfsubjectaccessreviews'
  return [toImpliedUse(isAboutSender ? { ...review, user, groups: [...groups] } : review, count)]
}

function readImpersonation({ request: { user = '' }, sender, events }: LoggedUse): LoggedUse[] {
  if (sender?.user === undefined || sender.user === user) return []
  const account = parseServiceAccountUser(user)
  const target = account ? { resource: 'serviceaccounts', ...account } : { resource: 'users', name: user }
  return [
    toImpliedUse({ user: sender.user, groups: [...sender.groups], verb: 'impersonate', ...target }, events, sender),
  ]
}
