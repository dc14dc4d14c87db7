/** Tells the user about disabled files, templates and rules that would change a verdict. */

import { distinctBy } from '../../../base/distinct-by.ts'
import type { Task } from '../../../base/task.ts'
import { WORKLOAD_KINDS } from '../../../cluster/pod-places.ts'
import { listPolicyKinds } from '../../target-selection/contents.ts'
import { hasParticipant, isAccountOrPods } from '../../target-selection/query.ts'
import type { Target } from '../../targets/target.ts'
import { type AccessQuery, isAccessQuery, type QueryContext } from '../context.ts'
import type { Row } from '../rows.ts'
import { varyRow } from './build.ts'
import { findDisabledParts, findDisabledRules, type Toggle } from './toggles.ts'
import { describeScenarios, type ScenarioNote } from './trials.ts'

/**
 * Returns notes such as "With networkPolicy.enabled=true: denied". A toggle enables one disabled file, chart template
 * or rule, and gets a note if that changes the verdict. If no single toggle does, all disabled files are tried at once
 * for one combined note. The search is capped, and a final "Not tried" note counts the skipped files.
 */
export function* describeToggles<T>(context: QueryContext<T>, row: Row<T>): Task<ScenarioNote[]> {
  const { snapshot, query } = context
  // Skip a query without a one-word verdict, an answer that is already conditional, and a verdict that additional
  // objects cannot change, such as "allowed" in RBAC.
  if (!isAccessQuery(query) || row.conditions.length > 0 || query.isFinal(row.value)) return []
  const hasAccountOrPod = (chart: Target) =>
    query.participants.some(participant => isAccountOrPods(participant) && hasParticipant(chart, participant))
  const disabledFiles = yield* findDisabledParts(snapshot, row.cluster, listKindsToEnable(query, row), hasAccountOrPod)
  // An additional rule can only allow more, so disabled rules only matter after a denial.
  const denyingPolicies = query.verdictWordOf(row.value) === 'denied' ? query.denyingObjects(row.value) : []
  const ruleToggles = yield* findDisabledRules(row.cluster, denyingPolicies)
  const toggles = distinctBy([...disabledFiles.toggles, ...ruleToggles], ({ title }) => title)

  const toNamed = ({ title, guess }: Toggle) => ({ title, scenario: varyRow(context, row, guess) })
  const notes = yield* describeScenarios(context, row, toggles.map(toNamed))
  if (notes.length === 0 && disabledFiles.together)
    notes.push(...(yield* describeScenarios(context, row, [toNamed(disabledFiles.together)])))
  if (disabledFiles.untried > 0)
    notes.push({ text: `Not tried: ${disabledFiles.untried} more of the files that are disabled` })
  return notes
}

/** Lists the kinds whose disabled objects can change a verdict: policies, and workloads if a named pod was not found. */
function listKindsToEnable<T>({ analyzer, participants, verdictWordOf }: AccessQuery<T>, row: Row<T>): string[] {
  const namedPods = participants.filter(({ type, name }) => type === 'pods' && name)
  const isPodMissing = namedPods.some(pod => !row.cluster.targets.some(target => hasParticipant(target, pod)))
  const needsWorkloads = isPodMissing && verdictWordOf(row.value) === 'depends'
  return [...listPolicyKinds(analyzer.id), ...(needsWorkloads ? WORKLOAD_KINDS : [])]
}
