/** The commands agree with each other about the files of every case, whichever command the case itself runs. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { listCasesWith, unpackInput } from '../../support/agreement/cases.ts'
import { compareHolders } from '../../support/agreement/holders.ts'
import { openFolder } from '../../support/agreement/open-folder.ts'
import { chooseQuestions } from '../../support/agreement/rbac-questions.ts'

test.each(listCasesWith(/RoleBinding|role_binding/))('permissions and explain agree in %s', async id => {
  const folder = await openFolder(unpackInput(id))
  if (folder) assert.deepEqual(compareHolders(folder, chooseQuestions(folder, 2)).violations, [])
})
