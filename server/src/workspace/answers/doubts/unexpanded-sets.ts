/** An ApplicationSet that is not expanded can pass any values to a chart. That can also take away what RBAC allows. */

import type { Task } from '../../../base/task.ts'
import { type Gap, mayAddObjects } from '../../../cluster/gap.ts'
import { type ChartTarget, isChart } from '../../charts/chart-target.ts'
import { canPrintKind } from '../../charts/template-kinds.ts'
import { listPolicyKinds } from '../../target-selection/contents.ts'
import { isEnabled, isEntryPoint, type Target } from '../../targets/target.ts'
import type { QueryContext } from '../context.ts'
import type { Condition, Row } from '../rows.ts'
import { describeUnreadSources } from '../unread-sources.ts'

export const isUnexpandedSet = ({ cause }: Gap): boolean =>
  cause.type === 'unsupported' && cause.hasUnknownApplications === true

/** Whether a `path` of an ApplicationSet can be the target's folder. Templates and stars stand for any text. */
export function canSetInstall({ object }: Gap, target: Target): boolean {
  if (isEntryPoint(target)) return false
  const paths = Array.from(object?.document.text.matchAll(/\bpath: *["']?(?:\.\/)?([^\n"']*)/g) ?? [])
  return paths.some(([, path = '']) => `/${target.path}/`.includes(`/${path.replace(/(?:\{\{|\*).*/, '').trim()}`))
}

/** An ApplicationSet counts if it can install a chart of the row, and can set a value that its policies read. */
export function* findUnexpandedSets<T>({ snapshot, query }: QueryContext<T>, row: Row<T>): Task<Condition[]> {
  const { built, charts } = yield* snapshot.targets()
  const sets = built
    .filter(isEnabled)
    .flatMap(({ gaps }) => gaps.filter(gap => isUnexpandedSet(gap) && mayAddObjects(gap)))
  if (sets.length === 0) return []
  const hasDefaultValues = (release: ChartTarget) =>
    charts.some(({ path, isNamed }) => path === release.path && !isNamed)
  const conditions = row.cluster.targets
    .filter(isChart)
    .filter(hasDefaultValues)
    .flatMap((release): Condition[] => {
      const keys = listKeysOfPolicies(release, listPolicyKinds(query.analyzer.id))
      const setsKey = (text = '') => text.split(/\W+/).some(word => keys.includes(word))
      const gaps = sets.filter(gap => canSetInstall(gap, release) && setsKey(gap.object?.document.text))
      return describeUnreadSources([], gaps, query.participants, snapshot)
    })
  return conditions.slice(0, 1).map(condition => ({ ...condition, keepsVerdict: true }))
}

/** Lists the top-level values that the templates for these kinds read. */
const listKeysOfPolicies = ({ chart }: ChartTarget, kinds: readonly string[]): string[] =>
  chart.files
    .filter(file => kinds.some(kind => file.text().includes(kind)) && canPrintKind(file, kinds))
    .flatMap(file => Array.from(file.text().matchAll(/\.Values\.(\w+)/g), ([, key = '']) => key))
