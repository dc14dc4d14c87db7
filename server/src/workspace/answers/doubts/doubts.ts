/** Makes a row uncertain if something outside of its objects can change it: another source, an installer, or the network plugin. */

import { mapTask, type Task } from '../../../base/task.ts'
import type { QueryContext } from '../context.ts'
import { type Condition, hasVerdict, isDefinite, type Row } from '../rows.ts'
import { findBrokenValuesFiles } from './broken-values.ts'
import { findCiliumModes } from './cilium-modes.ts'
import { findCloudGrants } from './cloud-grants.ts'
import { findCreatedBindings } from './created-bindings.ts'
import { findOtherDestination } from './kubectl-commands.ts'
import { findOutsideGaps } from './outside-gaps.ts'
import { findRejectedBuilds } from './rejected-builds.ts'
import { findSecondReleases } from './second-releases.ts'
import { findUnexpandedSets } from './unexpanded-sets.ts'

type FindDoubts = <T>(context: QueryContext<T>, row: Row<T>) => Task<Condition[]>

/** A selected target is evaluated without the others, and with the values that the user has passed. */
const OF_UNSELECTED_ROWS: readonly FindDoubts[] = [findBrokenValuesFiles, findUnexpandedSets, findOutsideGaps]

/** A script's commands belong to no target, so selecting one does not leave them out. */
const OF_SCRIPTS: readonly FindDoubts[] = [findCreatedBindings, findOtherDestination]

export const withDoubtsOfRows = <T>(context: QueryContext<T>, rows: readonly Row<T>[]): Task<Row<T>[]> =>
  mapTask(rows, function* (row) {
    const conditions = context.selection.isEmpty ? row.conditions : yield* listConditions(context, row)
    const ofCloud = conditions.length === 0 || context.query.type === 'list' ? yield* findCloudGrants(context, row) : []
    return conditions === row.conditions && ofCloud.length === 0
      ? row
      : { ...row, conditions: [...conditions, ...ofCloud] }
  })

/** A definite row gets the first doubt. A rejected build also replaces the unknown changes that it causes. */
function* listConditions<T>(context: QueryContext<T>, row: Row<T>): Task<readonly Condition[]> {
  const [rejection] = yield* findRejectedBuilds(context, row)
  if (rejection)
    return [...row.conditions.filter(({ holdsIf }) => holdsIf), { ...rejection, keepsVerdict: hasVerdict(row) }]
  // A list has no verdict that a first doubt would qualify, and Cilium's mode concerns all its entries.
  if (!isDefinite(row))
    return [...row.conditions, ...(context.query.type === 'list' ? yield* findCiliumModes(context, row) : [])]
  const ofOtherTargets = context.selection.selected.length > 0 ? [] : OF_UNSELECTED_ROWS
  for (const findDoubts of [findCiliumModes, ...ofOtherTargets, ...OF_SCRIPTS, findSecondReleases]) {
    const conditions = yield* findDoubts(context, row)
    if (conditions.length > 0) return conditions
  }
  return []
}
