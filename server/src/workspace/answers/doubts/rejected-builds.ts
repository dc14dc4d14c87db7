/** kustomize builds nothing from a broken overlay, and its repair can change any of its objects. */

import type { Task } from '../../../base/task.ts'
import { canScopeHold, type Gap } from '../../../cluster/gap.ts'
import { ANYWHERE } from '../../target-selection/contents.ts'
import type { Target } from '../../targets/target.ts'
import type { QueryContext } from '../context.ts'
import type { Condition, Row } from '../rows.ts'
import { describeUnreadSources } from '../unread-sources.ts'
import { listOtherTargets } from './outside-gaps.ts'

/** Finds the builds that kustomize rejects among the targets of a row, and among the overlays that include them. */
export function* findRejectedBuilds<T>(context: QueryContext<T>, row: Row<T>): Task<Condition[]> {
  const { selection, query } = context
  const { targets } = row.cluster
  const bases = targets.filter(({ source }) => source === 'kustomization')
  const includesBase = ({ source, files }: Target) =>
    source === 'kustomization' && bases.some(base => base.files.isSubsetOf(files))
  const overlays = selection.selected.length > 0 ? [] : (yield* listOtherTargets(context, row)).filter(includesBase)
  const namespaces = query.namespaces.length > 0 ? query.namespaces : [ANYWHERE]
  const gaps = [
    ...targets
      .flatMap(listRejections)
      .filter(({ scope }) => canScopeHold({ namespaces: scope.namespaces }, { namespaces })),
    ...overlays.flatMap(listRejections),
  ]
  return describeUnreadSources([], gaps.slice(0, 1), [], context.snapshot)
}

const listRejections = ({ gaps }: Target): Gap[] =>
  gaps.filter(({ cause }) => cause.type === 'rejected' || (cause.type === 'failure' && cause.isInvalidKustomization))
