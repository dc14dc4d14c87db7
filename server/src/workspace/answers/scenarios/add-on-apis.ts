/** Renders a chart for a cluster with an add-on, such as Cilium, if one of its roles or policies asks .Capabilities for it. */

import { completedTask, type Task } from '../../../base/task.ts'
import { groupApis } from '../../charts/apis.ts'
import { listOpenApis } from '../../snapshot/add-on-apis.ts'
import { type Scenario, withGuesses } from '../../targets/scenario.ts'
import type { QueryContext } from '../context.ts'
import type { Row } from '../rows.ts'
import { varyRow } from './build.ts'
import { extendRowName, type NamedScenario, type Trial, toTrial } from './trials.ts'

export const guessAddOnApis = <T>(context: QueryContext<T>, rows: readonly Row<T>[]): Task<Trial[]> =>
  completedTask(rows.map(row => toTrial(...listWithApis(row, varyRow(context, row)))))

/** An add-on has all APIs of its group, and all charts of a cluster find them. */
export const listWithApis = (
  { name, cluster }: Pick<Row<unknown>, 'name' | 'cluster'>,
  scenario: Scenario,
): NamedScenario[] =>
  Array.from(groupApis(cluster.targets.flatMap(listOpenApis)), ([group, apis]) => ({
    type: 'add-on API',
    title: extendRowName(name, `the API ${group}`),
    original: { cluster, name: `${name} without the API ${group}` },
    scenario: withGuesses(scenario, { type: 'apis', apis }),
  }))
