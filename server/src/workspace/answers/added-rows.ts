/**
 * Adds a row for each omitted target that changes the verdict of an allowed connection (rule 4 in
 * target-selection/README.md). For example, a chart has both pods, and Flux applies a default-deny policy to their
 * namespace. The answer is then a table, instead of a tick with the note "With clusters/prod too: denied".
 */

import { mapTask, type Task } from '../../base/task.ts'
import { policyObjects } from '../snapshot/cluster.ts'
import type { TargetSelection } from '../target-selection/clusters.ts'
import { addTarget, type JoinedTargets } from '../target-selection/joined-targets.ts'
import type { QueryContext } from './context.ts'
import { findGapConditions } from './gaps.ts'
import { keepRowsWithFile } from './rows.ts'

/** Returns the selection with the added rows first. It is unchanged unless all rows of the answer allow the connection. */
export function* withAddedRows<T>(context: QueryContext<T>): Task<TargetSelection> {
  const { snapshot, selection, query, ask } = context
  const { clusters, likeliest, addable } = selection
  if (addable.length === 0) return selection
  const allRows = yield* mapTask(query.isObserved ? likeliest : clusters, cluster => ask(cluster))
  const rows = keepRowsWithFile(allRows, query.askingFile)
  if (!rows.every(({ value }) => query.isAllowed?.(value))) return selection
  // "Allowed by these files" has no tick, so a note is enough, unless the user is looking for the cause of a denial.
  const hasGap = rows.some(row => findGapConditions(row, selection, query).length > 0)
  if (hasGap && !query.isObserved && !query.assumesDenial) return selection

  const allowingClusters = rows.map(({ cluster }) => cluster)
  const clustersToExtend = listClustersToExtend(allowingClusters, context)
  const changesVerdict = ({ value }: { value: T }) => !rows.some(row => query.isSame(row.value, value))
  const added: JoinedTargets[] = []
  for (const target of addable) {
    const results = yield* mapTask(clustersToExtend, cluster => ask(addTarget(snapshot, cluster, target)))
    const changed = results.find(changesVerdict)
    if (changed) added.push(changed.cluster)
  }
  return { ...selection, clusters: [...added, ...clusters], likeliest: [...added, ...likeliest] }
}

/** Lists the first cluster, and the first with a policy. An answer shows the latter, so its notes try the targets there. */
function listClustersToExtend<T>(clusters: readonly JoinedTargets[], { admittedIn }: QueryContext<T>): JoinedTargets[] {
  const firstWithPolicy = clusters.find(cluster => admittedIn(cluster).accepted.memo(policyObjects).length > 0)
  return clusters.filter((cluster, i) => i === 0 || cluster === firstWithPolicy)
}
