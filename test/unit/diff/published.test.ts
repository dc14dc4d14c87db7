import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { it } from 'vitest'
import type { ConnectionEnd, PortRange } from '../../../server/src/index.ts'
import { findOutsideData } from '../../support/outside-data.ts'
import { type Connection, edgesOf, hasPort, isIn, PROTOCOLS } from './meaning.ts'
import { diffAfter, withoutNoEffect } from './project.ts'

interface Pair extends Record<'id' | 'before' | 'after', string> {
  changes: (Record<'from' | 'to', string> & Record<'before' | 'after', string[]>)[]
}

const table = findOutsideData('cases/changes/diff-cases.json.gz', 'published pairs of versions')
const pairs: Pair[] = table ? JSON.parse(String(gunzipSync(readFileSync(table)))).cases : []

/** "shop/deployment/web", or a range. */
const endOf = (name: string): ConnectionEnd =>
  name.includes('/') ? { name, workloads: [name.replace(/\/.*\//, '/')] } : { name, ranges: [name] }

function rangeOf(text: string): PortRange {
  const [protocol, first, last = first] = text.split(/[ -]/)
  return { protocol, first: Number(first), last: Number(last) } as PortRange
}

it.each(pairs)('$id', ({ before, after, changes }) => {
  const { connections, notCompared, notes } = withoutNoEffect(diffAfter({ 'a.yaml': before }, { 'a.yaml': after }))
  assert.deepEqual([notCompared, notes, connections.filter(one => one.dependsOn)], [[], [], []])
  const unpaired = connections.flatMap(({ workload, from }) => (workload ? from.name : []))
  const expected: Connection[] = changes.map(one => ({
    ...{ from: endOf(one.from), to: endOf(one.to) },
    ...{ before: one.before.map(rangeOf), after: one.after.map(rangeOf) },
  }))
  const edges = edgesOf([...connections, ...expected])
  const ends = edges.ends.filter(end => !end.includes(':') && !unpaired.includes(end))
  const changesIn = (entries: readonly Connection[]) =>
    PROTOCOLS.flatMap(protocol =>
      edges.ports.flatMap(port => {
        const [was, is] = (['before', 'after'] as const).map(version =>
          entries.some(one => hasPort(one[version], protocol, port)),
        )
        return was === is ? [] : `${is ? '+' : '-'} ${protocol} ${port}`
      }),
    )
  for (const pod of ends.filter(end => end.includes('/'))) {
    for (const [own, far] of [
      ['from', 'to'],
      ['to', 'from'],
    ] as const) {
      const lists = [connections, expected].map(all => all.filter(one => isIn(one[own], pod)))
      // Some pairs have thousands of ranges.
      const others = ends.filter(
        (end, i) => end !== pod && (end.includes('/') || i % Math.ceil(ends.length / 200) === 0),
      )
      for (const other of others) {
        const [found, wanted] = lists.map(all => changesIn(all.filter(one => isIn(one[far], other))))
        assert.deepEqual(found, wanted, `${own} ${pod} ${far} ${other}`)
      }
    }
  }
})
