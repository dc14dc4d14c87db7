/** Counts the requests of an audit log by what roles can distinguish. Its size does not depend on the number of events. */

import type { ApiRequest } from '../../api/request.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { userOfAccount } from '../../kubernetes/identities.ts'
import { isRequestMapping, type JsonObject, readTextField } from '../model/value.ts'
import { readAuthorizerReason } from './authorizer-reason.ts'
import {
  type EventVisitor,
  isUnclosedList,
  noteDamagedRecord,
  stringifyIfPossible,
  visitAuditEvents,
} from './envelope.ts'
import { type LoggedEvent, toListedName, toLoggedEvent } from './event-key.ts'
import { createExportFacts, type ExportFacts, isOfLogService, isPartialExport } from './log-services.ts'
import { readAccessReviewRequest } from './reviews.ts'
import { listLogRecords, parseJsonValue } from './split-log.ts'

/** Its JSON is a key of `LogSummary.counts`. */
export interface SummarizedEvent extends LoggedEvent, Pick<ApiRequest, 'actingAs'> {
  /** The authorizer's reason, which names the role. */
  reason?: string
  /** The request that the body of an access review asks about. */
  review?: ApiRequest
}

/** In milliseconds since 1970. */
export interface LogSpan {
  first: number
  last: number
}

export interface LogSummary extends Omit<ExportFacts, 'missingResults'> {
  counts: Map<string, number>
  /** In milliseconds since 1970. Without an event that has a time, `first` is greater than `last`. */
  first: number
  last: number
  /** The records that are not audit events, and the users that they name. */
  unread: number
  damagedUsers: Set<string>
  /** The log has more different requests than the limit, so `counts` lacks some. */
  isCut: boolean
  /** The period of each file that has events with a time. */
  spans: LogSpan[]
}

export const createLogSummary = (): LogSummary => ({
  counts: new Map(),
  first: Infinity,
  last: -Infinity,
  unread: 0,
  damagedUsers: new Set(),
  isCut: false,
  spans: [],
  isPartialExport: false,
  clusters: new Set(),
  isFromGke: false,
})

function addCount(summary: LogSummary, key: string, count: number): void {
  const known = summary.counts.get(key)
  if (known === undefined && summary.counts.size >= INPUT_LIMITS.auditLog.differentRequests) summary.isCut = true
  else summary.counts.set(key, (known ?? 0) + count)
}

/** `timestamp` should be that of the stage, because a watch can have been received long before the log starts. */
export function addEventKey(summary: LogSummary, key: string, timestamp: string): void {
  addCount(summary, key, 1)
  const time = Date.parse(timestamp)
  if (time < summary.first) summary.first = time
  if (time > summary.last) summary.last = time
}

/** Returns false for JSON that is not an audit event. */
export function addParsedEvent(summary: LogSummary, json: JsonObject, names: ReadonlySet<string>): boolean {
  const event = toLoggedEvent(json, names)
  if (!event) return false
  const reason = readAuthorizerReason(json)
  const body = event.request.resource?.endsWith('subjectaccessreviews') ? json.requestObject : undefined
  const review = isRequestMapping(body) ? readAccessReviewRequest(body) : undefined
  const summarized: SummarizedEvent = {
    ...event,
    ...(reason !== '' && { reason }),
    ...(review && !('misread' in review) && { review: { ...review, name: toListedName(names, review.name) } }),
  }
  const timestamp = readTextField(json, 'stageTimestamp') || readTextField(json, 'requestReceivedTimestamp')
  addEventKey(summary, JSON.stringify(summarized), timestamp)
  return true
}

export function addUnreadRecord(summary: LogSummary, text: string): void {
  summary.unread++
  for (const [, user = ''] of text.matchAll(/"(?:username|principalEmail)\\*": ?\\*"([^"\\]+)\\*"/g))
    summary.damagedUsers.add(user)
  // A line that is cut at its start still ends with the authorizer's reason.
  for (const [, kind, name = '', namespace = ''] of text.matchAll(
    / to (User|ServiceAccount) \\+"([^"\\/]+)\/?([^"\\]*)/g,
  ))
    summary.damagedUsers.add(kind === 'User' ? name : userOfAccount(namespace, name))
}

/** Adds the events and the unread records of a part. `addLogFile` adds what is only known of a whole file. */
export function mergeLogSummary(summary: LogSummary, part: LogSummary): void {
  for (const [key, count] of part.counts) addCount(summary, key, count)
  for (const user of part.damagedUsers) summary.damagedUsers.add(user)
  summary.first = Math.min(summary.first, part.first)
  summary.last = Math.max(summary.last, part.last)
  summary.unread += part.unread
  summary.isCut ||= part.isCut
}

export function addLogFile(summary: LogSummary, { first, last }: LogSpan, facts: ExportFacts): void {
  if (first <= last) summary.spans.push({ first, last })
  summary.isPartialExport ||= isPartialExport(facts)
  summary.isFromGke ||= facts.isFromGke
  for (const cluster of facts.clusters) summary.clusters.add(cluster)
}

/** Each item is a parsed event or envelope, or a text with whole ones. All items together count as one file. */
export function summarizeEvents(items: Iterable<unknown>, names: ReadonlySet<string>): LogSummary {
  const summary = createLogSummary()
  const visitor: EventVisitor = {
    facts: createExportFacts(),
    visitEvent: event => addParsedEvent(summary, event, names) || addUnreadRecord(summary, stringifyIfPossible(event)),
    visitDamaged: text => addUnreadRecord(summary, text),
  }
  const add = (value: unknown, text: string) => {
    if (visitAuditEvents(value, visitor) || (isRequestMapping(value) && isOfLogService(value))) return
    addUnreadRecord(summary, text)
    noteDamagedRecord(visitor.facts, text)
  }
  for (const item of items) {
    const value = typeof item === 'string' ? parseJsonValue(item) : item
    if (typeof item === 'string' && isUnclosedList(item, item)) visitor.facts.isPartialExport = true
    if (typeof item !== 'string') add(item, '')
    else if (isRequestMapping(value)) add(value, item)
    else
      for (const text of listLogRecords(item).map(({ start, end }) => item.slice(start, end)))
        add(parseJsonValue(text), text)
  }
  addLogFile(summary, summary, visitor.facts)
  return summary
}
