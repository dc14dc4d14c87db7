import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { describe, it } from 'vitest'
import { countEvents } from '../../../server/src/node/audit-log/count-events.ts'
import { readLogParts } from '../../../server/src/node/audit-log/log-parts.ts'
import { createPartFacts } from '../../../server/src/node/audit-log/read-part.ts'
import { summarizeLogPart } from '../../../server/src/node/audit-log/summarize-part.ts'
import { isPartialExport } from '../../../server/src/request/document/log-services.ts'
import {
  createLogSummary,
  type LogSummary,
  mergeLogSummary,
  type SummarizedEvent,
  summarizeEvents,
} from '../../../server/src/request/document/log-summary.ts'
import { normalizeRequest } from '../../../server/src/request/model/normalize.ts'
import { runsOf } from '../../support/amount.ts'
import { createSampleEvent, ENVELOPES, type SampleRequest, toRawLog } from '../../support/log-envelopes.ts'

const NAMES = new Set(['db', 'zoë'])

/** Adds up the counts of keys that mean the same, because the fast path spells them differently. */
function normalizeCounts(counts: Iterable<readonly [string, number]>): Record<string, number> {
  const sums: Record<string, number> = {}
  for (const [key, count] of counts) {
    const { request, stage, level, reason }: SummarizedEvent = JSON.parse(key)
    const normalized = JSON.stringify([stage, level, reason || '', normalizeRequest(request)])
    sums[normalized] = (sums[normalized] ?? 0) + count
  }
  return sums
}

const toResult = ({ counts, first, last, unread }: LogSummary) => ({
  counts: normalizeCounts(counts),
  first,
  last,
  unread,
})

/** Reads a log as the worker threads do, if it arrives in chunks of this size. */
async function read(log: string | Buffer, chunkSize = 100_000) {
  const bytes = Buffer.from(log)
  async function* stream() {
    for (let at = 0; at < bytes.length; at += chunkSize) yield bytes.subarray(at, at + chunkSize)
  }
  const [summary, facts, parts] = [createLogSummary(), createPartFacts(), [] as Buffer[]]
  for await (const part of readLogParts(stream())) {
    mergeLogSummary(summary, summarizeLogPart(part, NAMES, facts))
    parts.push(part)
  }
  return { summary, facts, parts }
}

const countForCoverage = (parts: readonly Buffer[]) =>
  normalizeCounts(
    parts.flatMap(part => Array.from(countEvents(part, NAMES), ([key, { events }]) => [key, events] as const)),
  )

const sampleRequest = fc.record<SampleRequest>({
  account: fc.constantFrom('web', 'worker'),
  verb: fc.constantFrom('get', 'list', 'create', 'patch', 'delete'),
  resource: fc.constantFrom('pods', 'secrets', 'deployments'),
  name: fc.constantFrom('db', 'web-0', 'zoë', '日本'),
  isRefused: fc.boolean(),
  hour: fc.nat(500),
})

const GET = { account: 'web', verb: 'get', resource: 'secrets', name: 'db', isRefused: false, hour: 0 } as const
const EVENT = createSampleEvent(GET)
const MANY = Array.from({ length: 5_000 }, (_, hour) => createSampleEvent({ ...GET, hour }, hour))

describe.each(Object.entries(ENVELOPES))('A log from %s', (_, wrap) => {
  it('gives the result of the raw log', () =>
    fc.assert(
      fc.asyncProperty(
        fc.array(sampleRequest, { minLength: 1 }),
        fc.integer({ min: 20, max: 5_000 }),
        async (requests, chunkSize) => {
          const events = requests.map(createSampleEvent)
          const [raw, wrapped] = [await read(toRawLog(events)), await read(wrap(events), chunkSize)]
          assert.deepEqual(toResult(wrapped.summary), toResult(raw.summary))
          assert.deepEqual(countForCoverage(wrapped.parts), countForCoverage(raw.parts))
          assert.deepEqual(
            toResult(summarizeEvents([Buffer.concat(wrapped.parts).toString()], NAMES)),
            toResult(raw.summary),
          )
          assert(!isPartialExport(wrapped.facts) && wrapped.facts.clusters.size <= 1)
        },
      ),
      { numRuns: runsOf(200) },
    ))

  it('is read in pieces if it is large', async () => {
    const { summary, facts, parts } = await read(wrap(MANY))
    assert.deepEqual(toResult(summary), toResult((await read(toRawLog(MANY))).summary))
    assert(parts.length > 1 && parts.every(({ length }) => length < 2_500_000))
    assert(!isPartialExport(facts))
  })
})

