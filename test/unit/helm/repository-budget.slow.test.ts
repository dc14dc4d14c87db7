/** The limits hold for all charts of a repository together, and grow with its size. */

import assert from 'node:assert/strict'
import { test } from 'vitest'
import type { SourceText } from '../../../server/src/api/text.ts'
import { INPUT_LIMITS } from '../../../server/src/base/limits.ts'
import { openWorkspace } from '../../../server/src/index.ts'
import { chartYaml, pack } from '../../support/helm/charts.ts'

const ACCOUNT = 'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: web}\n'

const chartsWith = (count: number, path: string, content: string | Uint8Array): SourceText[] =>
  Array.from({ length: count }, (_, i) => [
    { uri: `chart${i}/Chart.yaml`, text: chartYaml(`chart${i}`) },
    { uri: `chart${i}/${path}`, ...(typeof content === 'string' ? { text: content } : { text: '', bytes: content }) },
  ]).flat()

const gapsIn = (files: SourceText[]): string[] =>
  openWorkspace(files)
    .targets()
    .flatMap(({ gaps }) => gaps)

/** It takes many steps in little time. */
const BUSY = `{{ $_ := repeat ${(INPUT_LIMITS.chart.steps * 16) / 4} "a" }}${ACCOUNT}`

test('the steps of all charts count together', () => {
  assert.deepEqual(gapsIn(chartsWith(1, 'templates/a.yaml', BUSY)), [])
  assert.match(
    gapsIn(chartsWith(8, 'templates/a.yaml', BUSY)).join(),
    /more than 10,000,000 steps, plus 100 for each byte/,
  )
})

test('larger files can take more steps', () => {
  assert.deepEqual(
    gapsIn([...chartsWith(8, 'templates/a.yaml', BUSY), { uri: 'a.yaml', text: '#'.repeat(500_000) }]),
    [],
  )
})

test('the output of all charts counts together', () => {
  const template = `${ACCOUNT}# {{ repeat ${INPUT_LIMITS.charts.output.base / 2} "," }}`
  assert.deepEqual(gapsIn(chartsWith(1, 'templates/a.yaml', template)), [])
  assert.match(gapsIn(chartsWith(3, 'templates/a.yaml', template)).join(), /more than 600,000 values/)
})

test('the archives of all charts count together', () => {
  const archive = pack({
    'db/Chart.yaml': chartYaml('db'),
    'db/zeros': new Uint8Array(INPUT_LIMITS.charts.unpackedBytes.base / 2),
  })
  assert.deepEqual(gapsIn(chartsWith(1, 'charts/db.tgz', archive)), [])
  assert.match(gapsIn(chartsWith(4, 'charts/db.tgz', archive)).join(), /unpack to more than 50,000,000 bytes/)
})

test('each question has the whole budget', () => {
  const workspace = openWorkspace(chartsWith(1, 'templates/a.yaml', BUSY))
  for (const namespace of 'abcdefgh') {
    const [answer] = workspace.explain(`list pods -n ${namespace} --as ${namespace}/web`)
    assert.match(answer?.verdict ?? '', /^Denied/)
  }
})
