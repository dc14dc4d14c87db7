/** Renders a chart with each of its values files that no application or configuration installs. */

import { groupBy } from '../../../base/group-by.ts'
import { memoize, memoizeByObject } from '../../../base/memoize.ts'
import { concatTask, type Task } from '../../../base/task.ts'
import type { Chart } from '../../../helm/render/chart.ts'
import {
  type ChartTarget,
  type InstallableChart,
  isChart,
  toReleaseOptions,
  withValuesFiles,
} from '../../charts/chart-target.ts'
import { isValuesFileOf } from '../../charts/values-files.ts'
import { isInsideFolder, relativePath, toFolderPrefix } from '../../files/paths.ts'
import type { SourceFile } from '../../files/source-file.ts'
import type { Snapshot } from '../../snapshot/snapshot.ts'
import { joinTargets } from '../../target-selection/joined-targets.ts'
import { isPlain, type Target } from '../../targets/target.ts'
import type { QueryContext } from '../context.ts'
import { listEndsIn } from '../ends.ts'
import type { Row } from '../rows.ts'
import { hasNameAsWords, isSamplePath } from '../telling-names.ts'
import { extendRowName, type Guess } from './reading.ts'

/** A release with one of its values files. */
interface Variant {
  release: ChartTarget
  file: SourceFile
  deploy(): Task<ChartTarget>
}

/** Files with the same name in several charts, such as values-prod.yaml, are for one environment. So they are tried together. */
export function* guessValuesFiles<T>(context: QueryContext<T>, rows: readonly Row<T>[]): Task<Guess[]> {
  const { snapshot, query } = context
  const releases = new Set(rows.flatMap(({ cluster }) => cluster.targets.filter(isChart)))
  const variants = yield* concatTask(releases, release => listValuesVariantsOf(context, release))
  const countEnds = (target: ChartTarget) => listEndsIn(target, query.participants).length
  // The smallest row has the shortest name.
  const sortedRows = rows.toSorted((a, b) => a.cluster.targets.length - b.cluster.targets.length)
  const validVariants = variants.filter(({ file }) => !hasSyntaxError(file))
  return Array.from(
    groupBy(validVariants, variant => nameValuesFile(variant, snapshot)),
    ([name, alike]) =>
      function* () {
        const replacements = new Map<Target, ChartTarget>()
        for (const { release, deploy } of alike) {
          const variant = yield* deploy()
          // Values that remove or rename an end are about another question.
          if (countEnds(variant) >= countEnds(release)) replacements.set(release, variant)
        }
        return sortedRows
          .filter(({ cluster }) => cluster.targets.some(target => replacements.has(target)))
          .map(({ name: rowName, cluster }) => ({
            type: 'values file',
            title: extendRowName(rowName, name),
            original: { cluster, name: extendRowName(rowName, 'the default values') },
            cluster: joinTargets(
              snapshot,
              cluster.targets.map(target => replacements.get(target) ?? target),
              cluster.parts,
            ),
          }))
      },
  )
}

function nameValuesFile({ release, file }: Variant, { nameOf }: Snapshot): string {
  const prefix = toFolderPrefix(release.chart.folder)
  return prefix !== '' && file.path.startsWith(prefix) ? file.path.slice(prefix.length) : nameOf(file.path)
}

/** A file with "{{" can be the template of another tool, and is then not for Helm as it is. */
export const hasSyntaxError = memoizeByObject(
  (file: SourceFile): boolean =>
    !file.text().includes('{{') && file.stream().documents.some(({ document }) => document.problems.length > 0),
)

/** Lists the other values files of a release. A configured chart has none, because the user has stated its values. */
export function* listValuesVariantsOf<T>({ snapshot, options }: QueryContext<T>, target: ChartTarget): Task<Variant[]> {
  const { charts } = yield* snapshot.targets()
  const chart = charts.find(({ path, isNamed }) => path === target.path && !isNamed)
  if (!chart) return []
  const { release, namespace, set } = target
  return (yield* listUnusedValuesFiles(chart, snapshot)).map(file => ({
    release: target,
    file,
    deploy: () =>
      withValuesFiles(chart, [file.path], snapshot.project()).deploy({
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

const isNamedAfter = (file: SourceFile, { name }: Chart, { nameOf }: Snapshot): boolean =>
  hasNameAsWords(nameOf(file.path), name)

const fits = (file: SourceFile, chart: Chart, snapshot: Snapshot): boolean =>
  isValuesFileOf(chart, file, snapshot.project(), isNamedAfter(file, chart, snapshot))

const listFittingFiles = (snapshot: Snapshot) =>
  memoize((chart: Chart) =>
    snapshot
      .project()
      .files.filter(file => fits(file, chart, snapshot) && !isSamplePath(relativePath(chart.folder, file.path))),
  )

/** Most charts read `image` and `service`. So a file outside of them is only for the chart with the longest name that its path has, if any. */
const isMeantFor = (chart: Chart, file: SourceFile, allCharts: readonly Chart[], snapshot: Snapshot): boolean =>
  isInsideFolder(file.path, chart.folder) ||
  allCharts
    .filter(each => isNamedAfter(file, each, snapshot))
    .every(({ name }) => isNamedAfter(file, chart, snapshot) && name.length <= chart.name.length)
