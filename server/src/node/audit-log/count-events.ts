import type { LogVolume } from '../../api/coverage.ts'
import type { AuditLevel, AuditStage } from '../../api/explanation.ts'
import type { ApiRequest } from '../../api/request.ts'
import { readAuditEventRequest } from '../../request/document/audit-event.ts'
import { addBodySizes, type BodySizes, emptyBodySizes } from './body-sizes.ts'

/** The parts of an audit event that an audit policy can distinguish. */
export interface LoggedEvent {
  level: AuditLevel
  stage: AuditStage
  request: ApiRequest
}

/** Counts keyed by the JSON of a `LoggedEvent`. The key "" counts lines that are not valid audit events. */
export type EventCounts = Map<string, LogVolume & { bodies?: BodySizes }>

/** The placeholder for object names that the policy does not mention. No real name contains a slash. */
const OTHER_NAME = '/'

/**
 * Counts the audit events in a chunk of complete lines, keyed by the JSON of their level, stage and request. `names`
 * are the policy's resourceNames; all other names are counted together.
 */
export function countEvents(lines: Uint8Array, names: ReadonlySet<string>): EventCounts {
  // Latin-1 is the fastest decoding. Only the few result keys are decoded as UTF-8, at the end.
  const text = Buffer.from(lines.buffer, lines.byteOffset, lines.length).toString('latin1')
  const counts: EventCounts = new Map()
  for (let start = 0, end = 0, nextEventStart = 0; start < text.length; start = end + 1) {
    end = text.indexOf('\n', start)
    if (end < 0) end = text.length
    if (nextEventStart >= 0 && nextEventStart <= start) nextEventStart = text.indexOf(BEGINNING, start + 1)
    // If another event starts within the line, the first event was truncated.
    const isCompleteEvent = (nextEventStart < 0 || nextEventStart > end) && text[end - 1] === '}'
    const eventKey = (isCompleteEvent && readQuickly(text, start, names)) || readSlowly(text.slice(start, end), names)
    if (eventKey === undefined) continue
    const count = counts.get(eventKey) ?? { events: 0, bytes: 0 }
    if (count.events++ === 0) counts.set(eventKey, count)
    count.bytes += end + 1 - start
    // Only the levels Request and RequestResponse have bodies.
    if (!eventKey.startsWith('{"level":"Request')) continue
    count.bodies ??= emptyBodySizes()
    addBodySizes(count.bodies, text.slice(start, end))
  }
  return new Map(Array.from(counts, ([eventKey, count]) => [fromBytes(eventKey), count]))
}

const fromBytes = (text: string): string => Buffer.from(text, 'latin1').toString()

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
    String.raw`(?:,?"extra":\{(?:${TEXT}|[^"}])*\})?\}`,
    String.raw`(?:,"sourceIPs":\[(?:${TEXT},?)*\])?(?:,"userAgent":${TEXT})?`,
    String.raw`(?:,"objectRef":\{"resource":${PLAIN}(?:,"namespace":${PLAIN})?(?:,"name":${ASCII})?`,
    `(?:,"uid":${TEXT})?(?:,"apiGroup":${PLAIN})?(?:,"apiVersion":${TEXT})?(?:,"resourceVersion":${TEXT})?`,
    String.raw`(?:,"subresource":${PLAIN})?\})?,"re(?:sponse|quest)`,
  ].join(''),
  'y',
)

function matchEvent(text: string, start: number): RegExpExecArray | null {
  EVENT.lastIndex = start
  try {
    return EVENT.exec(text)
  } catch {
    // Millions of repetitions overflow the stack of a regular expression.
    return null
  }
}

/**
 * The fast path: extracts an event's key with a regular expression. Returns undefined if the line needs a JSON parser.
 */
function readQuickly(text: string, start: number, names: ReadonlySet<string>): string | undefined {
  const match = matchEvent(text, start)
  if (!match) return undefined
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

/**
 * The fallback: extracts an event's key with JSON.parse. Returns "" for an invalid event, and undefined for an empty
 * line.
 */
function readSlowly(line: string, names: ReadonlySet<string>): string | undefined {
  if (line.trim() === '') return undefined
  // An exception for each line of another kind of file would be slow.
  if (!line.includes('"Event"')) return ''
  try {
    const event = JSON.parse(fromBytes(line))
    const request = readAuditEventRequest(event)
    if (event.kind !== 'Event' || !event.apiVersion.startsWith('audit.k8s.io/') || 'misread' in request) return ''
    const { labels, actingAs, path, ...rest } = request
    const requestTarget = request.resource === undefined ? { path } : { name: nameIn(names, request.name) }
    const keyFields = { level: event.level, stage: event.stage, request: { ...rest, ...requestTarget } }
    return Buffer.from(JSON.stringify(keyFields)).toString('latin1')
  } catch {
    return ''
  }
}

const nameIn = (names: ReadonlySet<string>, name = ''): string => (name === '' || names.has(name) ? name : OTHER_NAME)
