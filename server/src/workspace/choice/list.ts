/** Step 1: the deployments that nothing else includes. */

import type { ExplainOptions } from '../../api/explanation.ts'
import { memoizeByObject, memoizeLast } from '../../base/memoize.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { type ChartDeployment, isFileOfChart, toReleaseChoice } from '../charts/chart-deployment.ts'
import type { Deployment } from '../deployment.ts'
import { isSwitchedOn } from '../deployment.ts'
import { folderPath, resolvePath } from '../kustomize/kustomization.ts'
import type { Snapshot } from '../snapshot.ts'
import { withIncludedKustomizations } from './included.ts'
import { withMissingAccount } from './missing-account.ts'
import type { Query } from './query.ts'
import { renderChartsFor } from './rendered-charts.ts'
import { preloadObjects } from './subjects.ts'

export interface ListedDeployments {
  /** All that are built, and a release of each chart that can matter to the question. */
  deployments: readonly Deployment[]
  /** Those of an option, of the picker, or of a file that is given alone. */
  selected: readonly Deployment[]
  /** The path of the file that is open in an editor. */
  openFile: string | undefined
}

/**
 * Lists what a question can be about. Kustomizations and plain files are always built, but only the charts that can
 * matter are rendered. The open file is switched on if its kustomization or the values leave it out.
 */
export function* listDeploymentsFor(
  snapshot: Snapshot,
  query: Query,
  options: ExplainOptions,
): Task<ListedDeployments> {
  const { charts, includedCharts, ...withoutCharts } = yield* snapshot.deployments()
  const openFile = options.openFile === undefined ? undefined : resolvePath(options.openFile)
  const outermost = withoutCharts.built.map(deployment =>
    openFile !== undefined && deployment.files.has(openFile) ? withOpenFile(deployment)(openFile) : deployment,
  )
  yield* preloadObjects(withoutCharts.built)
  const isSelected = createSelectionTest(snapshot, options)
  const selectedCharts = charts.filter(chart => isSelected({ source: 'chart', path: chart.path, files: chart.files }))
  const openCharts = charts.filter(chart => openFile !== undefined && isFileOfChart(chart, openFile))
  const hasSelection = selectedCharts.length > 0 || outermost.some(isSelected)
  const built = hasSelection ? outermost : yield* withIncludedKustomizations(snapshot, outermost, query)
  const choice = toReleaseChoice(options)
  const releases = yield* renderChartsFor(query, choice, {
    charts: selectedCharts.length > 0 ? selectedCharts : charts,
    built,
    needed: [...selectedCharts, ...openCharts],
    isNarrowed: hasSelection || built.some(({ files }) => openFile !== undefined && files.has(openFile)),
  })
  const deployments = [...built, ...(yield* mapTask(releases, release => withOpenTemplate(release, openFile)))]
  if (hasSelection) return { deployments, selected: deployments.filter(isSelected), openFile }
  const search = { deployments, includedCharts, choice, nameOf: snapshot.nameOf }
  return { deployments: yield* withMissingAccount(query, search), selected: [], openFile }
}

type SelectionTest = (deployment: Pick<Deployment, 'source' | 'path' | 'files'>) => boolean

/**
 * Tests whether the user has selected a deployment: by its name, by options such as --helm, by passing the output of a
 * build, or by giving a single file.
 */
function createSelectionTest(snapshot: Snapshot, { deployment }: ExplainOptions): SelectionTest {
  const name =
    typeof deployment === 'object' ? (deployment.name ?? deployment.helm ?? deployment.kustomize) : deployment
  if (name !== undefined) return ({ path }) => path === folderPath(name) || snapshot.nameOf(path) === name
  const { settings, files } = snapshot
  if (settings.input === 'options' || [...files.values()].some(({ outputOf }) => outputOf))
    return ({ source }) => source !== 'files'
  if (typeof settings.input === 'object') {
    const path = resolvePath(settings.input.file)
    return deployment => deployment.files.has(path)
  }
  return () => settings.input === undefined && files.size === 1
}

/** Whoever edits a file that is switched off wants answers with it. */
const withOpenFile = memoizeByObject((deployment: Deployment) =>
  memoizeLast((path: string): Deployment => {
    const parts = deployment.resources.flatMap(({ object, optional }) =>
      optional !== undefined && resolvePath(object.uri) === path ? optional : [],
    )
    return parts.length === 0 && isSwitchedOn(deployment)
      ? deployment
      : { ...deployment, isSwitchedOff: false, openParts: [...new Set(parts)] }
  }),
)

/** The same for a template that the values switch off. */
function* withOpenTemplate(release: ChartDeployment, openFile: string | undefined): Task<Deployment> {
  const template = release.silent.find(({ path }) => path === openFile)
  const switched = template && (yield* release.withTemplate(template))
  return switched?.deployment ?? release
}
