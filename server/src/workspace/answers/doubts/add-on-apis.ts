/** An installer renders its charts against the cluster, whose add-ons can have APIs that no file defines. */

import { concatTask, mapTask, type Task } from '../../../base/task.ts'
import { CONFIG_FILE } from '../../../config/config.ts'
import { groupApis } from '../../charts/apis.ts'
import { isChart } from '../../charts/chart-target.ts'
import { installedChartOf, installRelease } from '../../charts/install.ts'
import { listPolicyKinds } from '../../target-selection/contents.ts'
import { joinTargets } from '../../target-selection/joined-targets.ts'
import type { ChartRelease } from '../../targets/resource.ts'
import type { Target } from '../../targets/target.ts'
import { isAccessQuery, type QueryContext } from '../context.ts'
import type { Condition, Row } from '../rows.ts'
import { createRemedy } from '../scenarios/trials.ts'

const REMEDY = createRemedy(
  'configure-targets',
  `list the chart with its values and "apiVersions" under "targets" in ${CONFIG_FILE}`,
)

/** A chart that is a target by itself gets a row instead. */
const listInstalledReleases = (target: Target): readonly ChartRelease[] =>
  isChart(target) ? [] : (target.releases ?? [])

export function* findDecidingApis<T>(context: QueryContext<T>, row: Row<T>): Task<Condition[]> {
  const { query } = context
  if (!isAccessQuery(query)) return []
  const releases = row.cluster.targets.flatMap(listInstalledReleases)
  for (const [group, apis] of groupApis(releases.flatMap(({ absentPolicyApis }) => absentPolicyApis))) {
    const asking = releases.filter(({ absentPolicyApis }) => absentPolicyApis.some(api => apis.includes(api)))
    // The new renderings lack the patches of their installer, so they are only compared with each other.
    const withoutApis = yield* askWithApis(context, row, asking, [])
    const withApis = yield* askWithApis(context, row, asking, apis)
    if (query.verdictWordOf(withoutApis) === query.verdictWordOf(withApis)) continue
    const reason = `whether the cluster has the API ${group}`
    return [{ reason, holdsIf: `the cluster lacks the API ${group}`, note: REMEDY.text, remedy: REMEDY }]
  }
  return []
}

/** Evaluates a row after rendering the policies of some releases again. */
function* askWithApis<T>(
  { snapshot, query, ask }: QueryContext<T>,
  { cluster }: Row<T>,
  releases: readonly ChartRelease[],
  apis: readonly string[],
): Task<T> {
  const onlyKinds = listPolicyKinds(query.analyzer.id)
  const targets = yield* mapTask(cluster.targets, function* (target): Task<Target> {
    const rendered = listInstalledReleases(target).filter(release => releases.includes(release))
    if (rendered.length === 0) return target
    const policies = yield* concatTask(rendered, function* ({ chart, release }) {
      const withApis = { ...release, apis: [...(release.apis ?? []), ...apis] }
      return (yield* installRelease(chart, withApis, snapshot.project().fileAt, { onlyKinds })).resources
    })
    const others = target.resources.filter(
      ({ object }) =>
        !onlyKinds.includes(object.kind ?? '') || !rendered.some(each => each === installedChartOf(object)),
    )
    return { ...target, resources: [...others, ...policies] }
  })
  return (yield* ask(joinTargets(snapshot, targets, cluster.parts))).value
}
