/** A script only installs a release in an "if" on some runs. A request about that release's own pods or account presupposes it. */

import { titleOfTarget } from '../../../api/target-names.ts'
import type { Task } from '../../../base/task.ts'
import { completedTask } from '../../../base/task.ts'
import { installedChartOf } from '../../charts/install.ts'
import { definesParticipant } from '../../target-selection/query.ts'
import type { Resource } from '../../targets/resource.ts'
import type { Target } from '../../targets/target.ts'
import type { QueryContext } from '../context.ts'
import type { Row } from '../rows.ts'
import { listConditionsOf, varyRow } from './build.ts'
import type { Trial } from './trials.ts'
import { toTrial } from './trials.ts'

export function guessSkippedReleases<T>(context: QueryContext<T>, rows: readonly Row<T>[]): Task<Trial[]> {
  const { query, snapshot } = context
  function listTrials(row: Row<T>, target: Target): Trial[] {
    const optional = target.resources.flatMap(resource =>
      listConditionsOf(resource, target).map(condition => ({ condition, resource })),
    )
    return [...Map.groupBy(optional, ({ condition }) => condition)].flatMap(([condition, entries]) => {
      const resources = entries.map(({ resource }) => resource)
      const hasEnd = query.participants.some(end => definesParticipant({ ...target, resources }, end))
      if (hasEnd || !resources.some(({ object }) => snapshot.reader.policyOf(object))) return []
      const absent = `release ${installedChartOf((resources[0] as Resource).object)?.release.name}`
      const scenario = varyRow(context, row, { type: 'skip', target: target.path, condition })
      return toTrial({
        type: 'skipped release',
        title: `${titleOfTarget(row.name)}, without ${absent}`,
        absent,
        scenario,
      })
    })
  }
  return completedTask(
    rows.flatMap(row =>
      row.cluster.targets.filter(({ plan }) => plan?.conditions?.size).flatMap(target => listTrials(row, target)),
    ),
  )
}
