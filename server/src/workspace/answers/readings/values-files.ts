/** Renders a chart with each of its values files that no application or configuration installs. */

import { groupBy } from '../../../base/group-by.ts'
import { memoizeByObject } from '../../../base/memoize.ts'
import { concatTask, type Task } from '../../../base/task.ts'
import type { Chart } from '../../../helm/render/chart.ts'
import { parseStream } from '../../../yaml/parse/stream.ts'
import { type ChartTarget, isChart, toReleaseOptions, withValuesFiles } from '../../charts/chart-target.ts'
import { installedChartOf } from '../../charts/install.ts'
import { toFolderPrefix } from '../../files/paths.ts'
import type { SourceFile } from '../../files/source-file.ts'
import { listFurtherValues } from '../../snapshot/further-values.ts'
import type { Snapshot } from '../../snapshot/snapshot.ts'
import { joinTargets } from '../../target-selection/joined-targets.ts'
import type { Target } from '../../targets/target.ts'
import type { QueryContext } from '../context.ts'
import { listEndsIn } from '../ends.ts'
import type { Row } from '../rows.ts'
import { readWithApis } from './add-on-apis.ts'
import { extendRowName, type Guess, type Reading } from './reading.ts'

/** A release with one of its values files. */
export interface Variant {
  /** The target that it replaces. */
  release: Target
  chart: Chart
  file: SourceFile
  /** Renders the release with `file`, and then with `furtherFiles`. */
  deploy(furtherFiles?: readonly SourceFile[]): Task<ChartTarget>
}

/** Files whose paths only differ in the chart, such as the values-prod.yaml of each, are for one environment. So they are tried together. */
export function* guessValuesFiles<T>(context: QueryContext<T>, rows: readonly Row<T>[]): Task<Guess[]> {
  const { snapshot } = context
  const byEnvironment = groupBy(yield* listVariantsOfRows(context, rows), each => identifyEnvironment(each, snapshot))
  return Array.from(byEnvironment, ([environment, alike]) => {
    const [name = environment, ...otherNames] = new Set(alike.map(variant => nameValuesFile(variant, snapshot)))
    return () => readWithVariants(context, rows, alike, otherNames.length > 0 ? environment : name)
  })
}

/** Lists the releases of these rows, once for each values file that can be tried. */
export function* listVariantsOfRows<T>(context: QueryContext<T>, rows: readonly Row<T>[]): Task<Variant[]> {
  const targets = [...new Set(rows.flatMap(({ cluster }) => cluster.targets))]
  const variants = [
    ...(yield* concatTask(targets.filter(isChart), release => listValuesVariantsOf(context, release))),
    ...(yield* concatTask(
      targets.filter(({ installation }) => installation),
      target => listVariantsOfCommands(context, target),
    )),
  ]
  return variants.filter(({ file }) => !hasSyntaxError(file))
}

/** Returns each row that has one of the releases, with their variants instead. `name` names their values files. */
export function* readWithVariants<T>(
  { snapshot, query }: QueryContext<T>,
  rows: readonly Row<T>[],
  variants: readonly Variant[],
  name: string,
): Task<Reading[]> {
  const countEnds = (target: Target) => listEndsIn(target, query.participants).length
  const replacements = new Map<Target, ChartTarget[]>()
  for (const { release, deploy } of variants) {
    const variant = yield* deploy()
    // Values that remove or rename an end are about another question.
    if (countEnds(variant) < countEnds(keepChart(release, variant.chart, true))) continue
    replacements.set(release, [
      ...(replacements.get(release) ?? []).filter(({ chart }) => chart !== variant.chart),
      variant,
    ])
  }
  // The smallest row has the shortest name.
  const readings = rows
    .toSorted((a, b) => a.cluster.targets.length - b.cluster.targets.length)
    .filter(({ cluster }) => cluster.targets.some(target => replacements.has(target)))
    .map(({ name: rowName, cluster }) => ({
      type: 'values file' as const,
      title: extendRowName(rowName, name),
      original: {
        cluster,
        name: cluster.targets.some(({ installation }) => installation)
          ? rowName
          : extendRowName(rowName, 'the default values'),
      },
      cluster: joinTargets(
        snapshot,
        cluster.targets.flatMap(target => replaceReleases(target, replacements.get(target) ?? [])),
        cluster.parts,
      ),
    }))
  // A template often only looks for an API once a value enables it.
  const withApis = yield* concatTask(readings, function* ({ title, cluster, original }) {
    return (yield* readWithApis({ name: title, cluster }, snapshot)).map(reading => ({ ...reading, original }))
  })
  return [...readings, ...withApis]
}

/** An installation can have several releases. This keeps only the objects of one chart, or only the others. */
const keepChart = (target: Target, { folder }: Chart, isKept: boolean): Target => ({
  ...target,
  resources: target.resources.filter(({ object }) => (installedChartOf(object)?.chart.folder === folder) === isKept),
})

function replaceReleases(target: Target, variants: readonly ChartTarget[]): Target[] {
  if (variants.length === 0) return [target]
  const rest = variants.reduce((remaining, { chart }) => keepChart(remaining, chart, false), target)
  return isChart(target) || rest.resources.length === 0 ? [...variants] : [rest, ...variants]
}

/** A command is often only for development, and someone passes values-prod.yaml by hand. That file is tried on top of its values. */
function* listVariantsOfCommands<T>({ snapshot, options }: QueryContext<T>, target: Target): Task<Variant[]> {
  const { publishedCharts } = yield* snapshot.targets()
  return yield* concatTask(target.releases ?? [], function* ({ chart, release: { name, namespace, values } }) {
    const published = publishedCharts.find(each => each.chart.folder === chart.folder)
    if (!published) return []
    const paths = values.flatMap(layer => ('file' in layer ? layer.file.path : []))
    const baseSet = values.flatMap(layer => ('set' in layer ? layer.set : []))
    const releaseOptions = { ...toReleaseOptions(options), release: name, namespace, baseSet }
    return (yield* listFurtherValues(published.chart, snapshot)).map(file => ({
      release: target,
      chart,
      file,
      deploy: (furtherFiles = []) =>
        withValuesFiles(published, [...paths, ...listPaths(file, furtherFiles)], snapshot.project()).deploy(
          releaseOptions,
        ),
    }))
  })
}

const listPaths = (file: SourceFile, furtherFiles: readonly SourceFile[]): string[] =>
  [file, ...furtherFiles].map(({ path }) => path)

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
export function* listValuesVariantsOf<T>({ snapshot, options }: QueryContext<T>, target: ChartTarget): Task<Variant[]> {
  const { charts, publishedCharts } = yield* snapshot.targets()
  const chart = [...charts, ...publishedCharts].find(({ path, isNamed }) => path === target.path && !isNamed)
  if (!chart) return []
  const { release, namespace, set } = target
  return (yield* listFurtherValues(chart.chart, snapshot)).map(file => ({
    release: target,
    chart: chart.chart,
    file,
    deploy: (furtherFiles = []) =>
      withValuesFiles(chart, listPaths(file, furtherFiles), snapshot.project()).deploy({
        ...toReleaseOptions(options),
        release,
        namespace,
        set,
      }),
  }))
}
