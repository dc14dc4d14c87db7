/** Leaves out a target without an end: a chart whose policy is for its own pods, or a kustomization that may be retired. */

import { canSelectLabels, requiresLabel } from '../../../analyzers/network-policy/reads.ts'
import { titleOfTarget } from '../../../api/answer-notes.ts'
import type { Task } from '../../../base/task.ts'
import { isChart } from '../../charts/chart-target.ts'
import { listDeclaredParticipants } from '../../snapshot/declared-participants.ts'
import { ANYWHERE, findDeployedNamespace } from '../../target-selection/contents.ts'
import { listNetworkPolicies, selectsPodsOf } from '../../target-selection/policies.ts'
import { without } from '../../targets/group.ts'
import type { Target } from '../../targets/target.ts'
import type { QueryContext } from '../context.ts'
import { listEndsIn } from '../ends.ts'
import { findSourcePaths } from '../origins.ts'
import type { Row } from '../rows.ts'
import { buildScenario, varyRow } from './build.ts'
import { extendRowName, runTrials, type Trial, toTrial } from './trials.ts'

export function guessAbsentTargets<T>(context: QueryContext<T>, row: Row<T>): Trial[] {
  const { snapshot, query, ask } = context
  const { targets } = row.cluster
  if (targets.length < 2) return []
  if (query.type !== 'connection') return guessAbsentFromList(context, row)
  const hasEnd = (target: Target) => listEndsIn(target, query.participants).length > 0
  const mayBeAbsent = (target: Target) =>
    target.source === 'kustomization' ? query.isAllowed(row.value) : isForItsOwnPods(target) && targets.some(hasEnd)
  const nameOf = ({ path }: Target) => titleOfTarget(snapshot.nameOf(path))
  return targets
    .filter(target => !hasEnd(target) && mayBeAbsent(target))
    .map(
      absent =>
        function* () {
          const others = without(targets, [absent])
          const scenario = varyRow(context, row, { type: 'omit', target: absent.path })
          const cluster = yield* buildScenario(context, scenario)
          const { value } = yield* ask(cluster)
          // A baseline in one folder and its exceptions in another belong together. So an end's own policy must deny it.
          const denyingPaths = findSourcePaths(query.isolatingPolicies(value), cluster)
          const isSelfContained =
            query.isAllowed(value) || others.some(target => hasEnd(target) && denyingPaths.includes(target.path))
          const isConfigured = !isChart(absent) && snapshot.settings.only === 'configured'
          if (!isSelfContained || isConfigured) return [{ type: 'not installed', title: nameOf(absent), scenario }]
          const title = `${others.map(nameOf).reduce(extendRowName)}, without ${nameOf(absent)}`
          return [{ type: 'absent target', title, scenario }]
        },
    )
}

/** A list has all workloads, so it leaves out each chart whose policies may be for the pods of another target. */
function guessAbsentFromList<T>(context: QueryContext<T>, row: Row<T>): Trial[] {
  const { targets } = row.cluster
  return targets
    .filter(target => isChart(target) && !target.hasOwnNamespace && selectsPodsOf(target, without(targets, [target])))
    .map(({ path }) => {
      const title = `${row.name}, without ${titleOfTarget(context.snapshot.nameOf(path))}`
      return toTrial({ type: 'absent target', title, scenario: varyRow(context, row, { type: 'omit', target: path }) })
    })
}

/** Returns a note such as "Without exceptions: denied" for a kustomization that belongs to the row, and that alone allows the connection. */
export function* describeNeededTargets<T>(context: QueryContext<T>, row: Row<T>): Task<string[]> {
  const { query } = context
  const { tried } = yield* runTrials(context, [row.value], guessAbsentTargets(context, row))
  return tried.flatMap(({ effect, title, value }) =>
    effect === 'note' && query.type === 'connection' ? `Without ${title}: ${query.verdictWordOf(value)}` : [],
  )
}

function isForItsOwnPods(target: Target): boolean {
  if (!isChart(target) || target.hasOwnNamespace) return false
  const ownLabels = listDeclaredParticipants(target).flatMap(({ labels }) => (labels ? [labels] : []))
  return listNetworkPolicies(target).some(
    policy =>
      findDeployedNamespace(policy, target) === ANYWHERE &&
      requiresLabel(policy) &&
      ownLabels.some(labels => canSelectLabels(policy, labels)),
  )
}
