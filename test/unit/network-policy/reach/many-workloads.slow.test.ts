import assert from 'node:assert/strict'
import { it } from 'vitest'
import type { Reach, ReachOptions } from '../../../../server/src/api/reach.ts'
import { DISPLAY_LIMITS } from '../../../../server/src/base/limits.ts'
import { runSync } from '../../../../server/src/base/task.ts'
import { listConnections } from '../../../../server/src/features/query/reach.ts'
import { formatReach } from '../../../../server/src/output/connections/formats.ts'
import { snapshotOfTexts } from '../../../support/snapshot.ts'

const COUNT = 400

/** Each pod has its own policy, which accepts the pod before it and lets it connect to the next two. */
const podWithPolicy = (i: number): string => `apiVersion: v1
kind: Pod
metadata: {name: p${i}, namespace: shop, labels: {app: p${i}}}
spec: {hostNetwork: ${i === 9}, containers: [{name: web, image: web}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: p${i}, namespace: shop}
spec:
  podSelector: {matchLabels: {app: p${i}}}
  ingress: [{from: [{podSelector: {matchLabels: {app: p${i - 1}}}}], ports: [{port: 80}]}]
  egress: [{to: [{podSelector: {matchExpressions: [{key: app, operator: In, values: [p${i + 1}, p${i + 2}]}]}}]}]
`

const text = Array.from({ length: COUNT }, (_, i) => podWithPolicy(i)).join('---\n')
const snapshot = snapshotOfTexts([{ uri: 'shop.yaml', text }])
const ask = (options: ReachOptions, mostConnections: number) =>
  runSync(listConnections(snapshot, { ...options, mostConnections }))
const all = ask({}, DISPLAY_LIMITS.listedConnections)

it('Denied pairs neither leave workloads out nor make the answer large', () => {
  assert.deepEqual([all.inScope, all.leftOut], [COUNT, 0])
  assert.ok(all.verdicts.length < 10 * COUNT)
  const printed = formatReach(all, 'text')
  assert.match(printed, /shop\/p6\n +✓ TCP 80 +from p5\n/)
  assert.match(printed, /Everything else is denied/)
  assert.match(printed, /Choose a workload to see which policies deny/)
})

it('One workload has the same results, with the policies that deny', () => {
  const rowIn = ({ ends, matrix, verdicts }: Reach) => {
    const row = matrix[ends.findIndex(({ title }) => title === 'shop/p5')] ?? []
    return new Map(row.slice(0, COUNT).map((verdict, i) => [ends[i]?.title, verdicts[verdict]?.allowed]))
  }
  const one = ask({ workload: 'shop/p5' }, DISPLAY_LIMITS.listedConnections)
  assert.deepEqual(rowIn(one), rowIn(all))
  assert.match(formatReach(one, 'text'), /shop\/p7 +\(denied at ingress by shop\/p7\)/)
  assert.doesNotMatch(formatReach(one, 'text'), /Choose a workload/)
})

it('Workloads are left out if there are too many connections', () => {
  const { inScope, leftOut } = ask({}, 100)
  assert.ok(inScope > 0 && inScope < 50)
  assert.equal(leftOut, COUNT - inScope)
})
