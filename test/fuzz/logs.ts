import assert from 'node:assert/strict'
import { Readable } from 'node:stream'
import { countEvents } from '../../server/src/node/audit-log/count-events.ts'
import { cutEnvelope } from '../../server/src/node/audit-log/cut-envelope.ts'
import { readLogParts } from '../../server/src/node/audit-log/log-parts.ts'
import { createPartFacts } from '../../server/src/node/audit-log/read-part.ts'
import { summarizeLogPart } from '../../server/src/node/audit-log/summarize-part.ts'
import { summarizeEvents } from '../../server/src/request/document/log-summary.ts'
import { parseJsonObject } from '../../server/src/request/document/split-log.ts'
import { createSampleEvent, ENVELOPES } from '../support/log-envelopes.ts'
import type { Input } from './input.ts'

const NAMES = new Set<string>()

/** One small log in each envelope that is not compressed. */
export function seedLogs(): string[] {
  const events = ['get', 'create', 'list'].map((verb, hour) =>
    createSampleEvent({ account: 'web', verb, resource: 'pods', name: 'db', isRefused: hour === 1, hour }),
  )
  return Object.values(ENVELOPES)
    .map(wrap => wrap(events))
    .filter(log => typeof log === 'string')
}

const sum = (counts: Iterable<number>): number => [...counts].reduce((total, count) => total + count, 0)

/** No text crashes a reader of logs, both counters see the same records, and a cut at the cursor leaves valid JSON. */
export async function assertReadAsLog({ text, at }: Input): Promise<void> {
  summarizeEvents([text], NAMES)
  const bytes = Buffer.from(text)
  for await (const part of readLogParts(Readable.from([bytes.subarray(0, at), bytes.subarray(at)]))) {
    const { counts, unread } = summarizeLogPart(part, NAMES, createPartFacts())
    const records = sum(Array.from(countEvents(part, NAMES).values(), ({ events }) => events))
    // Only the summary reads the end of an event, so damage there can split it into further records.
    assert.ok(sum(counts.values()) + unread >= records, 'a record is lost')
  }
  const cut = parseJsonObject(text) && cutEnvelope(bytes.subarray(0, at), 0)
  if (!cut) return
  const halves = [cut.piece, Buffer.concat([cut.rest, bytes.subarray(at)])]
  assert.ok(
    halves.every(half => parseJsonObject(half.toString())),
    'a piece is not JSON',
  )
}
