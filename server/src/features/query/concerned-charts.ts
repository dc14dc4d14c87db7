import type { ExplainOptions } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { isChart } from '../../workspace/charts/chart-target.ts'
import { snapshotForQuery } from '../../workspace/snapshot/query-snapshot.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { selectTargets } from '../../workspace/target-selection/clusters.ts'
import { listParticipants } from '../../workspace/target-selection/participants.ts'
import { hasParticipant } from '../../workspace/target-selection/query.ts'
import { findAnsweringAnalyzers } from './answers.ts'

/**
 * Returns the folders of the charts that contain a service account, user, group or pod that the requests name. Returns
 * all charts if there is only one chart or no request.
 */
export function* findConcernedCharts(
  requests: readonly Request[],
  wholeSnapshot: Snapshot,
  options: ExplainOptions,
): Task<string[]> {
  const snapshot = snapshotForQuery(wholeSnapshot, options)
  const { charts } = yield* snapshot.targets()
  if (requests.length === 0 || charts.length === 1) return [...new Set(charts.map(({ chart }) => chart.folder))]
  const byRequest = yield* mapTask(requests, function* (request) {
    const participants = listParticipants(request)
    const { clusters } = yield* selectTargets(
      snapshot,
      { analyzer: findAnsweringAnalyzers(request).at(-1), participants, request },
      options,
    )
    const releases = clusters.flatMap(({ targets }) => targets.filter(isChart))
    return releases.filter(release => participants.some(participant => hasParticipant(release, participant)))
  })
  return [...new Set(byRequest.flat().map(({ chart }) => chart.folder))]
}
