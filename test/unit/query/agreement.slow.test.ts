/** The commands agree with each other about the files of every case, whichever command the case itself runs. */
import { test } from 'vitest'
import { listCasesWith, listCasesWithChanges, unpackInput, unpackVersions } from '../../support/agreement/cases.ts'
import { listChangedVerdicts, saysNoChange } from '../../support/agreement/changes.ts'
import { compareConnections } from '../../support/agreement/connections.ts'
import { compareHolders } from '../../support/agreement/holders.ts'
import { assertAgreement } from '../../support/agreement/known-differences.ts'
import { openFolder } from '../../support/agreement/open-folder.ts'
import { comparePermissions } from '../../support/agreement/permissions.ts'
import { chooseQuestions } from '../../support/agreement/rbac-questions.ts'

test.each(listCasesWith(/RoleBinding|role_binding/))('permissions and explain agree in %s', async id => {
  const folder = await openFolder(unpackInput(id))
  if (!folder) return
  const questions = chooseQuestions(folder, 2)
  const comparisons = [compareHolders(folder, questions), comparePermissions(folder, questions)]
  assertAgreement(
    'permissions',
    id,
    comparisons.flatMap(({ violations }) => violations),
  )
})

test.each(listCasesWith(/NetworkPolicy|network_policy/))('reach and explain agree in %s', async id => {
  const folder = await openFolder(unpackInput(id))
  if (folder) assertAgreement('reach', id, compareConnections(folder).violations)
})

test.each(listCasesWithChanges())('diff and explain agree in %s', async id => {
  const versions = unpackVersions(id)
  assertAgreement('diff', id, (await saysNoChange(versions)) ? await listChangedVerdicts(versions) : [])
})
