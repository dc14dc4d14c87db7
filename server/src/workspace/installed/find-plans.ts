/** Turns what scripts, jobs and helmfiles install into targets. */

import type { HclParser } from '../../api/hcl.ts'
import type { TargetDefinition } from '../../api/target.ts'
import { chartNameOfArchive } from '../../base/archive-names.ts'
import { createReuse, type Reuse } from '../../base/reuse.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { needsHclParser } from '../../base/terraform-resources.ts'
import { destinationOf } from '../../cluster/gap.ts'
import { buildCallGraph } from '../../helm/analysis/call-graph.ts'
import type { Chart } from '../../helm/render/chart.ts'
import type { ChartReference, DeclaredResource, InstalledRelease, InstallPlan } from '../../installers/plan.ts'
import type { InstallableChart } from '../charts/chart-target.ts'
import { listAccessReaders } from '../charts/policy-lines.ts'
import { withUnknownWords } from '../charts/template-words.ts'
import { folderPath, joinPath } from '../files/paths.ts'
import type { Project } from '../project/project.ts'
import { isSamplePath, type TestDataSettings } from '../project/test-data.ts'
import { isEnabled, type Target } from '../targets/target.ts'
import { withoutImageTags } from './image-tags.ts'
import { loadInstalledArchive } from './installed-archives.ts'
import {
  buildPlan,
  findKnownNamespace,
  identifyPlan,
  listValuesPaths,
  type ResolvedRelease,
  toOpenChart,
} from './installed-releases.ts'
import { runInstallerReaders } from './reused-plans.ts'

export interface BuiltPlans {
  /** One for each plan, with the releases whose names and namespaces are known. */
  targets: readonly Target[]
  /** The other releases. A query fills in what they leave open. */
  openCharts: readonly InstallableChart[]
  /** The folders of the charts that another tool than the command `helm` installs or switches off. */
  managedFolders: ReadonlySet<string>
  /** The manifests that an installer applies, or fills in as templates. They are not plain files. */
  manifestPaths: ReadonlySet<string>
  /** The resources that installers declare, also those that they turn off. */
  declarations: readonly InstalledDeclaration[]
}

export type InstalledDeclaration = DeclaredResource & { plan: string }

interface PlanSettings extends TestDataSettings {
  kubernetesVersion: string
  hclParser?: HclParser | undefined
  entryPoints: readonly Target[]
  /** If set, only the plans count that a definition names in `kustomize`, as the editor's selection does. */
  targets?: readonly TargetDefinition[] | undefined
  only?: 'configured' | 'selected' | undefined
  isIgnored?: ((uri: string) => boolean) | undefined
  skipsOtherCharts?: boolean | undefined
}

type ReaderSettings = Omit<PlanSettings, 'kubernetesVersion' | 'entryPoints'>

export function* findPlans(project: Project, settings: PlanSettings, reuse: Reuse): Task<BuiltPlans> {
  const plans = yield* readPlans(project, settings, reuse)
  const enabledFolders = new Set(
    plans.flatMap(({ releases }) => releases.filter(({ isDisabled }) => !isDisabled)).flatMap(listFolders),
  )
  const adopted = new Set(plans.length > 0 ? settings.entryPoints.filter(isEnabled).flatMap(listReleaseNames) : [])
  const uses = Map.groupBy(
    plans.flatMap(({ releases }) => [...new Set(releases.flatMap(listValuesPaths))]),
    path => path,
  )
  const sharedPaths = new Set([...uses].flatMap(([path, { length }]) => (length > 1 ? path : [])))
  const results = yield* mapTask(plans, function* (plan) {
    const context = {
      project,
      ...settings,
      plan,
      adopted,
      sharedPaths,
      reuse: reuse(`plan ${plan.name}`, [], createReuse),
    }
    // A release that is switched off only matters if its chart would otherwise seem to be installed with its defaults.
    const releases = plan.releases.filter(
      release =>
        !release.isDisabled ||
        listFolders(release).some(folder => !enabledFolders.has(folder) && enabledFolders.add(folder)),
    )
    const resolved = resolveCharts(releases, project)
    return {
      target: yield* buildPlan(
        resolved.filter(each => !isOpen(each)),
        context,
      ),
      openCharts: resolved.flatMap(each => (each.chart && isOpen(each) ? toOpenChart(each, each.chart, context) : [])),
    }
  })
  return {
    targets: results.flatMap(({ target }) => target ?? []),
    openCharts: results.flatMap(({ openCharts }) => openCharts),
    manifestPaths: new Set(plans.flatMap(({ manifests, inputs }) => (manifests ? inputs : []))),
    declarations: plans.flatMap(({ name, declarations = [] }) =>
      declarations.map(resource => ({ ...resource, plan: name })),
    ),
    managedFolders: new Set(
      plans.flatMap(({ replacesDefaults, releases }) => (replacesDefaults ? releases.flatMap(listFolders) : [])),
    ),
  }
}

