/** Decides whether a query needs the manifests in folders such as testdata/, which answers normally leave out. */

import { isNamedParticipant, type Participant } from '../../analyzers/contract/reads.ts'
import { without } from '../targets/group.ts'
import { isEnabled, isTestData, type Target } from '../targets/target.ts'
import { chooseTargets } from './choose.ts'
import type { ListedTargets } from './list.ts'
import { definesParticipant, hasParticipant, isAccountOrPods, type Query } from './query.ts'
import { createReadTest, createRelevanceTest } from './relevance.ts'

/**
 * Returns the test data, unless some of it is selected or open, has a named account or pod that no other target has, or
 * nothing else gives a row.
 */
export function findNeedlessTestData(listed: ListedTargets, query: Query): Target[] {
  const testData = listed.targets.filter(isTestData)
  if (testData.length === 0) return []
  const others = without(listed.targets, testData)
  const isIn = (targets: readonly Target[], participant: Participant) =>
    targets.some(target => isEnabled(target) && hasParticipant(target, participant))
  const namedParticipants = query.participants.filter(isAccountOrPods).filter(isNamedParticipant)
  const isNeeded =
    testData.some(target => listed.selected.includes(target) || target.files.has(listed.openFile ?? '')) ||
    namedParticipants.some(participant => isIn(testData, participant) && !isIn(others, participant)) ||
    chooseTargets({ ...listed, targets: others }, query).length === 0
  return isNeeded ? [] : testData
}

/** Finds the test data that could change the verdict. If it defines the account or pods, it is another installation. */
export function findApplicableTestData(testData: readonly Target[], chosen: readonly Target[], query: Query): Target[] {
  const accountsAndPods = query.participants.filter(isAccountOrPods)
  const additions = testData.filter(target => !accountsAndPods.some(each => definesParticipant(target, each)))
  if (!query.request || additions.length === 0) return []
  return additions.filter(createRelevanceTest(query, createReadTest([...chosen, ...additions], query)))
}
