/** Renders a chart with each of its values files that no application or configuration installs. */

import { memoize } from '../../../base/memoize.ts'
import { concatTask, type Task } from '../../../base/task.ts'
import type { Chart } from '../../../helm/render/chart.ts'
import {
  type ChartTarget,
  type InstallableChart,
  isChart,
  toReleaseOptions,
  withValuesFiles,
} from '../../charts/chart-target.ts'
import { findShareOfKeys, isValuesFileOf } from '../../charts/values-files.ts'
import { isInsideFolder, relativePath } from '../../files/paths.ts'
import type { SourceFile } from '../../files/source-file.ts'
import type { Snapshot } from '../../snapshot/snapshot.ts'
import { joinTargets } from '../../target-selection/joined-targets.ts'
import { isPlain } from '../../targets/target.ts'
import type { QueryContext } from '../context.ts'
import { listEndsIn } from '../ends.ts'
import type { Row } from '../rows.ts'
import { hasNameAsWords, isSamplePath } from '../telling-names.ts'
import { extendRowName, type Guess, type Reading } from './reading.ts'

/** Each values file is rendered once, and replaces its release in all rows that have it. */
export function guessValuesFiles<T>(context: QueryContext<T>, rows: readonly Row<T>[]): Task<Guess[]> {
  const countEnds = (target: ChartTarget) => listEndsIn(target, context.query.participants).length
  // The smallest row has the shortest name.
  const sortedRows = rows.toSorted((a, b) => a.cluster.targets.length - b.cluster.targets.length)
  return concatTask(new Set(rows.flatMap(({ cluster }) => cluster.targets.filter(isChart))), function* (release) {
    return (yield* listValuesVariantsOf(context, release)).map(
      ({ path, deploy }) =>
        function* () {
          const variant = yield* deploy()
          // Values that remove or rename an end are about another question.
          if (countEnds(variant) < countEnds(release)) return []
          return sortedRows
            .filter(({ cluster }) => cluster.targets.includes(release))
            .map(row => replaceRelease(row, release, { variant, path }, context.snapshot))
        },
    )
  })
}

function replaceRelease<T>(
  { name, cluster }: Row<T>,
  release: ChartTarget,
  { variant, path }: { variant: ChartTarget; path: string },
  snapshot: Snapshot,
): Reading {
  const { targets, parts } = cluster
  const { folder } = release.chart
  const isObvious = targets.length === 1 && isInsideFolder(path, folder)
  return {
    type: 'values file',
    title: extendRowName(name, isObvious ? relativePath(folder, path) : snapshot.nameOf(path)),
    original: { cluster, name: extendRowName(name, 'the default values') },
    cluster: joinTargets(
      snapshot,
      targets.map(target => (target === release ? variant : target)),
      parts,
    ),
  }
}

/** Lists the other values files of a release. A configured chart has none, because the user has stated its values. */
export function* listValuesVariantsOf<T>({ snapshot, options }: QueryContext<T>, target: ChartTarget) {
  const { charts } = yield* snapshot.targets()
  const chart = charts.find(({ path, isNamed }) => path === target.path && !isNamed)
  if (!chart) return []
  const { release, namespace, set } = target
  return (yield* listUnusedValuesFiles(chart, snapshot)).map(({ path }) => ({
    path,
    deploy: () =>
      withValuesFiles(chart, [path], snapshot.project()).deploy({
        ...toReleaseOptions(options),
        release,
        namespace,
        set,
      }),
  }))
}

function* listUnusedValuesFiles({ chart }: InstallableChart, snapshot: Snapshot): Task<SourceFile[]> {
  const candidates = snapshot.memo(listFittingFiles)(chart)
  if (candidates.length === 0) return []
  const { built, charts, includedCharts } = yield* snapshot.targets()
  const allCharts = [...charts, ...includedCharts].map(each => each.chart)
  const users = [...built.filter(target => !isPlain(target)), ...charts.filter(({ isNamed }) => isNamed)]
  return candidates.filter(
    file => !users.some(({ files }) => files.has(file.path)) && isMeantFor(chart, file, allCharts, snapshot),
  )
}

const listFittingFiles = (snapshot: Snapshot) =>
  memoize((chart: Chart) =>
    snapshot
      .project()
      .files.filter(
        file => isValuesFileOf(chart, file, snapshot.project()) && !isSamplePath(relativePath(chart.folder, file.path)),
      ),
  )

/** Most charts read `image` and `service`. So a file outside of them is for the chart that its path names, or else that fits best. */
function isMeantFor(chart: Chart, file: SourceFile, allCharts: readonly Chart[], snapshot: Snapshot): boolean {
  if (isInsideFolder(file.path, chart.folder)) return true
  const fitting = allCharts.filter(each => isValuesFileOf(each, file, snapshot.project()))
  const named = fitting.filter(({ name }) => hasNameAsWords(snapshot.nameOf(file.path), name))
  const scoreOf = (each: Chart) => (named.length > 0 ? each.name.length : findShareOfKeys(each, file))
  const candidates = named.length > 0 ? named : fitting
  return candidates.includes(chart) && candidates.every(each => scoreOf(each) <= scoreOf(chart))
}
