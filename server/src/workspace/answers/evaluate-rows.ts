/** Evaluates a query in the clusters that were selected for it. */

import { mapTask, type Task } from '../../base/task.ts'
import type { JoinedTargets } from '../target-selection/joined-targets.ts'
import type { QueryContext } from './context.ts'
import { findGapConditions } from './gaps.ts'
import { withoutChartMessage } from './required-values.ts'
import { type Condition, isSameResult, nameClusters, type Row } from './rows.ts'
import { WITH_CONDITIONS, withoutConditions } from './template-conditions.ts'

/** Names each cluster of the selection. */
export function nameRows<T>({ snapshot, selection, scenarios }: QueryContext<T>): string[] {
  const clusters = selection.clusters.filter(cluster => scenarios.get(cluster)?.name === undefined)
  const names = nameClusters({ ...selection, clusters }, snapshot)
  return selection.clusters.map(cluster => scenarios.get(cluster)?.name ?? names[clusters.indexOf(cluster)] ?? '')
}

/** Evaluates each cluster, and adds the conditions for its unrendered templates and its gaps. */
export function evaluateRows<T>(context: QueryContext<T>, clusters: readonly JoinedTargets[]): Task<Row<T>[]> {
  const { selection, query, options } = context
  const names = nameRows(context)
  return mapTask(clusters, function* (cluster) {
    const row = { name: names[selection.clusters.indexOf(cluster)] ?? '', ...(yield* context.ask(cluster)) }
    const templateConditions = yield* findTemplateConditions(context, row)
    const conditions = [
      ...row.conditions,
      ...templateConditions,
      ...findGapConditions(row, selection, query, context.snapshot),
    ]
    return {
      ...row,
      conditions: options.isForEditor && query.type !== 'list' ? conditions.map(withoutChartMessage) : conditions,
    }
  })
}

/**
 * Returns a condition if a row depends on the "if" branches of an unrendered template, such as Jinja. The row was
 * computed with all branches present, so this evaluates the query again with all of them removed.
 */
function* findTemplateConditions<T>(context: QueryContext<T>, row: Row<T>): Task<Condition[]> {
  const { snapshot, query, admittedIn, ask } = context
  const reduced = withoutConditions(admittedIn(row.cluster).accepted, snapshot)
  // Answers about volume mounts report templates themselves.
  if (!reduced || query.analyzer.id === 'csi-driver') return []
  const { value } = yield* ask(row.cluster, reduced.cluster)
  // Comparing all branches with no branches is not enough: one branch can isolate a pod while another allows the
  // connection.
  const canBranchesInteract =
    query.analyzer.id === 'network-policy' &&
    reduced.branches > 1 &&
    query.decidingObjects(row.value).some(({ outer }) => reduced.changed.has(outer))
  return canBranchesInteract || !query.isSame(value, row.value) ? [WITH_CONDITIONS] : []
}

/** Shows the first row, or a more informative one with the same result, such as a row with a deciding rule. */
export function chooseShownRow<T>(
  allRows: readonly Row<T>[],
  { query, scenarios, selection }: QueryContext<T>,
): Row<T> {
  // A list is for what the files install by default.
  const rows = query.type === 'list' ? allRows.filter(({ cluster }) => !scenarios.get(cluster)?.isAdded) : allRows
  const [first] = rows as [Row<T>]
  const showsLargest = query.type === 'list' && query.showsLargest
  const alike = showsLargest ? rows : rows.filter(row => isSameResult(row, first, query))
  const isInstalled = ({ cluster }: Row<T>) => selection.likeliest.includes(cluster) && !scenarios.get(cluster)?.isAdded
  const candidates =
    alike.length === rows.length ? rows : [first, ...alike.filter(row => query.type !== 'list' && isInstalled(row))]
  return candidates.reduce((best, row) => (query.weightOf(row.value) > query.weightOf(best.value) ? row : best))
}