/** Lists the files that any installer reads, without building what it installs. */
export function* listPathsOfInstallers(project: Project, settings: ReaderSettings): Task<string[]> {
  const plans = yield* readPlans(project, { ...settings, targets: undefined }, createReuse())
  return plans.flatMap(plan => [...identifyPlan(plan).usedPaths])
}

/** A plan for a test never replaces that for production, or the chart's defaults. */
function* readPlans(
  { files, fileAt, charts, kustomizationAt }: Project,
  settings: ReaderSettings,
  reuse: Reuse,
): Task<InstallPlan[]> {
  const { targets, only, isIgnored, repository = '' } = settings
  const selected = targets
    ?.flatMap(({ kustomize }) => (kustomize === undefined ? [] : folderPath(kustomize)))
    .filter(path => !kustomizationAt(path))
  if (selected?.length === 0 && (only !== 'configured' || !files.some(needsHclParser))) return []
  const view = {
    files: files.filter(({ path }) => !charts.isOfChart(path)),
    fileAt,
    chartFolders: charts.folders,
    root: repository,
    join: joinPath,
    isForTest: (path: string) => isSamplePath(path, settings),
    canDecideAccess(folder: string, keys: readonly string[]) {
      const chart = charts.at(folder)
      return chart !== undefined && listAccessReaders(keys, buildCallGraph(chart.loaded)).length > 0
    },
    hclParser: settings.hclParser,
  }
  return (yield* runInstallerReaders(view, reuse))
    .flatMap(plan => {
      if (selected?.some(path => `${path}:`.startsWith(`${plan.name}:`)) ?? true) return plan
      return only === 'configured' && plan.manifests ? withoutReleases(plan) : []
    })
    .filter(({ name, alternatives = name, createsCluster }) => !createsCluster && !isSamplePath(alternatives, settings))
    .filter(({ file }) => !isIgnored?.(fileAt(file.path)?.uri ?? ''))
    .map(plan => withoutImageTags(plan, view))
    .map(plan => (settings.skipsOtherCharts ? withOnlyCharts(plan, charts.folders) : plan))
}

/** The values files of the other releases stay in use, so that they are not tried for these charts. */
const withOnlyCharts = (plan: InstallPlan, folders: ReadonlySet<string>): InstallPlan => ({
  ...plan,
  inputs: [...plan.inputs, ...plan.releases.flatMap(listValuesPaths)],
  releases: plan.releases.filter(release => listFolders(release).some(folder => folders.has(folder))),
})

/** Configured targets replace the releases of an installer. Its other objects still join them, as plain files do. */
const withoutReleases = (plan: InstallPlan): InstallPlan => ({ ...plan, releases: [] })

const listReleaseNames = ({ gaps, releases = [] }: Target): string[] => [
  ...gaps.map(gap => `${destinationOf(gap)}/${gap.applicationName}`),
  ...releases.map(({ release }) => `${release.namespace}/${release.name}`),
]

function listFolders({ chart }: InstalledRelease): readonly string[] {
  if (chart.type === 'local') return [chart.folder]
  return chart.type === 'unknown' ? chart.folders : []
}

/** An item is undefined for a chart that is a gap. */
function loadCharts(release: InstalledRelease, project: Project): (Chart | undefined)[] {
  const { chart: reference } = release
  if (reference.type === 'remote') return [project.charts.downloaded(reference.source)]
  if (reference.type !== 'archive') return listFolders(release).flatMap(folder => project.charts.at(folder) ?? [])
  const chart = loadInstalledArchive(reference, project)
  return ['reason' in chart ? undefined : chart]
}

function nameChart(reference: ChartReference, chart: Chart | undefined): string {
  if (reference.type === 'remote') return reference.name
  return chart?.name ?? (reference.type === 'archive' ? chartNameOfArchive(reference.pattern) || 'archive' : '')
}

function resolveCharts(releases: readonly InstalledRelease[], project: Project): ResolvedRelease[] {
  const counts = new Map<string, number>()
  return releases.flatMap(written => {
    const release = { ...written, values: written.values.map(withUnknownWords) }
    const { chart: reference, name, values } = release
    // A command that only may be for a chart, and has no known values, says nothing about it.
    if (reference.type === 'unknown' && values.length === 0) return []
    return loadCharts(release, project)
      .filter(chart => chart?.name !== '' || reference.type === 'local' || reference.type === 'archive')
      .map(chart => {
        const chartName = nameChart(reference, chart)
        const key = reference.type === 'unknown' ? chartName : (name ?? chartName)
        const count = (counts.get(key) ?? 0) + 1
        counts.set(key, count)
        return { release, chart, key: count === 1 ? key : `${key}-${count}` }
      })
  })
}

const isOpen = ({ release, chart }: ResolvedRelease): boolean =>
  chart !== undefined &&
  !release.isDisabled &&
  (release.name === undefined || findKnownNamespace(release) === undefined || release.chart.type === 'unknown')
