import assert from 'node:assert/strict'
import { test } from 'vitest'
import { serializeRuns } from '../../../client/src/base/serially.ts'
import { disableMarkdownLinks } from '../../../client/src/base/without-links.ts'
import { formatLanguageStatus, formatProblemCount } from '../../../client/src/status/status-text.ts'

const object = { kind: 'audit-policy', title: 'Audit policy' }

test('the status names the contents of the file and the Kubernetes version', () => {
  const kubernetesVersion = '1.36'
  assert.equal(formatLanguageStatus({ kubernetesVersion, objects: [object] }), 'Audit policy · Kubernetes 1.36')
  assert.equal(
    formatLanguageStatus({ kubernetesVersion, objects: [object, object] }),
    'Audit policy (2) · Kubernetes 1.36',
  )
})

test('problems are counted as people count', () =>
  assert.deepEqual([0, 1, 2].map(formatProblemCount), ['no problems', '1 problem', '2 problems']))

test('work that is asked for while it runs is done once more, not at the same time', async () => {
  const steps: string[] = []
  const work = serializeRuns(async () => {
    steps.push('start')
    await new Promise(resolve => setImmediate(resolve))
    steps.push('end')
  })
  await Promise.all([work(), work(), work()])
  assert.deepEqual(steps, ['start', 'end', 'start', 'end'])
})

test('work that failed can be done again', async () => {
  let runs = 0
  const work = serializeRuns(async () => {
    runs++
    if (runs === 1) throw new Error('no')
  })
  await assert.rejects(work)
  await work()
  assert.equal(runs, 2)
})

test('the error of a chart has no links in a notification', () => {
  assert.equal(disableMarkdownLinks('[Retry](command:a) [b](command:b)'), '[Retry] (command:a) [b] (command:b)')
})
