import type { AuditOutcome } from '../../../api/explanation.ts'
import type { ApiRequest } from '../../../api/request.ts'
import { groupBy } from '../../../base/group-by.ts'
import { resourceIn, resourcesInGroup, resourcesNamed } from '../../../kubernetes/resources.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import { type RequestAttributes, toApiRequest } from '../../../request/normalize.ts'
import { operations } from '../coverage/operations.ts'
import { LEVELS, STAGES } from '../levels.ts'
import { ruleMatches } from '../match/conditions.ts'
import { outcomeFor, ruleOutcome } from '../match/evaluate.ts'
import type { AuditPolicy } from '../model.ts'
import * as part from './boxes.ts'
import { distinctRequests } from './distinct-requests.ts'
import { sendersFor } from './senders.ts'
import { OBJECT, resourceStages, URL, urlStages } from './stages.ts'

/** A request that two policies record differently. */
export interface OutcomeChange {
  request: ApiRequest
  before: AuditOutcome
  after: AuditOutcome
}

/**
 * One example for each pair of rules that record requests differently, lost events first. [] proves that every request is recorded in the same
 * way. undefined if the policies are too different to decide.
 */
export function outcomeChanges(before: AuditPolicy, after: AuditPolicy, version: Minor): OutcomeChange[] | undefined {
  const policies = [before, after]
  const rules = policies.flatMap(policy => policy.rules)
  const senders = sendersFor(rules)
  // The operations that matter are the best examples.
  let all = operations().flatMap(({ requests }) => requests.map(({ request }) => request))
  for (const kind of ['resource', 'url'] as const) {
    const boxes = policies.map(policy => part.boxesOf(policy.rules, kind))
    const stages = senders && (kind === 'resource' ? resourceStages : urlStages)(rules, version, senders)
    const requests = stages && distinctRequests(boxes, stages, kind === 'resource' ? OBJECT : URL)
    if (!requests) return undefined
    all = all.concat(requests)
  }
  const compare = (request: RequestAttributes) => {
    const [old, now] = [recorded(before, request, version), recorded(after, request, version)]
    return {
      request,
      before: old,
      after: now,
      rules: isSameRecord(old, now) ? '' : `${old.ruleIndex} ${now.ruleIndex}`,
    }
  }
  const changes = [...groupBy(all.map(compare), ({ rules }) => rules)].flatMap(([rules, same]) => {
    const first = same.find(({ request }) => resourceIn(request.apiGroup, request.resource)) ?? same[0]
    if (rules === '' || !first) return []
    const { request, before, after } = compare(
      realRequests(first.request).find(one => compare(one).rules === rules) ?? first.request,
    )
    return [{ request: toApiRequest(request), before, after }]
  })
  return changes.sort((a, b) => lossOf(b) - lossOf(a))
}

/** Similar requests that clients send: for a resource that exists, with a namespace and a name only where it has them. */
function realRequests(request: RequestAttributes): RequestAttributes[] {
  if (!request.resourceRequest) return []
  const own = resourceIn(request.apiGroup, request.resource)
  const name = ['list', 'watch'].includes(request.verb) ? '' : request.name
  return (own ? [own] : [...resourcesNamed(request.resource), ...resourcesInGroup(request.apiGroup)]).map(
    ({ group, resource, namespaced }) => ({
      ...request,
      apiGroup: group,
      resource,
      name,
      namespace: namespaced ? request.namespace : '',
    }),
  )
}

const lossOf = ({ before, after }: OutcomeChange): number =>
  after.events?.length === 0 ? 2 : Math.sign(LEVELS.indexOf(before.level) - LEVELS.indexOf(after.level))

function recorded(policy: AuditPolicy, request: RequestAttributes, version: Minor): AuditOutcome {
  const rule = policy.rules.find(one => ruleMatches(one, request, version))
  return outcomeFor(ruleOutcome(policy, rule), request)
}

/** What the levels of a change do not show. */
export function changeDetail({ before, after }: OutcomeChange): string | undefined {
  if (after.level !== 'None' && after.events?.length === 0) return 'no event, because all stages are omitted'
  if (before.level !== after.level) return undefined
  const stages = STAGES.flatMap(stage => {
    const [had, has] = [before, after].map(({ events = [] }) => events.some(event => event.stage === stage))
    return had === has ? [] : [`${has ? 'an' : 'no'} event at ${stage}`]
  })
  return stages.join(' and ') || `${after.omitManagedFields ? 'no ' : ''}managed fields`
}

/** Without a body, there are no managed fields to omit. */
function isSameRecord(a: AuditOutcome, b: AuditOutcome): boolean {
  const [events = [], others = []] = [a.events, b.events]
  if (events.length === 0 && others.length === 0) return true
  const hasBody = events.some(event => event.requestObject || event.responseObject)
  return (
    a.level === b.level &&
    JSON.stringify(events) === JSON.stringify(others) &&
    (!hasBody || a.omitManagedFields === b.omitManagedFields)
  )
}
