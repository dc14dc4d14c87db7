/**
 * Splits a log into JSON objects and other text. The objects can be indented, share a line, or be the items of an
 * array. Brackets and commas between them count as separators, so any record's end is a valid place to start.
 */

import { once } from '../../base/memoize.ts'
import { isRequestMapping, type JsonObject } from '../model/value.ts'
import { endOfMatch, endOfString, type JsonScan, scanJsonObject } from './scan-json.ts'

interface LogRecord {
  /** "text" is a line that is not JSON, or a damaged object. "string" is a JSON string that has an object. */
  type: 'object' | 'string' | 'text'
  start: number
  end: number
}

interface LogVisitor {
  visit(record: LogRecord): void
  /**
   * The fast path for a line that starts and ends with a brace. It returns true if it has read the line as one object.
   * Otherwise, the line is scanned and its records go to `visit`.
   */
  readLine?(start: number, end: number): boolean
  /** The text continues, so its last record can be incomplete. */
  hasMore?: boolean
}

/** A step of the splitter: an optional record, and where the next step starts. Undefined if it needs more text. */
type Step = { record?: LogRecord; next: number } | undefined

/** Spaces, commas, the record separator of RFC 7464, and byte order marks, which joined files have in the middle. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: These characters are separators.
const SEPARATORS = /[ \t\r\n,\x1e\ufeff]+|\xef\xbb\xbf/y

/**
 * Visits the records of a text, which can also be UTF-8 that was decoded as Latin-1. Returns the offset of the first
 * incomplete record, or the length of the text.
 */
export function splitLog(text: string, { visit, readLine, hasMore = false }: LogVisitor): number {
  const scanObject = createScanner(text)
  const reader = { hasMore, scanObject, readText: createTextReader(text, hasMore, scanObject) }
  let at = 0
  while (at < text.length) {
    const isLine = readLine && text[at] === '{' && (at === 0 || text[at - 1] === '\n')
    const lineEnd = isLine ? text.indexOf('\n', at) : -1
    const end = text[lineEnd - 1] === '\r' ? lineEnd - 1 : lineEnd
    if (isLine && text[end - 1] === '}' && readLine(at, end)) {
      at = lineEnd + 1
      continue
    }
    const step = readStep(text, at, reader)
    if (!step) break
    if (step.record) visit(step.record)
    at = step.next
  }
  return at
}

/** A line such as "[INFO] started" is not an array. */
const ARRAY_START = /\[\s*(?=[{[\]]|"\{|$)/y
const UNDECIDED_BRACKET = /[[\]][\s,]*"?$/y

interface Reader {
  hasMore: boolean
  scanObject: Scanner
  readText(start: number): Step
}

function readStep(text: string, start: number, { hasMore, scanObject, readText }: Reader): Step {
  const char = text[start]
  if (char === '{') {
    const scan = scanObject(start)
    if (scan.type === 'complete') return { record: { type: 'object', start, end: scan.end }, next: scan.end }
    return scan.type === 'incomplete' && hasMore ? undefined : readText(start)
  }
  const end = text.startsWith('"{', start) ? endOfString(text, start) : -1
  if (end === text.length && hasMore) return undefined
  if (end > 0 && text[end - 1] === '"') return { record: { type: 'string', start, end }, next: end }
  if (hasMore && endOfMatch(UNDECIDED_BRACKET, text, start) >= 0) return undefined
  if (char === ']') return { next: start + 1 }
  const next = endOfMatch(char === '[' ? ARRAY_START : SEPARATORS, text, start)
  return next < 0 ? readText(start) : { next }
}

type Scanner = (start: number) => JsonScan

/** Remembers the brackets that a failed scan left open, because scanning from each of them would take quadratic time. */
function createScanner(text: string): Scanner {
  const getUnclosed = once(() => new Uint8Array(text.length))
  return start => {
    const unclosed = getUnclosed()
    if (unclosed[start]) return { type: 'damaged', open: [] }
    const scan = scanJsonObject(text, start)
    for (const offset of 'open' in scan ? scan.open : []) unclosed[offset] = 1
    return scan
  }
}

/** Whether a text has a key of an audit event, of a row of AKSAudit or of an entry of GKE, also inside a JSON string. */
export const mentionsAuditEvent = (text: string): boolean =>
  /"(?:auditID|requestURI|AuditId|protoPayload)\\*"/.test(text)

/** Only audit events and flows are taken out of other text. Any other object belongs to its message, or is a body. */
const isLogged = (json: string): boolean =>
  /"(?:(?:auditID|AuditId|protoPayload)\\*"|EventList"|audit\.k8s\.io\/)/.test(json) ||
  (json.includes('"verdict"') && json.includes('"destination"'))

const INDENTED_START = /\{\r?\n/y

/**
 * Returns a function that reads text up to the end of its line, or a damaged, indented object up to its last line. An
 * event or flow within the text ends it.
 */
function createTextReader(text: string, hasMore: boolean, scanObject: Scanner): (start: number) => Step {
  const findLineEnd = createFinder(text, /\n/g)
  const findBlockEnd = createFinder(text, /\n[^\s"}\]]/g)
  const findObject = createFinder(text, /\{\s*(?:"|$)/g)
  return start => {
    const end = endOfMatch(INDENTED_START, text, start) < 0 ? findLineEnd(start) : findBlockEnd(start)
    for (let at = text[start] === '#' ? end : findObject(start + 1); at < end;) {
      const scan = scanObject(at)
      if (scan.type === 'incomplete' && hasMore) return undefined
      if ('end' in scan && isLogged(text.slice(at, scan.end))) return endTextAtObject(text, start, at)
      at = findObject('end' in scan ? scan.end : at + 1)
    }
    return end === text.length && hasMore ? undefined : { record: { type: 'text', start, end }, next: end }
  }
}

/** A prefix, such as a time or the file name that grep prints, is not a record. The rest of a damaged object is one. */
const endTextAtObject = (text: string, start: number, end: number): Step => ({
  ...(/["{}]/.test(text.slice(start, end)) && { record: { type: 'text', start, end } }),
  next: end,
})

/**
 * Returns a search for the next match of a global pattern, which gives the text's length if there is none. It keeps its
 * last result, so that ascending offsets take linear time in total.
 */
function createFinder(text: string, pattern: RegExp): (from: number) => number {
  let searchedFrom = 0
  let matchStart = -1
  return from => {
    if (from >= searchedFrom && from <= matchStart) return matchStart
    searchedFrom = from
    pattern.lastIndex = from
    matchStart = pattern.exec(text)?.index ?? text.length
    return matchStart
  }
}

/** Returns undefined for invalid JSON. */
export function parseJsonValue(json: string): unknown {
  try {
    return JSON.parse(json)
  } catch {
    return undefined
  }
}

/** Returns undefined for invalid JSON, and for other values than objects. */
export function parseJsonObject(json: string): JsonObject | undefined {
  const value = parseJsonValue(json)
  return isRequestMapping(value) ? value : undefined
}

/** Lists the records of a complete text. */
export function listLogRecords(text: string): LogRecord[] {
  const records: LogRecord[] = []
  splitLog(text, { visit: record => records.push(record) })
  return records
}
