/** Finds the events in a part of a log, for the counters of the worker threads. */

import { type EventVisitor, noteDamagedRecord, visitAuditEvents } from '../../request/document/envelope.ts'
import { createExportFacts, type ExportFacts, isOfLogService } from '../../request/document/log-services.ts'
import { mentionsAuditEvent, parseJsonValue, splitLog } from '../../request/document/split-log.ts'
import { isRequestMapping, type JsonObject } from '../../request/model/value.ts'
import { fromBytes, toBytes } from './quick-key.ts'

/** What a part shows about its file. */
export interface PartFacts extends ExportFacts {
  /** Also damaged ones. */
  hasEvents: boolean
  /** It has binary data or events in another format, such as CSV. */
  hasUnknownFormat: boolean
  /** It has other records that no log service explains. */
  hasOtherText: boolean
}

export const createPartFacts = (): PartFacts => ({
  ...createExportFacts(),
  hasEvents: false,
  hasUnknownFormat: false,
  hasOtherText: false,
})

/** The functions return false if they have not counted the event. */
export interface EventCounter {
  /** `json` is UTF-8 that was decoded as Latin-1. */
  addQuickly(json: string): boolean
  /** `json` is only passed for an event that is a record of its own. */
  addEvent(event: JsonObject, json: string | undefined): boolean
  addUnread(text: string): void
}

export function readLogPart(part: Uint8Array, counter: EventCounter, facts: PartFacts): void {
  const addQuickly = (json: string): boolean => {
    const isAdded = counter.addQuickly(json)
    facts.hasEvents ||= isAdded
    return isAdded
  }
  const addParsed = createParsingReader(counter, facts)
  const bytes = Buffer.from(part.buffer, part.byteOffset, part.length)
  // A piece of a large envelope is a whole part, and needs no scan for its end.
  if (/\]\}*$/.test(bytes.subarray(-ENDING).toString()) && addParsed(bytes.toString())) return
  // This is the fastest decoding.
  const text = bytes.toString('latin1')
  const addRecord = (start: number, end: number): boolean => {
    const json = text.slice(start, end)
    return addQuickly(json) || addParsed(fromBytes(json))
  }
  splitLog(text, {
    readLine: addRecord,
    visit({ type, start, end }) {
      if (type === 'text' || !addRecord(start, end)) addUnread(fromBytes(text.slice(start, end)), counter, facts)
    },
  })
}

/** The length of the closing brackets that are looked at. */
const ENDING = 20

/** Returns a function that parses a record, and counts its events. That function returns false for invalid JSON. */
function createParsingReader(counter: EventCounter, facts: PartFacts): (json: string) => boolean {
  let record: { json: string; value: unknown } | undefined
  const visitor: EventVisitor = {
    facts,
    readQuickly: json => counter.addQuickly(Buffer.byteLength(json) === json.length ? json : toBytes(json)),
    visitDamaged: text => counter.addUnread(text),
    visitEvent(event) {
      const json = event === record?.value ? record.json : undefined
      if (!counter.addEvent(event, json)) counter.addUnread(json ?? '')
    },
  }
  return json => {
    const value = parseJsonValue(json)
    if (value === undefined) return false
    record = { json, value }
    if (visitAuditEvents(value, visitor)) facts.hasEvents = true
    else if (!isRequestMapping(value) || !isOfLogService(value)) addUnread(json, counter, facts)
    return true
  }
}

function addUnread(text: string, counter: EventCounter, facts: PartFacts): void {
  counter.addUnread(text)
  noteDamagedRecord(facts, text)
  const isAboutEvent = mentionsAuditEvent(text)
  // CSV doubles the quotes.
  if (isAboutEvent && !text.includes('ID""')) facts.hasEvents = true
  else if (isAboutEvent || /[\0\ufffd]/.test(text)) facts.hasUnknownFormat = true
  else facts.hasOtherText = true
}
