/** Decides what an audit log can prove, given the audit policy that has written it. */

import { createDropFinder } from '../../analyzers/audit-policy/analysis/dropped-requests.ts'
import { compileAuditRules } from '../../analyzers/audit-policy/evaluate/evaluate.ts'
import { findPublishedPolicy } from '../../analyzers/audit-policy/model/published-policies.ts'
import type { AdmissionCheck } from '../../analyzers/rbac/permissions/usage/hidden-uses.ts'
import { readAdmissionCheck } from '../../analyzers/rbac/permissions/usage/hidden-uses.ts'
import type { LogEvidence } from '../../analyzers/rbac/permissions/usage/log-evidence.ts'
import { type CountedEvent, indexLoggedUses } from '../../analyzers/rbac/permissions/usage/logged-uses.ts'
import type { LogPeriod, Usage, UsageOptions } from '../../api/usage.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { capitalize, formatCount, formatQuantity, listAnd, NAMES_LIMIT, shortenList } from '../../base/wording.ts'
import { canDifferFromText, type KubernetesObject } from '../../objects/object.ts'
import { parseEventKey } from '../../request/document/event-key.ts'
import type { LogSpan, LogSummary, SummarizedEvent } from '../../request/document/log-summary.ts'
import { formatRequest } from '../../request/line/format-request.ts'
import { normalizeRequest } from '../../request/model/normalize.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { type AcceptedPolicy, acceptAuditPolicy } from '../query/coverage.ts'

interface WeighedLog {
  evidence: LogEvidence
  period: LogPeriod
  problem: Usage['problem']
  auditPolicies: string[]
}

const HOUR = 3_600_000

/** In hours. Nightly jobs, backups and the rotation of certificates then have had one turn. */
const MINIMUM_PERIOD = 24

/** `title` is the name of a file, or says who has published the policy. */
export function listAuditPolicies(
  snapshot: Snapshot,
  { auditPolicy }: UsageOptions,
): { object: KubernetesObject; title: string }[] {
  const published = auditPolicy === undefined ? undefined : findPublishedPolicy(auditPolicy)
  if (published) return [published]
  return snapshot
    .written()
    .policies.filter(({ analyzer }) => analyzer.id === 'audit-policy')
    .filter(({ object }) => auditPolicy === undefined || resolvePath(object.uri) === resolvePath(auditPolicy))
    .map(({ object }) => ({ object, title: snapshot.nameOf(resolvePath(object.uri)) }))
}

/** If several policies agree with the log, a request counts as dropped if any of them drops it. */
export function weighLog(summary: LogSummary, snapshot: Snapshot, options: UsageOptions): WeighedLog {
  const { first, last, unread, damagedUsers } = summary
  const counted = Array.from(summary.counts).flatMap(([key, count]): CountedEvent[] => {
    const event = parseEventKey<SummarizedEvent>(key)
    return event ? [{ event, count }] : []
  })
  const log = indexLoggedUses(counted)
  const policies = listAuditPolicies(snapshot, options).map(policy => checkPolicy(policy, counted, options))
  const valid = policies.flatMap(({ accepted, fault, ...policy }) =>
    accepted && !fault ? { ...policy, ...accepted } : [],
  )
  const dropFinders = valid.map(({ policy, object, version }) => createDropFinder(policy, object, version))
  const spans = mergeSpans(summary.spans)
  const duration = spans.reduce((sum, span) => sum + span.last - span.first, 0)
  const problem =
    findLogProblem(summary, log.events) ?? findPolicyProblem(policies) ?? findPeriodProblem(duration, options)
  const times = first <= last && {
    from: new Date(first).toISOString(),
    to: new Date(last).toISOString(),
    seconds: duration / 1_000,
  }
  return {
    evidence: {
      log,
      findDroppingRule: requests => dropFinders.map(find => find(requests)).find(Boolean),
      damagedUsers,
      spans,
      hasReads: log.uses.some(
        ({ sender, request }) => sender && request.resourceRequest && /^(?:get|list)$/.test(request.verb),
      ),
      admissionChecks: snapshot.memo(listAdmissionChecks),
      doubt: problem && DOUBTS[problem.id],
    },
    period: { events: log.events, ...times, unread },
    problem,
    auditPolicies: valid.map(({ title }) => title),
  }
}

