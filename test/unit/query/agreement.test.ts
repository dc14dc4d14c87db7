/** The commands agree with each other in generated repositories. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { test } from 'vitest'
import { listChangedVerdicts, saysNoChange } from '../../support/agreement/changes.ts'
import { compareConnections } from '../../support/agreement/connections.ts'
import { compareHolders } from '../../support/agreement/holders.ts'
import { createLayoutFiles, type InstalledApp } from '../../support/agreement/layout-files.ts'
import { layoutPairs, layouts } from '../../support/agreement/layouts.ts'
import { type OpenFolder, openFolder } from '../../support/agreement/open-folder.ts'
import { comparePermissions } from '../../support/agreement/permissions.ts'
import { chooseQuestions } from '../../support/agreement/rbac-questions.ts'
import type { Comparison } from '../../support/agreement/verdicts.ts'
import { runsOf } from '../../support/amount.ts'
import { folderWith } from '../../support/cli/in-process.ts'

const writeLayout = (apps: readonly InstalledApp[]): string => folderWith(createLayoutFiles(apps))

/** `leastPerLayout` is an average of compared verdicts. Without it, a list that doubts everything would pass. */
async function assertAgreement(leastPerLayout: number, compare: (folder: OpenFolder, appCount: number) => Comparison) {
  const numRuns = runsOf(1000)
  let compared = 0
  const agrees = fc.asyncProperty(layouts, async apps => {
    const folder = await openFolder(writeLayout(apps))
    fc.pre(folder !== undefined)
    const { total, violations } = compare(folder, apps.length)
    compared += total
    assert.deepEqual(violations, [])
  })
  await fc.assert(agrees, { numRuns })
  assert.ok(compared > leastPerLayout * numRuns, `Only ${compared} verdicts were compared.`)
}

test('permissions and explain agree about who can send a request', () =>
  assertAgreement(5, (folder, appCount) => compareHolders(folder, chooseQuestions(folder, appCount))))

test('permissions --as is never more definite than explain', () =>
  assertAgreement(1, (folder, appCount) => comparePermissions(folder, chooseQuestions(folder, appCount))))

test('reach is never more definite than explain', () => assertAgreement(1, compareConnections))

test('diff never says "No change" if a verdict of explain changes', async () => {
  const agrees = fc.asyncProperty(layoutPairs, async ({ before, after }) => {
    const versions = { before: writeLayout(before), after: writeLayout(after) }
    if (await saysNoChange(versions)) assert.deepEqual(await listChangedVerdicts(versions), [])
  })
  await fc.assert(agrees, { numRuns: runsOf(2000) })
})

test('the requests that are compared with diff notice many of the generated changes', async () => {
  const pairs = await fc.sample(layoutPairs, { numRuns: 20, seed: 1 })
  let noticed = 0
  for (const { before, after } of pairs) {
    const changed = await listChangedVerdicts({ before: writeLayout(before), after: writeLayout(after) })
    if (changed.length > 0) noticed++
  }
  assert.ok(noticed >= 4, `Only ${noticed} of ${pairs.length} changes were noticed.`)
})
