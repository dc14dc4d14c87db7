/** Formats the summary of `--requests`. */
import { withPeriod } from '../../api/answer-notes.ts'
import type { ApiRequest, Request } from '../../api/request.ts'
import { toPrintableLine } from '../../base/printable.ts'
import { formatCount, ITEMS_LIMIT, listFirstNames, listFirstTexts } from '../../base/wording.ts'
import { flowKey } from '../../request/flow/flow.ts'
import { formatRequestTitle } from '../../request/line/format-request.ts'
import { compareWithLog, ENTRY_VERDICTS, hasAccessVerdict, type JudgedEntry } from '../questions/replay.ts'
import type { LogEntry, RequestLog } from '../questions/request-log.ts'

/** Formats the counts, and for audit events and flows, those whose answers need attention. */
export function formatReplaySummary(judged: readonly JudgedEntry[], log: RequestLog): string[] {
  const verdictCounts = ENTRY_VERDICTS.flatMap(verdict => {
    const { length } = judged.filter(({ word }) => word === verdict)
    return length > 0 ? `${formatCount(length)} ${verdict.toLowerCase()}` : []
  })
  const counts = `${formatNumberOf(judged.length, 'request')}: ${verdictCounts.join(', ')}.`
  const unknownUsers = formatUnknownUsers(log.unknownUsers)
  if (log.eventCount === 0) return [counts, ...unknownUsers]
  const header = [`${formatNumberOf(log.eventCount, 'event')}, ${counts}`, ...unknownUsers]
  if (!hasAccessVerdict(judged)) return [...header, 'No RBAC or network policy in these files applies to the events.']
  const { stillDenied, uncertain, broken, ofOtherAuthorizer } = compareWithLog(judged)
  return [
    ...header,
    ...formatOtherAuthorizer(ofOtherAuthorizer),
    ...(stillDenied.length > 0 ? formatEventList('Refused in the log, and still denied', stillDenied) : []),
    ...(uncertain.length > 0 ? formatEventList('Allowed in the log, but not certain with these files', uncertain) : []),
    ...formatBrokenEvents(broken),
  ]
}

export const formatBrokenEvents = (broken: readonly JudgedEntry[]): string[] =>
  formatEventList('Allowed in the log, but denied by these files', broken)

/** Formats one line about the events that do not need the files' roles, if there are any. */
function formatOtherAuthorizer(judged: readonly JudgedEntry[]): string[] {
  if (judged.length === 0) return []
  const events = formatNumberOf(sum(judged.map(({ entry }) => entry.count)), 'event')
  return [`Allowed by another authorizer than RBAC, so these files cannot break them: ${events}.`]
}

/** Formats one line about the users that no file has, if there are any. The most active users come first. */
export function formatUnknownUsers(eventCounts: ReadonlyMap<string, number>): string[] {
  if (eventCounts.size === 0) return []
  const users = [...eventCounts].sort(([, a], [, b]) => b - a).map(([user]) => user)
  const events = formatNumberOf(sum([...eventCounts.values()]), 'event')
  return [
    toPrintableLine(`Not judged, because no file has their user: ${events} of ${listFirstTexts(users, ITEMS_LIMIT)}.`),
  ]
}

/** Formats one line about the refused audit events that `allow` leaves out, if there are any. */
export function formatRefusedPeople(entries: readonly LogEntry[]): string[] {
  if (entries.length === 0) return []
  const events = formatNumberOf(sum(entries.map(({ count }) => count)), 'refused event')
  return [`Not granted, because their user is not a service account: ${events}.`]
}

/** Formats a list with one item for each user, verb and resource, or connection. The most frequent come first. */
function formatEventList(heading: string, judged: readonly JudgedEntry[]): string[] {
  const items = Array.from(Map.groupBy(judged, ({ entry }) => entry.requests.map(itemKey).join()).values(), item => {
    const entries = item.map(({ entry }) => entry)
    return { title: formatItemTitle(entries), count: sum(entries.map(({ count }) => count)), reason: item[0]?.reason }
  })
  const lines = items
    .sort((a, b) => b.count - a.count)
    .flatMap(({ title, count, reason = '' }) => [
      `  ${toPrintableLine(title)}  (${formatNumberOf(count, 'event')})`,
      `    ${toPrintableLine(withPeriod(reason))}`,
    ])
  return [`${heading}: ${formatCount(items.length)}`, ...lines]
}

const itemKey = (request: Request): string =>
  'from' in request ? flowKey(request) : formatRequestTitle({ ...request, name: '', namespace: '' })

/** Formats the title of an item, with all its namespaces. It names the object if there is only one. */
function formatItemTitle(entries: readonly LogEntry[]): string {
  const requests = entries.flatMap(entry => entry.requests)
  const [first] = requests
  if (!first || !('verb' in first)) return first ? formatRequestTitle(first) : ''
  const hasOneName = new Set(entries.flatMap(({ names }) => [...names])).size === 1
  const namespaces = [...new Set(requests.map(request => (request as ApiRequest).namespace ?? ''))].sort()
  const namespace = namespaces.includes('') ? '' : listFirstNames(namespaces)
  return formatRequestTitle({ ...first, namespace, name: hasOneName ? first.name : '' })
}

const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0)

const formatNumberOf = (count: number, noun: string): string => `${formatCount(count)} ${noun}${count === 1 ? '' : 's'}`
