/** An installer that is not read can pass any values to a chart. That can also take away what RBAC allows. */

import { findOtherToolByFileName } from '../../../base/file-names.ts'
import type { Task } from '../../../base/task.ts'
import { type Gap, mayAddObjects } from '../../../cluster/gap.ts'
import { type ChartTarget, isChart } from '../../charts/chart-target.ts'
import { canPrintKind } from '../../charts/template-kinds.ts'
import { relativePath } from '../../files/paths.ts'
import type { SourceFile } from '../../files/source-file.ts'
import type { Snapshot } from '../../snapshot/snapshot.ts'
import { listPolicyKinds } from '../../target-selection/contents.ts'
import { isEnabled, isEntryPoint, type Target } from '../../targets/target.ts'
import type { QueryContext } from '../context.ts'
import { describeUnreadSources } from '../gaps.ts'
import { LIST_VALUES } from '../readings/reading.ts'
import type { Condition, Row } from '../rows.ts'
import { isSamplePath } from '../telling-names.ts'

export const isUnexpandedSet = ({ cause }: Gap): boolean =>
  cause.type === 'unsupported' && cause.hasUnknownApplications === true

/** Whether a `path` of an ApplicationSet can be the target's folder. Templates and stars stand for any text. */
export function canSetInstall({ object }: Gap, target: Target): boolean {
  if (isEntryPoint(target)) return false
  const paths = Array.from(object?.document.text.matchAll(/\bpath: *["']?(?:\.\/)?([^\n"']*)/g) ?? [])
  return paths.some(([, path = '']) => `/${target.path}/`.includes(`/${path.replace(/(?:\{\{|\*).*/, '').trim()}`))
}

/** An ApplicationSet or a helmfile counts if it can install a chart of the row, and can set a value that its policies read. */
export function* findUnreadInstallers<T>({ snapshot, query }: QueryContext<T>, row: Row<T>): Task<Condition[]> {
  const { built, charts } = yield* snapshot.targets()
  const sets = built
    .filter(isEnabled)
    .flatMap(({ gaps }) => gaps.filter(gap => isUnexpandedSet(gap) && mayAddObjects(gap)))
  const helmfiles = snapshot.memo(listHelmfiles)
  if (sets.length + helmfiles.length === 0) return []
  const hasDefaultValues = (release: ChartTarget) =>
    charts.some(({ path, isNamed }) => path === release.path && !isNamed)
  const conditions = row.cluster.targets
    .filter(isChart)
    .filter(hasDefaultValues)
    .flatMap((release): Condition[] => {
      const keys = listKeysOfPolicies(release, listPolicyKinds(query.analyzer.id))
      const setsKey = (text = '') => text.split(/\W+/).some(word => keys.includes(word))
      const { folder } = release.chart
      const helmfile = helmfiles.find(
        ({ path, text }) =>
          !isSamplePath(relativePath(folder, path)) &&
          namesChart(text(), folder.split('/').at(-1) ?? '') &&
          (setsKey(text()) || (keys.length > 0 && text().includes('.gotmpl'))),
      )
      const gaps = sets.filter(gap => canSetInstall(gap, release) && setsKey(gap.object?.document.text))
      if (!helmfile) return describeUnreadSources([], gaps, query.participants)
      const reason = `the values in ${snapshot.nameOf(helmfile.path)}`
      return [{ reason, unread: reason, remedy: LIST_VALUES }]
    })
  return conditions.slice(0, 1).map(condition => ({ ...condition, keepsVerdict: true }))
}

/** A helmfile can include others, which have any name. */
function listHelmfiles({ files }: Snapshot): SourceFile[] {
  const isHelmfile = ({ uri }: SourceFile) => findOtherToolByFileName(uri) === 'helmfile'
  const allFiles = [...files.values()]
  return allFiles.some(isHelmfile) ? allFiles.filter(file => isHelmfile(file) || /^releases:/m.test(file.text())) : []
}

/** Whether the `chart` of a release can be a folder with this name. A template there can take the name from elsewhere in the file. */
const namesChart = (helmfile: string, name: string): boolean =>
  Array.from(helmfile.matchAll(/\bchart: *["']?([^\n"'#,]*)/g), ([, chart = '']) => chart.trim()).some(chart =>
    chart.includes('{{') ? helmfile.includes(name) : chart.split('/').includes(name) || /^[./]+$/.test(chart),
  )

/** Lists the top-level values that the templates for these kinds read. */
const listKeysOfPolicies = ({ chart }: ChartTarget, kinds: readonly string[]): string[] =>
  chart.files
    .filter(file => kinds.some(kind => file.text().includes(kind)) && canPrintKind(file, kinds))
    .flatMap(file => Array.from(file.text().matchAll(/\.Values\.(\w+)/g), ([, key = '']) => key))
