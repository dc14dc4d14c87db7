/** Tests which targets hovers and completion read. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { runSync } from '../../../../server/src/base/task.ts'
import { openTarget } from '../../../../server/src/workspace/target-selection/open-target.ts'
import { account, overlay, toSources } from '../../../support/small-projects.ts'
import { snapshotOfTexts } from '../../../support/snapshot.ts'

test('of two overlays that share a cluster, only the one with the open file is chosen', () => {
  const files = { ...overlay('app', account('shop/web')), ...overlay('ops', account('ops/agent')) }
  const { chosen, objects } = runSync(openTarget(snapshotOfTexts(toSources(files)), { openFile: 'ops/all.yaml' }))
  assert.deepEqual(
    chosen.map(({ path }) => path),
    ['ops'],
  )
  assert.equal(objects().length, 2)
})