const toMessages = (events: readonly object[]) => events.map(event => ({ message: JSON.stringify(event) }))

it.each<[string, (messages: object[]) => string]>([
  ['a token', events => JSON.stringify({ events, NextToken: 'x' })],
  ['a token before its items', items => JSON.stringify({ nextToken: 'x', items })],
  ['more matches', results => JSON.stringify({ results, statistics: { recordsMatched: results.length + 1 } })],
  ['a running query', results => JSON.stringify({ results, statistics: { recordsMatched: 1 }, status: 'Running' })],
  ['more hits', hits => JSON.stringify({ hits: { total: { value: hits.length + 1 }, hits } })],
  ['uncounted hits', hits => JSON.stringify({ hits: { total: { value: hits.length, relation: 'gte' }, hits } })],
  ['a lost end', events => JSON.stringify({ events }, null, 2).slice(0, -5)],
])('An export with %s is partial', async (_, wrap) => {
  for (const events of [[EVENT], MANY]) {
    const log = wrap(toMessages(events))
    const { facts, summary } = await read(log)
    assert(isPartialExport(facts) && summarizeEvents([log], NAMES).isPartialExport)
    assert.deepEqual([...summary.counts.values()], [events.length])
  }
})

it('The clusters of an export are named, but not those without events', async () => {
  const batches = ['a', 'b', 'c'].map(logGroup => ({
    logGroup,
    logEvents: logGroup === 'c' ? [] : toMessages([EVENT]),
  }))
  assert.deepEqual([...(await read(batches.map(batch => JSON.stringify(batch)).join(''))).facts.clusters], ['a', 'b'])
})

it('A truncated message is damaged, and names its user', async () => {
  const message = `${JSON.stringify(EVENT).slice(0, 400)}[Truncated...]`
  const { summary } = await read(JSON.stringify({ events: [{ message }] }))
  assert.deepEqual([summary.unread, [...summary.damagedUsers]], [1, [EVENT.user.username]])
})

it('A large event stays in one piece, and is not searched', async () => {
  const { summary } = await read(JSON.stringify({ responseObject: { items: MANY }, ...EVENT }))
  assert.deepEqual([summary.unread, ...summary.counts.values()], [0, 1])
})

it('An envelope that is nested too deeply is damaged', async () => {
  const { summary } = await read(`${'{"a":'.repeat(5_000)}${JSON.stringify(EVENT)}${'}'.repeat(5_000)}\n`)
  assert.deepEqual([summary.unread, summary.counts.size], [1, 0])
})

it.each([
  ['io.k8s.core.v1.namespaces.get', 'core/v1/namespaces/shop', { resource: 'namespaces', name: '/' }],
  ['io.k8s.core.v1.namespaces.create', 'core/v1/namespaces/shop', { resource: 'namespaces', namespace: '', name: '' }],
  ['io.k8s.core.v1.pods.exec.create', 'core/v1/namespaces/shop/pods/db/exec', { subresource: 'exec', name: 'db' }],
  ['io.k8s.core.v1.nodes.watch', 'core/v1/nodes', { verb: 'watch', resource: 'nodes', apiGroup: '' }],
  [
    'io.k8s.authorization.rbac.v1.clusterroles.get',
    'rbac.authorization.k8s.io/v1/clusterroles/db',
    { apiGroup: 'rbac.authorization.k8s.io' },
  ],
  ['io.k8s.get', 'readyz', { verb: 'get', path: '/readyz' }],
])('The method %s of GKE is mapped', (methodName, resourceName, wanted) => {
  const summary = summarizeEvents([{ protoPayload: { serviceName: 'k8s.io', methodName, resourceName } }], NAMES)
  const [key = ''] = summary.counts.keys()
  assert.partialDeepStrictEqual(JSON.parse(key).request, wanted)
  assert(summary.isFromGke)
})
