/**
 * Finds the audit events in a JSON value, such as the export of a log service. There is one rule for all envelopes: search
 * every member, item and JSON text, but never search inside an event.
 */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { isRequestMapping, type JsonObject, readObjectField, readTextField } from '../model/value.ts'
import { convertAksRow, isAksRow } from './aks-row.ts'
import { AUDIT_EVENT_HEADER, isAuditEvent } from './audit-event.ts'
import { DECISION_ANNOTATION, REASON_ANNOTATION } from './authorizer-reason.ts'
import { convertGkeEntry, isGkeEntry } from './gke-entry.ts'
import { addClusterName, type ExportFacts, noteMissingResults, readClusterName } from './log-services.ts'
import { mentionsAuditEvent, parseJsonObject } from './split-log.ts'

export interface EventVisitor {
  facts: ExportFacts
  visitEvent(event: JsonObject): void
  /** Gets the text of an event that cannot be read, such as one that CloudWatch has truncated. */
  visitDamaged(text: string): void
  /** The fast path for a text in braces. It returns true if it has read the text as one event. */
  readQuickly?(json: string): boolean
}

/** Visits the events of a record, which can also be an event itself. Returns false if it has none, not even a damaged one. */
export function visitAuditEvents(record: unknown, visitor: EventVisitor): boolean {
  if (isRequestMapping(record) && !isAuditEvent(record)) noteMissingResults(visitor.facts, record)
  return searchValue(record, visitor, 0)
}

/** Notes a record that is not JSON. If it is the start of an envelope with a list, results may be lost with its end. */
export function noteDamagedRecord(facts: ExportFacts, text: string): void {
  const head = /^\{[^[]{0,1000}"\s*:\s*\[/.exec(text)?.[0]
  // The AWS CLI prints its token for the next page like this with "--output text".
  facts.isPartialExport ||= (head !== undefined && !mentionsAuditEvent(head)) || text.startsWith('NEXTTOKEN')
}

/** Whether a log that starts and ends with these texts is a list that lacks its end. */
export const isUnclosedList = (start: string, end: string): boolean =>
  /^\s*\[\s*(?:[{[]|"\{)/.test(start) && !end.trimEnd().endsWith(']')

function searchValue(value: unknown, visitor: EventVisitor, depth: number): boolean {
  if (typeof value === 'string') return searchText(value, visitor, depth)
  if (typeof value !== 'object' || value === null) return false
  if (depth > INPUT_LIMITS.auditLog.envelopeDepth) return reportDamage('', visitor)
  const hasEvents = isRequestMapping(value)
    ? readEvent(value, visitor) || (isEnvelope(value) && searchAll(Object.values(value), visitor, depth))
    : searchAll(value as unknown[], visitor, depth)
  if (hasEvents) addClusterName(visitor.facts, readClusterName(value))
  return hasEvents
}

function searchAll(values: readonly unknown[], visitor: EventVisitor, depth: number): boolean {
  let hasEvents = false
  for (const value of values) if (searchValue(value, visitor, depth + 1)) hasEvents = true
  return hasEvents
}

/** A Kubernetes object, such as a review or a ConfigMap, can quote an event. So can a request to another service of Google. */
const isEnvelope = (json: JsonObject): boolean =>
  !('protoPayload' in json) && (!json.apiVersion || !json.kind || readTextField(json, 'kind').endsWith('List'))

/** A text can have a prefix, such as the time that a container runtime adds. */
function searchText(text: string, visitor: EventVisitor, depth: number): boolean {
  const start = text.indexOf('{')
  if (start < 0) return false
  const json = text.slice(start).trimEnd()
  if (json.endsWith('}') && visitor.readQuickly?.(json)) return true
  // A container runtime splits a long line, and the second part has the user.
  if (!mentionsAuditEvent(json)) return json.includes(REASON_ANNOTATION) && reportDamage(text, visitor)
  const value = parseJsonObject(json)
  return value ? searchValue(value, visitor, depth + 1) : reportDamage(text, visitor)
}

/** Returns false if the object is no event in any spelling. */
function readEvent(json: JsonObject, visitor: EventVisitor): boolean {
  const convert = CONVERSIONS.find(({ matches }) => matches(json))?.convert
  if (!convert) return false
  const event = convert(json)
  if (!event) return reportDamage(stringifyIfPossible(json), visitor)
  visitor.facts.isFromGke ||= convert === convertGkeEntry
  visitor.visitEvent(event)
  return true
}

const CONVERSIONS: readonly {
  matches(json: JsonObject): boolean
  convert(json: JsonObject): JsonObject | undefined
}[] = [
  { matches: isAuditEvent, convert: restoreAnnotations },
  {
    // A shipper can drop or replace "kind" and "apiVersion".
    matches: json => 'auditID' in json && 'verb' in json && 'user' in json,
    convert: json => (isRequestMapping(json.user) ? restoreAnnotations({ ...json, ...AUDIT_EVENT_HEADER }) : undefined),
  },
  { matches: isAksRow, convert: convertAksRow },
  { matches: isGkeEntry, convert: convertGkeEntry },
]

/** Elasticsearch's shippers replace the dots in keys. */
function restoreAnnotations(event: JsonObject): JsonObject {
  const {
    'authorization_k8s_io/decision': decision,
    'authorization_k8s_io/reason': reason,
    ...others
  } = readObjectField(event, 'annotations')
  if (decision === undefined) return event
  return { ...event, annotations: { ...others, [DECISION_ANNOTATION]: decision, [REASON_ANNOTATION]: reason } }
}

function reportDamage(text: string, visitor: EventVisitor): true {
  visitor.visitDamaged(text)
  return true
}

/** Returns "" for thousands of nested values, which overflow the stack. */
export function stringifyIfPossible(json: JsonObject): string {
  try {
    return JSON.stringify(json)
  } catch {
    return ''
  }
}