const listAdmissionChecks = ({ files, nameOf }: Snapshot): AdmissionCheck[] =>
  [...files.values()].flatMap(file => readAdmissionCheck(nameOf(file.path), file.text()))

/** The files of several kube-apiservers cover the same time. */
function mergeSpans(spans: readonly LogSpan[]): LogSpan[] {
  const merged: LogSpan[] = []
  for (const span of spans.toSorted((a, b) => a.first - b.first)) {
    const previous = merged.at(-1)
    if (previous && span.first <= previous.last + SEAM) previous.last = Math.max(previous.last, span.last)
    else merged.push({ ...span })
  }
  return merged
}

/** The next file of a rotated log starts with the next event, and a running cluster has one every few seconds. */
const SEAM = 60_000

const DOUBTS: Partial<Record<NonNullable<Usage['problem']>['id'], string>> = {
  'no-events': 'the log was not read',
  'no-policy': 'the audit policy is missing',
  'wrong-policy': 'the audit policy of the log is not known',
  'short-log': 'the log is too short',
  'partial-log': 'the export is cut',
  'several-clusters': 'the log is from several clusters',
}

function findLogProblem({ isCut, isPartialExport, clusters, isFromGke }: LogSummary, events: number): Usage['problem'] {
  const limit = formatCount(INPUT_LIMITS.auditLog.differentRequests)
  if (events === 0) return { id: 'no-events', message: 'The log has no audit events' }
  if (isCut)
    return { id: 'no-events', message: `The log has more than ${limit} different requests, so not all were read` }
  if (isFromGke)
    return {
      id: 'wrong-policy',
      message: 'GKE does not publish its whole audit policy, so a missing event proves nothing',
    }
  if (isPartialExport) return { id: 'partial-log', message: 'The log service has further results. Export all of them' }
  const names = listAnd(shortenList([...clusters].sort(), NAMES_LIMIT))
  return clusters.size > 1
    ? { id: 'several-clusters', message: `The log is from several clusters: ${names}. Export one of them` }
    : undefined
}

function findPolicyProblem(policies: readonly { fault: string | undefined }[]): Usage['problem'] {
  if (policies.some(({ fault }) => fault === undefined)) return undefined
  const advice = 'the audit policy that wrote the log, because a missing event proves nothing without it'
  return policies[0] === undefined
    ? { id: 'no-policy', message: `These files have no audit policy. Name ${advice}` }
    : { id: 'wrong-policy', message: `${policies[0].fault}. Name ${advice}` }
}

function findPeriodProblem(duration: number, { minimumPeriod = MINIMUM_PERIOD }: UsageOptions): Usage['problem'] {
  const message = `The log spans less than ${formatQuantity(minimumPeriod, 'hour')}, so a missing event proves nothing`
  return duration < minimumPeriod * HOUR ? { id: 'short-log', message } : undefined
}

function checkPolicy(
  { object, title }: { object: KubernetesObject; title: string },
  counted: readonly CountedEvent[],
  options: UsageOptions,
) {
  const accepted = canDifferFromText(object) ? undefined : acceptAuditPolicy(object, options)
  const isPublished = findPublishedPolicy(options.auditPolicy ?? '') !== undefined
  const name = isPublished ? title : `the audit policy in ${title}`
  const unusable = `${capitalize(name)} is a template, or kube-apiserver rejects it`
  return { object, title, accepted, fault: accepted ? findContradiction(accepted, name, counted) : unusable }
}

function findContradiction({ policy, version }: AcceptedPolicy, name: string, counted: readonly CountedEvent[]) {
  const evaluate = compileAuditRules(policy, version)
  for (const { event } of counted) {
    const { level, omitStages } = evaluate(normalizeRequest(event.request))
    if (level !== 'None' && !omitStages.includes(event.stage)) continue
    const request = formatRequest({ ...event.request, name: '' })
    return `The log has an event that ${name} drops: ${request}, in stage ${event.stage}`
  }
  return undefined
}
