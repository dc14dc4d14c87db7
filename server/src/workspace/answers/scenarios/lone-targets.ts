/** A request gives a chart or kustomization with its account or pods a row by itself. A list that names none tries each. */

import { titleOfTarget } from '../../../api/target-names.ts'
import { completedTask, type Task } from '../../../base/task.ts'
import { listDeclaredParticipants } from '../../snapshot/declared-participants.ts'
import { findSoleCloudTargets } from '../../target-selection/cloud-access.ts'
import { selectsPodsOf } from '../../target-selection/policies.ts'
import { isAboutEverything } from '../../target-selection/query.ts'
import { isPartOfTarget, isPlain, type Target } from '../../targets/target.ts'
import { isAboutConnections, type QueryContext, toSelectionQuery } from '../context.ts'
import type { Row } from '../rows.ts'
import { identifyTarget } from './build.ts'
import { type Trial, toTrial } from './trials.ts'

export function guessLoneTargets<T>(context: QueryContext<T>, rows: readonly Row<T>[]): Task<Trial[]> {
  const { snapshot, selection, query } = context
  const isNeeded =
    query.type === 'list' && selection.selected.length === 0 && isAboutEverything(toSelectionQuery(query))
  const type = isAboutConnections(query) ? 'pods' : 'account'
  const hasOwnEnd = (target: Target) =>
    !isPlain(target) && listDeclaredParticipants(target).some(declared => declared.type === type && !declared.isBound)
  const joined = isNeeded ? rows.map(({ cluster }) => cluster).filter(({ targets }) => targets.length > 1) : []
  const isChangedByOthers = (target: Target, targets: readonly Target[]) =>
    type === 'account' || targets.some(member => member !== target && selectsPodsOf(member, [target]))
  const lone = joined.flatMap(({ targets }) =>
    targets.filter(
      target =>
        hasOwnEnd(target) &&
        isChangedByOthers(target, targets) &&
        !targets.some(whole => isPartOfTarget(target, whole)),
    ),
  )
  const ofCloud = type === 'account' ? findSoleCloudTargets([...new Set(joined.flatMap(({ targets }) => targets))]) : []
  return completedTask(
    Array.from(new Set(lone), target =>
      toTrial({
        type: 'lone target',
        title: `${titleOfTarget(snapshot.nameOf(target.path))} alone`,
        scenario: {
          targets: [...new Set([target, ...ofCloud])].map(identifyTarget),
          parts: target.openParts ?? [],
          guesses: [],
        },
      }),
    ),
  )
}
