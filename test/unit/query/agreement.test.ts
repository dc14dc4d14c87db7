/** The commands agree with each other in generated repositories. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { test } from 'vitest'
import { compareHolders } from '../../support/agreement/holders.ts'
import { createLayoutFiles, layouts } from '../../support/agreement/layouts.ts'
import { openFolder } from '../../support/agreement/open-folder.ts'
import { chooseQuestions } from '../../support/agreement/rbac-questions.ts'
import { runsOf } from '../../support/amount.ts'
import { folderWith } from '../../support/cli/in-process.ts'

test('permissions and explain agree about who can send a request', async () => {
  const numRuns = runsOf(1000)
  let compared = 0
  const agrees = fc.asyncProperty(layouts, async apps => {
    const folder = await openFolder(folderWith(createLayoutFiles(apps)))
    fc.pre(folder !== undefined)
    const { total, violations } = compareHolders(folder, chooseQuestions(folder, apps.length))
    compared += total
    assert.deepEqual(violations, [])
  })
  await fc.assert(agrees, { numRuns })
  assert.ok(compared > 5 * numRuns, `Only ${compared} verdicts were compared.`)
})
