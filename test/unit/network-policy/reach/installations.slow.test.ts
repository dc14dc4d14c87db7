import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { test } from 'vitest'
import { type PortRange, type Reach, type ReachVerdict, reach } from '../../../../server/src/index.ts'
import { runsOf } from '../../../support/amount.ts'
import { documents } from '../../../support/remote-manifests.ts'
import { tellingPorts } from './lookup.ts'
import { writeOverlays } from './overlays.ts'
import { policies, workloads } from './random-manifests.ts'

/** kustomize rejects two objects with one name. */
const withUniqueNames = (objects: readonly { metadata: object }[], prefix: string): object[] =>
  objects.map((object, i) => ({ ...object, metadata: { ...object.metadata, name: `${prefix}-${i}` } }))

const hasPort = (ranges: readonly PortRange[], port: number): boolean =>
  ranges.some(({ protocol, first, last }) => protocol === 'TCP' && first <= port && port <= last)

function findVerdict({ ends, matrix, verdicts }: Reach, from: string, to: string): ReachVerdict {
  const [source = -1, destination = -1] = [from, to].map(name => ends.findIndex(({ title }) => title === name))
  return verdicts[matrix[source]?.[destination] ?? -1] ?? assert.fail(`${from} -> ${to}`)
}

function assertHasDifferences(merged: Reach, shown: Reach, otherList: Reach): void {
  const titles = shown.ends.flatMap(end => (end.type === 'workload' && !end.podLabels ? end.title : []))
  for (const [from, to] of titles.flatMap(source => titles.map(destination => [source, destination] as const))) {
    // A pod always reaches itself. An entry that names a group on both sides does not leave that pair out.
    if (from === to && shown.ends.some(end => end.title === from && end.type === 'workload' && end.kind === 'Pod'))
      continue
    const [verdict, otherVerdict] = [findVerdict(shown, from, to), findVerdict(otherList, from, to)]
    if (verdict.allowed === 'depends' || otherVerdict.allowed === 'depends') continue
    const added = (merged.allowedElsewhere ?? []).filter(
      entry => entry.from.some(({ title }) => title === from) && entry.to.some(({ title }) => title === to),
    )
    const { deniedElsewhere = [] } = findVerdict(merged, from, to)
    for (const port of [...tellingPorts(shown), ...tellingPorts(otherList)]) {
      const [isAllowed, isAllowedThere] = [hasPort(verdict.ports, port), hasPort(otherVerdict.ports, port)]
      assert.deepEqual(
        [
          added.filter(({ ports }) => hasPort(ports, port)).length,
          deniedElsewhere.some(({ ports = verdict.ports }) => hasPort(ports, port)),
        ],
        [Number(isAllowedThere && !isAllowed), isAllowed && !isAllowedThere],
        `${from} -> ${to} ${port}`,
      )
    }
  }
}

test('A list adds and marks exactly the ports in which the lists of two overlays differ', () =>
  fc.assert(
    fc.property(workloads, policies, policies, (pods, devPolicies, prodPolicies) => {
      const base = withUniqueNames(pods, 'app')
      const [dev, prod] = [withUniqueNames(devPolicies, 'dev'), withUniqueNames(prodPolicies, 'prod')]
      const merged = reach(writeOverlays(base, { dev: { objects: dev }, prod: { objects: prod } }))
      const listAlone = (objects: object[]) => reach([{ uri: 'all.yaml', text: documents(...base, ...objects) }])
      const [shown, otherObjects] = merged.installation === 'prod' ? [prod, dev] : [dev, prod]
      assertHasDifferences(merged, listAlone(shown), listAlone(otherObjects))
    }),
    { numRuns: runsOf(100) },
  ))
