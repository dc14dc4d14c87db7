import { REASON_ANNOTATION } from '../../request/document/authorizer-reason.ts'
import {
  addEventKey,
  addParsedEvent,
  addUnreadRecord,
  createLogSummary,
  type LogSummary,
  mergeLogSummary,
} from '../../request/document/log-summary.ts'
import { fromBytes, readKeyQuickly } from './quick-key.ts'
import { type EventCounter, type PartFacts, readLogPart } from './read-part.ts'

const TIMESTAMP = '"stageTimestamp":"'
const REASON = `"${REASON_ANNOTATION}":`
const TEXT = /"[^"\\]*(?:\\.[^"\\]*)*"/y

/** Summarizes a part of a log. `names` are the resourceNames of the roles and audit policies. */
export function summarizeLogPart(part: Uint8Array, names: ReadonlySet<string>, facts: PartFacts): LogSummary {
  const summary = createLogSummary()
  const inLatin1 = createLogSummary()
  const counter: EventCounter = {
    addQuickly: json => addQuickly(inLatin1, json, names),
    addEvent: event => addParsedEvent(summary, event, names),
    addUnread: text => addUnreadRecord(summary, text),
  }
  readLogPart(part, counter, facts)
  const counts = new Map(Array.from(inLatin1.counts, ([key, count]) => [fromBytes(key), count]))
  mergeLogSummary(summary, { ...inLatin1, counts })
  return summary
}

/** kube-apiserver writes the timestamps and the annotations last. A refusal and the body of an access review need the JSON parser. */
function addQuickly(summary: LogSummary, json: string, names: ReadonlySet<string>): boolean {
  const key = readKeyQuickly(json, names)
  if (key === undefined || (key.startsWith('{"level":"Request') && key.includes('subjectaccessreviews"'))) return false
  const timeStart = json.lastIndexOf(TIMESTAMP) + TIMESTAMP.length
  if (timeStart < TIMESTAMP.length || json.includes('"forbid"', timeStart)) return false
  const reasonStart = json.indexOf(REASON, timeStart)
  TEXT.lastIndex = reasonStart + REASON.length
  const reason = reasonStart < 0 ? undefined : TEXT.exec(json)?.[0]
  const timestamp = json.slice(timeStart, json.indexOf('"', timeStart))
  addEventKey(summary, reason ? `${key.slice(0, -1)},"reason":${reason}}` : key, timestamp)
  return true
}
