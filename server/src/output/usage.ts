/** Words the comparison of roles with an audit log, for the terminal and the editor. */

import { formatGrantedVerbs, formatPermissionTarget, WITHOUT_CORE_GROUP } from '../analyzers/shared/permission-words.ts'
import type { LogPeriod, PermissionUsage, Usage } from '../api/usage.ts'
import { formatCount, formatQuantity, listFirstNames } from '../base/wording.ts'

export const USAGE_SIGNS: Readonly<Record<PermissionUsage['status'], string>> = {
  used: '✓',
  unused: '-',
  'not known': '?',
}

const countOf = (count: number, noun: string): string => formatQuantity(count, noun).replace(/^\d+/, formatCount(count))

const UNITS = [
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
] as const

/** "38 events from 2026-03-02 to 2026-03-16 (14 days)" */
function formatLogPeriod({ events, from, to, seconds }: LogPeriod): string {
  if (from === undefined || to === undefined) return countOf(events, 'event')
  const duration = seconds === undefined ? Date.parse(to) - Date.parse(from) : seconds * 1_000
  const [unit, length] = UNITS.find(([, milliseconds]) => duration >= milliseconds) ?? ['second', 1_000]
  const hasGaps = Date.parse(to) - Date.parse(from) - duration >= length
  const [firstDay, lastDay] = [from, to].map(time => time.slice(0, 10))
  const days = firstDay === lastDay ? `on ${firstDay}` : `from ${firstDay} to ${lastDay}`
  return `${countOf(events, 'event')} ${days} (${formatQuantity(Math.floor(duration / length), unit)}${hasGaps ? ' without the gaps' : ''})`
}

/** "38 events from 2026-03-02 to 2026-03-16 (14 days), with the audit policy in audit-policy.yaml" */
export function formatUsageHeading({ log, auditPolicies = [], isPolicyPublished }: Usage): string {
  if (auditPolicies.length === 0) return formatLogPeriod(log)
  const names = listFirstNames(auditPolicies)
  // The title of a published policy is a phrase, and that of any other is the name of its file.
  const prefix = isPolicyPublished ? '' : `the audit ${auditPolicies.length > 1 ? 'policies' : 'policy'} in `
  return `${formatLogPeriod(log)}, with ${prefix}${names}`
}

/** "get on configmaps named prices" */
export function formatUsedPermission({ verb, apiGroups, resource, resourceNames }: PermissionUsage): string {
  const lists =
    apiGroups.length > 0
      ? { resources: [resource], nonResourceURLs: [] }
      : { resources: [], nonResourceURLs: [resource] }
  return `${formatGrantedVerbs([verb])} on ${formatPermissionTarget({ ...lists, apiGroups, resourceNames }, WITHOUT_CORE_GROUP)}`
}

/** Whether it would help to name the audit policy. That of GKE is not published. */
export const needsAuditPolicy = ({ problem }: Usage, { isFromGke }: { isFromGke: boolean }): boolean =>
  (problem?.id === 'no-policy' || problem?.id === 'wrong-policy') && !isFromGke

/** "37 events", "unused", "not known: a client lists before it watches" */
export function formatUsageStatus({ status, events, reason }: PermissionUsage): string {
  if (status === 'used') return countOf(events, 'event')
  return reason === undefined ? status : `${status}: ${reason}`
}

/** The sentences below the list, without periods. */
export function summarizeUsage({ log, permissions, problem }: Usage): string[] {
  const unread =
    log.unread > 0
      ? [`${countOf(log.unread, 'line')} of the log ${log.unread === 1 ? 'is' : 'are'} damaged or not an audit event`]
      : []
  if (problem) return [...unread, problem.message]
  const unused = permissions.filter(({ status }) => status === 'unused').length
  const total = countOf(permissions.length, 'permission')
  if (unused === 0)
    return [
      ...unread,
      permissions.length > 0 ? `None of ${total} is known to be unused` : 'These files have no such role',
    ]
  return [
    ...unread,
    `${formatCount(unused)} of ${total} ${unused === 1 ? 'was' : 'were'} unused in this period. A task that runs less often may need ${unused === 1 ? 'it' : 'them'}`,
    'This assumes that the log has the events of every kube-apiserver of the cluster',
  ]
}

export const formatPruneTitle = (removed: number): string => `Remove ${countOf(removed, 'unused permission')}`
