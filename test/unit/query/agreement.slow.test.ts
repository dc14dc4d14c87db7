/** The commands agree with each other about the files of every case, whichever command the case itself runs. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { listCasesWith, listCasesWithChanges, unpackInput, unpackVersions } from '../../support/agreement/cases.ts'
import { listChangedVerdicts, saysNoChange } from '../../support/agreement/changes.ts'
import { compareConnections } from '../../support/agreement/connections.ts'
import { compareHolders } from '../../support/agreement/holders.ts'
import { openFolder } from '../../support/agreement/open-folder.ts'
import { comparePermissions } from '../../support/agreement/permissions.ts'
import { chooseQuestions } from '../../support/agreement/rbac-questions.ts'

test.each(listCasesWith(/RoleBinding|role_binding/))('permissions and explain agree in %s', async id => {
  const folder = await openFolder(unpackInput(id))
  if (!folder) return
  const questions = chooseQuestions(folder, 2)
  const comparisons = [compareHolders(folder, questions), comparePermissions(folder, questions)]
  assert.deepEqual(
    comparisons.flatMap(({ violations }) => violations),
    [],
  )
})

test.each(listCasesWith(/NetworkPolicy|network_policy/))('reach and explain agree in %s', async id => {
  const folder = await openFolder(unpackInput(id))
  if (folder) assert.deepEqual(compareConnections(folder).violations, [])
})

test.each(listCasesWithChanges())('diff and explain agree in %s', async id => {
  const versions = unpackVersions(id)
  if (await saysNoChange(versions)) assert.deepEqual(await listChangedVerdicts(versions), [])
})
