/** An installer that is not read can pass any values to a chart. That can also take away what RBAC allows. */

import { findOtherToolByFileName } from '../../../base/file-names.ts'
import type { Task } from '../../../base/task.ts'
import { type Gap, mayAddObjects } from '../../../cluster/gap.ts'
import { type ChartTarget, isChart } from '../../charts/chart-target.ts'
import { canPrintKind } from '../../charts/template-kinds.ts'
import { relativePath, resolvePath } from '../../files/paths.ts'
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
      const helmfile = helmfiles
        .filter(
          each => !isSamplePath(relativePath(folder, each.path)) && namesChart(each, folder.split('/').at(-1) ?? ''),
        )
        .find(({ text }) => setsKey(text) || (keys.length > 0 && text.includes('.gotmpl')))
      const gaps = sets.filter(gap => canSetInstall(gap, release) && setsKey(gap.object?.document.text))
      if (!helmfile) return describeUnreadSources([], gaps, query.participants)
      const reason = `the values in ${snapshot.nameOf(helmfile.path)}`
      return [{ reason, unread: reason, remedy: LIST_VALUES }]
    })
  return conditions.slice(0, 1).map(condition => ({ ...condition, keepsVerdict: true }))
}

interface Helmfile {
  path: string
  /** The `chart` of each release. */
  charts: readonly string[]
  /** Its text, and that of the files which can add to its releases. */
  text: string
}

/** A helmfile can include others, which have any name. */
function listHelmfiles(snapshot: Snapshot): Helmfile[] {
  const hasHelmfileName = ({ uri }: SourceFile) => findOtherToolByFileName(uri) === 'helmfile'
  const allFiles = [...snapshot.files.values()]
  if (!allFiles.some(hasHelmfileName)) return []
  const helmfiles = allFiles.filter(file => hasHelmfileName(file) || /^(?:releases|templates):/m.test(file.text()))
  return helmfiles.map(file => {
    const charts = Array.from(file.text().matchAll(/\bchart: *["']?([^\n"'#,]*)/g), ([, chart = '']) =>
      chart.replace(/[\s}]+$/, ''),
    )
    const valuesFiles = (file.text().match(/[\w./-]+\.ya?ml\b/g) ?? []).flatMap(
      path => snapshot.project().fileAt(resolvePath(file.path, `../${path}`)) ?? [],
    )
    // The releases that fill in a template can be in any of the files.
    const sources = [...(charts.some(isTemplate) ? helmfiles : [file]), ...valuesFiles]
    return { path: file.path, charts, text: sources.map(source => source.text()).join('\n') }
  })
}

const isTemplate = (chart: string): boolean => chart.includes('{{')

/** Whether the `chart` of a release can be a folder with this name. */
const namesChart = ({ charts, text }: Helmfile, name: string): boolean =>
  charts.some(chart =>
    isTemplate(chart) ? text.includes(name) : chart.split('/').includes(name) || /^[./]+$/.test(chart),
  )

/** Lists the top-level values that the templates for these kinds read. */
const listKeysOfPolicies = ({ chart }: ChartTarget, kinds: readonly string[]): string[] =>
  chart.files
    .filter(file => kinds.some(kind => file.text().includes(kind)) && canPrintKind(file, kinds))
    .flatMap(file => Array.from(file.text().matchAll(/\.Values\.(\w+)/g), ([, key = '']) => key))
