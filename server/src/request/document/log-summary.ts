/** Counts the requests of an audit log by what roles can distinguish. Its size does not depend on the number of events. */

import type { ApiRequest } from '../../api/request.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { userOfAccount } from '../../kubernetes/identities.ts'
import { isRequestMapping, type JsonObject, readObjectField, readTextField } from '../model/value.ts'
import { type LoggedEvent, toListedName, toLoggedEvent } from './event-key.ts'
import { readAccessReviewRequest } from './reviews.ts'
import { listLogRecords, parseJsonObject } from './split-log.ts'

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

export interface LogSummary {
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
  /** A log service says that its query has further results. */
  isPartialExport: boolean
  /** The names that a log service gives to the clusters of the events. */
  clusters: Set<string>
  /** It has entries of Cloud Logging, which lack the groups, and whose audit policy is not published. */
  isFromGke: boolean
}

export const REASON_ANNOTATION = 'authorization.k8s.io/reason'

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
  const reason = readTextField(readObjectField(json, 'annotations'), REASON_ANNOTATION)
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
  for (const [, user = ''] of text.matchAll(/"username\\?": ?\\?"([^"\\]+)\\?"/g)) summary.damagedUsers.add(user)
  // A line that is cut at its start still ends with the authorizer's reason.
  for (const [, kind, name = '', namespace = ''] of text.matchAll(
    / to (User|ServiceAccount) \\"([^"\\/]+)\/?([^"\\]*)/g,
  ))
    summary.damagedUsers.add(kind === 'User' ? name : userOfAccount(namespace, name))
}

export function mergeLogSummary(summary: LogSummary, part: LogSummary): void {
  for (const [key, count] of part.counts) addCount(summary, key, count)
  for (const user of part.damagedUsers) summary.damagedUsers.add(user)
  summary.first = Math.min(summary.first, part.first)
  summary.last = Math.max(summary.last, part.last)
  summary.unread += part.unread
  summary.isCut ||= part.isCut
  summary.isPartialExport ||= part.isPartialExport
  summary.isFromGke ||= part.isFromGke
  for (const cluster of part.clusters) summary.clusters.add(cluster)
}

/** Each item is a parsed event, or a text with whole events. */
export function summarizeEvents(items: Iterable<unknown>, names: ReadonlySet<string>): LogSummary {
  const summary = createLogSummary()
  const add = (json: unknown, text: string) => {
    if (!isRequestMapping(json) || !addParsedEvent(summary, json, names)) addUnreadRecord(summary, text)
  }
  for (const item of items) {
    if (typeof item !== 'string') add(item, '')
    else if (!addParsedEvent(summary, parseJsonObject(item) ?? {}, names))
      for (const text of listLogRecords(item).map(({ start, end }) => item.slice(start, end)))
        add(parseJsonObject(text), text)
  }
  const { first, last } = summary
  return { ...summary, spans: first <= last ? [{ first, last }] : [] }
}
