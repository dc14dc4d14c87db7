/** Renders a chart for a cluster with an add-on, such as Cilium, if one of its roles or policies asks .Capabilities for it. */

import { completedTask, concatTask, mapTask, type Task } from '../../../base/task.ts'
import { groupApis } from '../../charts/apis.ts'
import { isChart } from '../../charts/chart-target.ts'
import type { Snapshot } from '../../snapshot/snapshot.ts'
import { type JoinedTargets, joinTargets } from '../../target-selection/joined-targets.ts'
import type { Target } from '../../targets/target.ts'
import type { QueryContext } from '../context.ts'
import type { Row } from '../rows.ts'
import { extendRowName, type Guess, type Reading } from './reading.ts'

const listOpenApis = (target: Target): readonly string[] =>
  isChart(target) && target.apiVersions === undefined
    ? (target.releases ?? []).flatMap(({ absentPolicyApis }) => absentPolicyApis)
    : []

export const guessAddOnApis = <T>({ snapshot }: QueryContext<T>, rows: readonly Row<T>[]): Task<Guess[]> =>
  completedTask(rows.map(row => () => readWithApis(row, snapshot)))

/** An add-on has all APIs of its group, and all charts of a cluster find them. */
export const readWithApis = (
  { name, cluster }: { name: string; cluster: JoinedTargets },
  snapshot: Snapshot,
): Task<Reading[]> =>
  concatTask(groupApis(cluster.targets.flatMap(listOpenApis)), function* ([group, apis]): Task<Reading[]> {
    const targets = yield* mapTask(cluster.targets, target => renderWithApis(target, apis))
    return [
      {
        type: 'add-on API',
        title: extendRowName(name, `the API ${group}`),
        original: { cluster, name: `${name} without the API ${group}` },
        cluster: joinTargets(snapshot, targets, cluster.parts),
      },
    ]
  })

const renderWithApis = (target: Target, apis: readonly string[]): Task<Target> =>
  isChart(target) && listOpenApis(target).some(api => apis.includes(api))
    ? target.withApis(apis)
    : completedTask(target)
