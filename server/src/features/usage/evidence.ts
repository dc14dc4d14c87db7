/** Decides what an audit log can prove, given the audit policy that has written it. */

import { createDropFinder } from '../../analyzers/audit-policy/analysis/dropped-requests.ts'
import { compileAuditRules } from '../../analyzers/audit-policy/evaluate/evaluate.ts'
import { type CountedEvent, indexLoggedUses } from '../../analyzers/rbac/permissions/usage/logged-uses.ts'
import type { LogEvidence } from '../../analyzers/rbac/permissions/usage/role-users.ts'
import type { LogPeriod, Usage, UsageOptions } from '../../api/usage.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { formatCount } from '../../base/wording.ts'
import { canDifferFromText, type KubernetesObject } from '../../objects/object.ts'
import { parseEventKey } from '../../request/document/event-key.ts'
import type { LogSummary, SummarizedEvent } from '../../request/document/log-summary.ts'
import { formatRequest } from '../../request/line/format-request.ts'
import { normalizeRequest } from '../../request/model/normalize.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { type AcceptedPolicy, acceptAuditPolicy } from '../query/coverage.ts'

interface WeighedLog {
  evidence: LogEvidence
  period: LogPeriod
  problem: Usage['problem']
}

/** kube-apiserver ends a watch after 30 to 60 minutes (--min-request-timeout). */
const LONGEST_WATCH = 3_600_000

export const listAuditPolicyObjects = (snapshot: Snapshot): KubernetesObject[] =>
  snapshot.written().policies.flatMap(({ analyzer, object }) => (analyzer.id === 'audit-policy' ? object : []))

/** If several policies agree with the log, a request counts as dropped if any of them drops it. */
export function weighLog(summary: LogSummary, snapshot: Snapshot, options: UsageOptions): WeighedLog {
  const { first, last, unread, damagedUsers } = summary
  const counted = Array.from(summary.counts).flatMap(([key, count]): CountedEvent[] => {
    const event = parseEventKey<SummarizedEvent>(key)
    return event ? [{ event, count }] : []
  })
  const log = indexLoggedUses(counted)
  const policies = listAuditPolicyObjects(snapshot).map(object => {
    const accepted = canDifferFromText(object) ? undefined : acceptAuditPolicy(object, options)
    const name = snapshot.nameOf(resolvePath(object.uri))
    const unusable = `The audit policy in ${name} is a template, or kube-apiserver rejects it`
    return { object, accepted, fault: accepted ? findContradiction(accepted, name, counted) : unusable }
  })
  const dropFinders = policies.flatMap(({ object, accepted, fault }) =>
    accepted && !fault ? createDropFinder(accepted.policy, object, accepted.version) : [],
  )
  const problem = findProblem(summary, log.events, policies)
  const times = first <= last && { from: new Date(first).toISOString(), to: new Date(last).toISOString() }
  return {
    evidence: {
      log,
      findDroppingRule: requests => dropFinders.map(find => find(requests)).find(Boolean),
      damagedUsers,
      isShorterThanWatch: last - first < LONGEST_WATCH,
      doubt: problem && DOUBTS[problem.id],
    },
    period: { events: log.events, ...times, unread },
    problem,
  }
}

const DOUBTS: Partial<Record<NonNullable<Usage['problem']>['id'], string>> = {
  'no-events': 'the log was not read',
  'no-policy': 'the audit policy is missing',
  'wrong-policy': 'the audit policy of the log is not known',
}

function findProblem(
  { isCut }: LogSummary,
  events: number,
  policies: readonly { fault: string | undefined }[],
): Usage['problem'] {
  const limit = formatCount(INPUT_LIMITS.auditLog.differentRequests)
  if (events === 0)
    return {
      id: 'no-events',
      message: 'The log has no audit events. If a log service has wrapped them, extract them first',
    }
  if (isCut)
    return { id: 'no-events', message: `The log has more than ${limit} different requests, so not all were read` }
  if (policies.some(({ fault }) => fault === undefined)) return undefined
  const advice = 'the audit policy that wrote the log, because a missing event proves nothing without it'
  return policies[0] === undefined
    ? { id: 'no-policy', message: `These files have no audit policy. Add the path of ${advice}` }
    : { id: 'wrong-policy', message: `${policies[0].fault}. Add ${advice}` }
}

function findContradiction({ policy, version }: AcceptedPolicy, name: string, counted: readonly CountedEvent[]) {
  const evaluate = compileAuditRules(policy, version)
  for (const { event } of counted) {
    const { level, omitStages } = evaluate(normalizeRequest(event.request))
    if (level !== 'None' && !omitStages.includes(event.stage)) continue
    const request = formatRequest({ ...event.request, name: '' })
    return `The log has an event that the audit policy in ${name} drops: ${request}, in stage ${event.stage}`
  }
  return undefined
}
