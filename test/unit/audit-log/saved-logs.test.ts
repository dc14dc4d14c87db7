import assert from 'node:assert/strict'
import { gzipSync } from 'node:zlib'
import * as fc from 'fast-check'
import { describe, it } from 'vitest'
import { readLogParts } from '../../../server/src/node/audit-log/log-parts.ts'
import { type EventVisitor, visitAuditEvents } from '../../../server/src/request/document/envelope.ts'
import { createExportFacts } from '../../../server/src/request/document/log-services.ts'
import { listLogRecords, parseJsonObject } from '../../../server/src/request/document/split-log.ts'
import { parseRequest } from '../../../server/src/request/parse-request.ts'
import { runsOf } from '../../support/amount.ts'

const eventOf = (auditID: string) => ({
  ...{ kind: 'Event', apiVersion: 'audit.k8s.io/v1', auditID, requestURI: `/${auditID}`, verb: 'get' },
  user: { username: 'zoë }{ "x\\', groups: ['dev'] },
  responseObject: { kind: 'PodList', items: [{ spec: {} }, { ports: [] }] },
})
const IDS = ['a', 'b', 'c']
const EVENTS = IDS.map(eventOf)
const compact = (value: unknown) => JSON.stringify(value)
const indented = (value: unknown) => JSON.stringify(value, null, 2)
const sorted = (value: object) => Object.fromEntries(Object.entries(value).sort(([a], [b]) => a.localeCompare(b)))
const LIST = {
  ...{ kind: 'EventList', apiVersion: 'audit.k8s.io/v1', metadata: {} },
  items: EVENTS.map(({ kind, apiVersion, ...item }) => item),
}

/** Returns the auditID of each event, or "?" for other text, if the log arrives in chunks of this size. */
async function readIds(log: string | Buffer, chunkSize: number): Promise<unknown[]> {
  const bytes = Buffer.from(log)
  async function* stream() {
    for (let at = 0; at < bytes.length; at += chunkSize) yield bytes.subarray(at, at + chunkSize)
  }
  const ids: unknown[] = []
  const visitor: EventVisitor = {
    facts: createExportFacts(),
    visitEvent: ({ auditID }) => ids.push(auditID),
    visitDamaged: () => ids.push('?'),
  }
  for await (const part of readLogParts(stream())) {
    for (const { start, end } of listLogRecords(part.toString('latin1')))
      if (!visitAuditEvents(parseJsonObject(part.toString('utf8', start, end)), visitor)) ids.push('?')
  }
  return ids
}

const JSON_FORMS: Record<string, string> = {
  'one event in each line': `${EVENTS.map(compact).join('\n')}\n`,
  'no separator': EVENTS.map(compact).join(''),
  indentation: EVENTS.map(indented).join('\n'),
  'line breaks without indentation': EVENTS.map(indented).join('\n').replace(/^ +/gm, ''),
  CRLF: EVENTS.map(indented).join('\n').replaceAll('\n', '\r\n'),
  'one array': compact(EVENTS),
  'an indented array': indented(EVENTS),
  'an EventList': compact(LIST),
  'an indented EventList with sorted keys': indented(sorted(LIST)),
  'an array of EventLists': compact([
    { ...LIST, items: LIST.items.slice(0, 1) },
    { ...LIST, items: LIST.items.slice(1) },
  ]),
}

const OTHER_FORMS: Record<string, string | Buffer> = {
  'byte order marks': EVENTS.map(event => `\ufeff${compact(event)}\n`).join(''),
  'UTF-16': Buffer.from(`\ufeff${indented(EVENTS)}`, 'utf16le'),
  gzip: gzipSync(indented(EVENTS)),
  'leading NUL bytes': '\0'.repeat(100) + EVENTS.map(compact).join('\n'),
  'a prefix in each line': EVENTS.map(event => `[pod/api] 12:00 ${compact(event)}`).join('\n'),
}

describe('A log is read completely, wherever its chunks end', () => {
  for (const [title, log] of Object.entries({ ...JSON_FORMS, ...OTHER_FORMS })) {
    it(`with ${title}`, async () => {
      for (const chunkSize of [1, 2, 7, 100, 10_000]) assert.deepEqual(await readIds(log, chunkSize), IDS)
    })
  }
})

it.each(Object.entries(JSON_FORMS))('A pasted log with %s gives each request', (_, log) => {
  const parsed = parseRequest(log)
  assert.deepEqual('requests' in parsed && parsed.requests.map(request => 'path' in request && request.path), [
    '/a',
    '/b',
    '/c',
  ])
})

it('An event that is cut off anywhere is reported, and the following events are read', () =>
  fc.assert(
    fc.property(
      fc.constantFrom(compact, indented),
      fc.constantFrom('', '\n', ',', ',\n', '\r\n'),
      fc.record({ length: fc.nat(), chunkSize: fc.integer({ min: 1, max: 2_000 }), isSorted: fc.boolean() }),
      async (format, separator, { length, chunkSize, isSorted }) => {
        const [a = '', b = '', c = '', d = ''] = [...EVENTS, eventOf('d')].map(one =>
          format(isSorted ? sorted(one) : one),
        )
        const ids = await readIds([a, b.slice(0, 1 + (length % (b.length - 1))), c, d].join(separator), chunkSize)
        assert.deepEqual(ids, ['a', '?', 'c', 'd'])
      },
    ),
    { numRuns: runsOf(1_000) },
  ))

it('Text stays in one piece, also with brackets and JSON in it', () => {
  const lines = ['[INFO] started', 'error: {"kind":"Status"} denied', '{verb: get}', `# ${compact(EVENTS[0])}`, 'x {']
  const text = lines.join('\n')
  assert.deepEqual(
    listLogRecords(text).map(({ start, end }) => text.slice(start, end)),
    lines,
  )
})

it.each(['{"a":', '{"', '{', '[', '{\n', '{"a":[\n', ']'])('Many times %j are split without hanging', piece => {
  assert(listLogRecords(piece.repeat(200_000)).every(({ type }) => type === 'text'))
})

it('A line above the limit ends the reading, after the events before it', async () => {
  const piece = gzipSync(Buffer.alloc(10_000_000, 'a'))
  const log = Buffer.concat([gzipSync(`${compact(EVENTS[0])}\n`), ...Array.from({ length: 100 }, () => piece)])
  await assert.rejects(readIds(log, 10_000), /a line or JSON value is larger than 64 MB/)
})
