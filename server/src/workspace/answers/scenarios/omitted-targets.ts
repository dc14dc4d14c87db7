/**
 * Tries the targets that a query reads, and that are in no row (rule 4 in target-selection/README.md). For example, a chart
 * has both pods, and Flux applies a default-deny policy to their namespace.
 */

import type { Task } from '../../../base/task.ts'
import { policyObjects } from '../../snapshot/cluster.ts'
import type { TargetSelection } from '../../target-selection/clusters.ts'
import { isOperatorBundle } from '../../target-selection/contents.ts'
import { listPods, selectsPodsOf } from '../../target-selection/policies.ts'
import { mayHaveParticipant } from '../../target-selection/query.ts'
import { without } from '../../targets/group.ts'
import type { Guess } from '../../targets/scenario.ts'
import { isForOtherCluster, type Target } from '../../targets/target.ts'
import { isAboutConnections, isAccessQuery, type QueryContext } from '../context.ts'
import { chooseShownRow } from '../evaluate-rows.ts'
import { isDefinite, nameTargetAmong, type Row } from '../rows.ts'
import { identifyTarget, varyRow } from './build.ts'
import { runTrials, type Trial, toTrial } from './trials.ts'

const toAddition = (target: Target): Guess => ({ type: 'add', added: identifyTarget(target) })

export function* guessOmittedTargets<T>(context: QueryContext<T>, rows: readonly Row<T>[]): Task<Trial[]> {
  const { selection, query, admittedIn } = context
  if (!isAccessQuery(query)) {
    const shown = chooseShownRow(rows, context)
    const targets = [
      ...selection.addable,
      ...(isAboutConnections(query) ? listPolicyTargetsBeside(shown, selection) : []),
    ]
    const replacements = isAboutConnections(query) ? listReplacements(shown, selection) : []
    return [
      ...targets.map(target =>
        toTrial({ type: 'omitted target', scenario: varyRow(context, shown, toAddition(target)) }),
      ),
      ...replacements.map(guesses => toTrial({ type: 'other copy', scenario: varyRow(context, shown, ...guesses) })),
    ]
  }
  if (rows.some(({ value }) => query.isFinal(value))) return []
  const isAllowed = rows.every(({ value }) => query.isAllowed(value))
  const seeksCause = query.isObserved !== undefined || query.assumesDenial
  // "Allowed by these files" has no tick, so a note is enough, unless the user is looking for the cause of a denial.
  const hasGap = rows.some(({ conditions }) => conditions.some(({ holdsIf }) => holdsIf === undefined))
  if (isAllowed ? hasGap && !seeksCause : query.isObserved || !rows.every(isDefinite)) return []

  // An answer shows the first cluster with a policy.
  const firstWithPolicy = rows.find(({ cluster }) => admittedIn(cluster).accepted.memo(policyObjects).length > 0)
  const extended = rows.filter((row, i) => i === 0 || row === firstWithPolicy)
  return selection.addable.map(target =>
    toTrial(
      ...extended.map(row => ({
        type: isAllowed ? ('omitted target' as const) : ('allowing target' as const),
        scenario: varyRow(context, row, toAddition(target)),
      })),
    ),
  )
}

/** Lists the targets of a list's other rows that a request would join to this one: they have policies for its pods, and none of these pods. */
function listPolicyTargetsBeside({ cluster }: Row<unknown>, { clusters, selected }: TargetSelection): Target[] {
  const { targets } = cluster
  const names = namePods(targets)
  const others = selected.length > 0 ? [] : without([...new Set(clusters.flatMap(row => row.targets))], targets)
  return others.filter(
    target =>
      !targets.some(member => isForOtherCluster(member, target)) &&
      names.isDisjointFrom(namePods([target])) &&
      selectsPodsOf(target, targets),
  )
}

export const namePods = (targets: readonly Target[]): Set<string> =>
  new Set(listPods(targets).map(({ namespace, name }) => `${namespace}/${name}`))

/**
 * Another row of a list, or a target in no row, can have its own copy of one end of a connection, and lack the other end. A request
 * then joins that copy to this row, so each gives a scenario with its copies.
 */
function listReplacements({ cluster: { targets } }: Row<unknown>, selection: TargetSelection): Guess[][] {
  if (selection.selected.length > 0 || targets.length < 2) return []
  const names = namePods(targets)
  const hasPodOf = (pods: ReadonlySet<string>) => (target: Target) => !pods.isDisjointFrom(namePods([target]))
  const groups = [...selection.clusters.map(row => row.targets), ...selection.addable.map(target => [target])]
  return groups.flatMap(group => {
    const copies = without(group, targets).filter(hasPodOf(names))
    if (copies.length === 0) return []
    const replaced = targets.filter(hasPodOf(namePods(copies)))
    const kept = without(targets, replaced)
    const canJoin = !copies.some(copy => kept.some(member => isForOtherCluster(member, copy)))
    if (!canJoin || namePods(kept).isSubsetOf(namePods(group))) return []
    return [[...replaced.map(({ path }): Guess => ({ type: 'omit', target: path })), ...copies.map(toAddition)]]
  })
}

/** Adds each target that got no row to the shown row. Returns the results that differ, and the targets whose effect is unknown. */
export function* tryOmittedTargets<T>(context: QueryContext<T>, rows: readonly Row<T>[], shown: Row<T>) {
  const { snapshot, selection, query } = context
  // No further object can deny what RBAC allows. A target that seems to is an alternative with its own copy of a role.
  if (!isAccessQuery(query) || query.isFinal(shown.value)) return { results: [], unread: [] }
  const omitted = without(
    selection.notIncluded,
    rows.flatMap(({ cluster }) => cluster.targets),
  )
  const trials = omitted.map(target =>
    toTrial({
      type: 'not installed',
      title: nameTargetAmong(target, shown.cluster.targets, snapshot),
      scenario: varyRow(context, shown, toAddition(target)),
    }),
  )
  const { tried, untried } = yield* runTrials(
    context,
    rows.flatMap(({ cluster, values }) => values.map(value => ({ cluster, value }))),
    trials,
  )
  const isUnread = (target: Target, i: number) =>
    i >= omitted.length - untried ||
    isOperatorBundle(target) ||
    query.participants.some(participant => mayHaveParticipant(target, participant))
  return {
    results: tried.flatMap(({ effect, title = '', value }) => (effect ? { name: title, value } : [])),
    unread: omitted.filter(isUnread),
  }
}
