import type { LogVolume } from '../../api/coverage.ts'
import type { AuditLevel, AuditStage } from '../../api/explanation.ts'
import type { ApiRequest } from '../../api/request.ts'
import { isAuditEvent, readAuditEventRequest } from '../../request/document/audit-event.ts'
import { parseJsonObject, splitLog } from '../../request/document/split-log.ts'
import { type JsonObject, readTextField } from '../../request/model/value.ts'
import { addBodySizes, type BodySizes, emptyBodySizes } from './body-sizes.ts'

/** The parts of an audit event that an audit policy can distinguish. */
export interface LoggedEvent {
  level: AuditLevel
  stage: AuditStage
  request: ApiRequest
}

/** Counts keyed by the JSON of a `LoggedEvent`. The key "" counts the records that are not valid audit events. */
export type EventCounts = Map<string, LogVolume & { bodies?: BodySizes }>

/** The placeholder for object names that the policy does not mention. No real name contains a slash. */
const OTHER_NAME = '/'

/**
 * Counts the audit events in a part of a log, keyed by the JSON of their level, stage and request. `names` are the
 * policy's resourceNames; all other names are counted together. Sizes are those of one compact line for each event, as
 * kube-apiserver writes it.
 */
export function countEvents(part: Uint8Array, names: ReadonlySet<string>): EventCounts {
  // Latin-1 is the fastest decoding. Only the few result keys are decoded as UTF-8, at the end.
  const text = Buffer.from(part.buffer, part.byteOffset, part.length).toString('latin1')
  const counts: EventCounts = new Map()
  const addEvent = (start: number, end: number): boolean => {
    const json = text.slice(start, end)
    const eventKey = readQuickly(json, names)
    const event = eventKey === undefined ? readSlowly(json, names) : { eventKey, json }
    if (event) addToCounts(counts, event.eventKey, event.json)
    return event !== undefined
  }
  splitLog(text, {
    readLine: addEvent,
    visit({ type, start, end }) {
      if (type === 'text' || !addEvent(start, end)) addToCounts(counts, '', text.slice(start, end))
    },
  })
  return new Map(Array.from(counts, ([eventKey, count]) => [fromBytes(eventKey), count]))
}

function addToCounts(counts: EventCounts, eventKey: string, json: string): void {
  const count = counts.get(eventKey) ?? { events: 0, bytes: 0 }
  if (count.events++ === 0) counts.set(eventKey, count)
  count.bytes += json.length + 1
  // Only the levels Request and RequestResponse have bodies.
  if (!eventKey.startsWith('{"level":"Request')) return
  count.bodies ??= emptyBodySizes()
  addBodySizes(count.bodies, json)
}

const fromBytes = (text: string): string => Buffer.from(text, 'latin1').toString()
const toBytes = (text: string): string => Buffer.from(text).toString('latin1')

const BEGINNING = '{"kind":"Event","apiVersion":"audit.k8s.io/'
const TEXT = String.raw`"[^"\\]*(?:\\.[^"\\]*)*"`
/** Without escapes, so that the text is also the value. */
const PLAIN = String.raw`"([^"\\]*)"`
const ASCII = String.raw`"([ !#-[\]-~]*)"`

/** An event up to objectRef as kube-apiserver writes it: the fields are always in this order. */
const EVENT = new RegExp(
  [
    String.raw`${BEGINNING}\w+","level":${PLAIN},"auditID":${TEXT},"stage":${PLAIN}`,
    String.raw`,"requestURI":"(/[^"\\?]*)(?:\?[^"\\]*(?:\\.[^"\\]*)*)?","verb":${PLAIN}`,
    String.raw`,"user":\{(?:"username":${PLAIN})?(?:,?"uid":${TEXT})?(?:,?"groups":\[((?:"[^"\\]*",?)*)\])?`,
    String.raw`(?:,?"extra":\{(?:${TEXT}|[^"{}])*\})?\}`,
    String.raw`(?:,"sourceIPs":\[(?:${TEXT},?)*\])?(?:,"userAgent":${TEXT})?`,
    String.raw`(?:,"objectRef":\{"resource":${PLAIN}(?:,"namespace":${PLAIN})?(?:,"name":${ASCII})?`,
    `(?:,"uid":${TEXT})?(?:,"apiGroup":${PLAIN})?(?:,"apiVersion":${TEXT})?(?:,"resourceVersion":${TEXT})?`,
    String.raw`(?:,"subresource":${PLAIN})?\})?,"re(?:sponse|quest)`,
  ].join(''),
  'y',
)

function matchEvent(json: string): RegExpExecArray | null {
  EVENT.lastIndex = 0
  try {
    return EVENT.exec(json)
  } catch {
    // Millions of repetitions overflow the stack of a regular expression.
    return null
  }
}

/** Searches for the end of the key, because a rare first letter is found much faster. */
function hasAuditId(json: string, start: number): boolean {
  for (let at = json.indexOf('ID"', start); at >= 0; at = json.indexOf('ID"', at + 1))
    if (json.endsWith('"audit', at)) return true
  return false
}

/**
 * The fast path: extracts an event's key with a regular expression. Returns undefined if the line needs a JSON parser.
 */
function readQuickly(json: string, names: ReadonlySet<string>): string | undefined {
  const match = matchEvent(json)
  // Only the start is read, which does not show that another event follows in the line.
  if (!match || hasAuditId(json, EVENT.lastIndex)) return undefined
  const [, level, stage, path = '', verb, user = '', groups = '', resource, namespace, name, apiGroup, subresource] =
    match
  if (resource === undefined && path.includes('%')) return undefined
  // The namespace in objectRef can be from the body, which the policy did not see.
  if (namespace && !path.includes('/namespaces/')) return undefined
  const userJson = user === '' && groups === '' ? 'null' : `"${user}","groups":[${groups}]`
  const resourceOrPathJson =
    resource === undefined
      ? `"path":"${path}"`
      : `"resource":"${resource}","subresource":"${subresource ?? ''}","apiGroup":"${apiGroup ?? ''}","namespace":"${namespace ?? ''}","name":"${nameIn(names, name)}"`
  return `{"level":"${level}","stage":"${stage}","request":{"user":${userJson},"verb":"${verb}",${resourceOrPathJson}}}`
}

/** Extracts an event's key with JSON.parse, and removes its indentation. Returns undefined for other JSON. */
function readSlowly(json: string, names: ReadonlySet<string>): { eventKey: string; json: string } | undefined {
  // An exception for each line of another kind of file would be slow.
  const event = /"(?:Event|requestURI)"/.test(json) ? parseJsonObject(fromBytes(json)) : undefined
  const request = event && isAuditEvent(event) ? readAuditEventRequest(event) : undefined
  if (!event || !request || 'misread' in request) return undefined
  const { labels, actingAs, path, ...rest } = request
  const requestTarget = request.resource === undefined ? { path } : { name: nameIn(names, request.name) }
  const [level, stage] = [readTextField(event, 'level'), readTextField(event, 'stage')]
  const eventKey = toBytes(JSON.stringify({ level, stage, request: { ...rest, ...requestTarget } }))
  return { eventKey, json: /^\{(?:"\w+":)?\s/.test(json) ? compact(event, json) : json }
}

function compact(event: JsonObject, json: string): string {
  try {
    return toBytes(JSON.stringify(event))
  } catch {
    // Thousands of nested values overflow the stack.
    return json
  }
}

const nameIn = (names: ReadonlySet<string>, name = ''): string => (name === '' || names.has(name) ? name : OTHER_NAME)
