/** Converts a row of the tables AKSAudit and AKSAuditAdmin of Azure Monitor to an audit event. */

import { isRequestMapping, type JsonObject } from '../model/value.ts'
import { AUDIT_EVENT_HEADER } from './audit-event.ts'
import { parseJsonObject } from './split-log.ts'

/** The columns for the fields of an event, in the order in which kube-apiserver writes these. */
const COLUMNS: readonly (readonly [field: string, column: string, type?: 'object'])[] = [
  ['level', 'Level'],
  ['auditID', 'AuditId'],
  ['stage', 'Stage'],
  ['requestURI', 'RequestUri'],
  ['verb', 'Verb'],
  ['user', 'User', 'object'],
  ['userAgent', 'UserAgent'],
  ['objectRef', 'ObjectRef', 'object'],
  ['responseStatus', 'ResponseStatus', 'object'],
  ['requestObject', 'RequestObject', 'object'],
  ['responseObject', 'ResponseObject', 'object'],
  ['requestReceivedTimestamp', 'RequestReceivedTime'],
  ['stageTimestamp', 'StageReceivedTime'],
  ['annotations', 'Annotations', 'object'],
]

export const isAksRow = (json: JsonObject): boolean => 'AuditId' in json && 'Verb' in json

/** Returns undefined if the row lacks its user or its target, for example because a query has left out columns. */
export function convertAksRow(row: JsonObject): JsonObject | undefined {
  const event: Record<string, unknown> = { ...AUDIT_EVENT_HEADER }
  for (const [field, column, type] of COLUMNS) {
    const value = type === 'object' ? readObjectColumn(row[column]) : row[column]
    if (value !== undefined) event[field] = value
  }
  // A body that Azure has dropped is as unknown as one that the policy does not log.
  if (row.RequestObject === SKIPPED_BODY) event.level = 'Metadata'
  return event.user && event.requestURI && 'ObjectRef' in row ? event : undefined
}

const SKIPPED_BODY = 'skipped-too-big-size-object'

/** The Azure CLI prints an object as JSON text, and a missing one as "None". */
function readObjectColumn(value: unknown): JsonObject | undefined {
  if (typeof value === 'string') return value.startsWith('{') ? parseJsonObject(value) : undefined
  return isRequestMapping(value) ? value : undefined
}
