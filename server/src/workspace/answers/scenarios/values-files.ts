/** Renders a chart with each of its values files that no application or configuration installs. */

import { memoizeByObject } from '../../../base/memoize.ts'
import { concatTask, type Task } from '../../../base/task.ts'
import type { Chart } from '../../../helm/render/chart.ts'
import { parseStream } from '../../../yaml/parse/stream.ts'
import { type ChartTarget, isChart } from '../../charts/chart-target.ts'
import { toFolderPrefix } from '../../files/paths.ts'
import type { SourceFile } from '../../files/source-file.ts'
import { listFurtherValues } from '../../snapshot/further-values.ts'
import type { Snapshot } from '../../snapshot/snapshot.ts'
import type { Guess } from '../../targets/scenario.ts'
import type { Target } from '../../targets/target.ts'
import type { QueryContext } from '../context.ts'
import type { Row } from '../rows.ts'
import { listWithApis } from './add-on-apis.ts'
import { buildScenario, varyRow } from './build.ts'
import { extendRowName, type NamedScenario, type Trial } from './trials.ts'

/** A release with one of its values files. */
export interface Variant {
  /** The target that has the release. */
  target: Target
  chart: Chart
  file: SourceFile
}

/** Files whose paths only differ in the chart, such as the values-prod.yaml of each, are for one environment. So they are tried together. */
export function* guessValuesFiles<T>(context: QueryContext<T>, rows: readonly Row<T>[]): Task<Trial[]> {
  const { snapshot } = context
  const byEnvironment = Map.groupBy(yield* listVariantsOfRows(snapshot, rows), each =>
    identifyEnvironment(each, snapshot),
  )
  return Array.from(byEnvironment, ([environment, alike]) => {
    const [name = environment, ...otherNames] = new Set(alike.map(variant => nameValuesFile(variant, snapshot)))
    const sets = alike.map((variant): ValuesSet => [variant])
    return () => listWithValues(context, rows, sets, otherNames.length > 0 ? environment : name)
  })
}

/** Lists the releases of these rows, once for each values file that can be tried. */
export function* listVariantsOfRows(snapshot: Snapshot, rows: readonly Row<unknown>[]): Task<Variant[]> {
  const { publishedCharts } = yield* snapshot.targets()
  const variants = yield* concatTask(new Set(rows.flatMap(({ cluster }) => cluster.targets)), function* (target) {
    if (isChart(target))
      return (yield* listValuesOfRelease(target, snapshot)).map(file => ({ target, chart: target.chart, file }))
    const releases = target.plan ? (target.releases ?? []) : []
    const published = publishedCharts.filter(({ chart }) => releases.some(each => each.chart.folder === chart.folder))
    return yield* concatTask(published, function* ({ chart }): Task<Variant[]> {
      return (yield* listFurtherValues(chart, snapshot)).map(file => ({ target, chart, file }))
    })
  })
  return variants.filter(({ file }) => !hasSyntaxError(file))
}

/** The values files that one release gets together, in order. */
export type ValuesSet = [Variant, ...Variant[]]

/** Varies each row that has one of the releases. `name` names their values files. */
export function* listWithValues<T>(
  context: QueryContext<T>,
  rows: readonly Row<T>[],
  sets: readonly ValuesSet[],
  name: string,
): Task<NamedScenario[]> {
  // The smallest row has the shortest name.
  const sortedRows = rows.toSorted((a, b) => a.cluster.targets.length - b.cluster.targets.length)
  const scenarios = sortedRows.flatMap(row => {
    const { cluster } = row
    const guesses = sets.filter(([{ target }]) => cluster.targets.includes(target)).map(toValuesGuess)
    const isInstalled = cluster.targets.some(({ plan }) => plan)
    const original = { cluster, name: isInstalled ? row.name : extendRowName(row.name, 'the default values') }
    const scenario = varyRow(context, row, ...guesses)
    return guesses.length > 0
      ? { type: 'values file' as const, title: extendRowName(row.name, name), original, scenario }
      : []
  })
  // A template often only looks for an API once a value enables it.
  const withApis = yield* concatTask(scenarios, function* ({ title, scenario, original }) {
    const cluster = yield* buildScenario(context, scenario)
    const named = cluster === original.cluster ? [] : listWithApis({ name: title, cluster }, scenario)
    return named.map(each => ({ ...each, original }))
  })
  return [...scenarios, ...withApis]
}

const toValuesGuess = (set: ValuesSet): Guess => ({
  type: 'values',
  target: set[0].target.path,
  chart: set[0].chart.folder,
  files: set.map(({ file }) => file.path),
})

/** envs/prod/web.yaml and envs/prod/db.yaml are both "envs/prod/*.yaml". */
const identifyEnvironment = (variant: Variant, snapshot: Snapshot): string =>
  nameValuesFile(variant, snapshot).replace(variant.chart.name, '*')

export function nameValuesFile({ chart, file }: Variant, { nameOf }: Snapshot): string {
  const prefix = toFolderPrefix(chart.folder)
  return prefix !== '' && file.path.startsWith(prefix) ? file.path.slice(prefix.length) : nameOf(file.path)
}

/** A file with "{{" outside of its comments can be the template of another tool, and is then not for Helm as it is. */
export const hasSyntaxError = memoizeByObject((file: SourceFile): boolean =>
  parseStream(file.text().replace(/^[ \t]*#.*/gm, '')).documents.some(
    ({ document }) => !document.template && document.problems.length > 0,
  ),
)

/** Lists the other values files of a release. A configured chart has none, because the user has stated its values. */
export function* listValuesOfRelease(release: ChartTarget, snapshot: Snapshot): Task<SourceFile[]> {
  const { charts, publishedCharts } = yield* snapshot.targets()
  const isOpen = [...charts, ...publishedCharts].some(({ path, isNamed }) => path === release.path && !isNamed)
  return isOpen ? yield* listFurtherValues(release.chart, snapshot) : []
}
