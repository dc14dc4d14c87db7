/** Turns what scripts, jobs and helmfiles install into targets. */

import type { TargetDefinition } from '../../api/target.ts'
import { createReuse, type Reuse } from '../../base/reuse.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { destinationOf, type Gap, IN_ALL_NAMESPACES, IN_TARGET, scopeOfDestination } from '../../cluster/gap.ts'
import type { Chart } from '../../helm/render/chart.ts'
import { INSTALLER_READERS } from '../../installers/index.ts'
import type { Installation, InstalledRelease, Unknown } from '../../installers/installation.ts'
import { lineAt, lineStartsOf } from '../../yaml/lines.ts'
import {
  createOpenChart,
  defaultReleaseName,
  describeInstalledRelease,
  type InstallableChart,
} from '../charts/chart-target.ts'
import { findDecidingValues, inputsOfDecidingValues, inputsOfUnknown } from '../charts/deciding-values.ts'
import { folderPath, joinPath } from '../files/paths.ts'
import type { Project } from '../project/project.ts'
import { isInstallerOfTest, type TestDataSettings } from '../project/test-data.ts'
import { inputsOfValues, versionInput } from '../targets/gap-inputs.ts'
import { listReleases } from '../targets/resource.ts'
import { nameSource } from '../targets/source-name.ts'
import { isEnabled, type Target } from '../targets/target.ts'
import type { Applied } from './application.ts'
import { installChart } from './releases.ts'

export interface Installations {
  /** One for each installation, with the releases whose names and namespaces are known. */
  targets: readonly Target[]
  /** The other releases. A query fills in what they leave open. */
  openCharts: readonly InstallableChart[]
  /** The folders of the charts that another tool than the command `helm` installs or switches off. */
  managedFolders: ReadonlySet<string>
}

interface InstallationSettings extends TestDataSettings {
  kubernetesVersion: string
  entryPoints: readonly Target[]
  /** If set, only the installations count that a definition names in `kustomize`, as the editor's selection does. */
  targets?: readonly TargetDefinition[] | undefined
  isIgnored?: ((uri: string) => boolean) | undefined
}

interface Context {
  project: Project
  kubernetesVersion: string
  installation: Installation
  /** The releases of Flux and Argo CD, as NAMESPACE/NAME. */
  adopted: ReadonlySet<string>
  /** This installation's cache. */
  reuse: Reuse
}

/** A release with its chart, which is undefined if that is remote and not downloaded. */
interface Resolved {
  release: InstalledRelease
  chart: Chart | undefined
  /** Unique in its installation. */
  key: string
}

export function* findInstallations(
  project: Project,
  settings: InstallationSettings,
  reuse: Reuse,
): Task<Installations> {
  const installations = readInstallations(project, settings)
  const enabledFolders = new Set(
    installations.flatMap(({ releases }) => releases.filter(({ isDisabled }) => !isDisabled)).flatMap(listFolders),
  )
  const adopted = new Set(
    installations.length > 0 ? settings.entryPoints.filter(isEnabled).flatMap(listReleaseNames) : [],
  )
  const results = yield* mapTask(installations, function* (installation) {
    const context = {
      project,
      ...settings,
      installation,
      adopted,
      reuse: reuse(`installation ${installation.name}`, [], createReuse),
    }
    // A release that is switched off only matters if its chart would otherwise seem to be installed with its defaults.
    const releases = installation.releases.filter(
      release =>
        !release.isDisabled ||
        listFolders(release).some(folder => !enabledFolders.has(folder) && enabledFolders.add(folder)),
    )
    const resolved = resolveCharts(releases, project)
    return {
      target: yield* buildTarget(
        resolved.filter(each => !isOpen(each)),
        context,
      ),
      openCharts: resolved.flatMap(each => (each.chart && isOpen(each) ? toOpenChart(each, each.chart, context) : [])),
    }
  })
  return {
    targets: results.flatMap(({ target }) => target ?? []),
    openCharts: results.flatMap(({ openCharts }) => openCharts),
    managedFolders: new Set(
      installations.flatMap(({ tool, releases }) => (tool === 'helmfile' ? releases.flatMap(listFolders) : [])),
    ),
  }
}

/** An installation for a test never replaces that for production, or the chart's defaults. */
function readInstallations(
  { files, fileAt, charts, kustomizationAt }: Project,
  settings: InstallationSettings,
): Installation[] {
  const { targets, isIgnored, repository = '' } = settings
  const selected = targets
    ?.flatMap(({ kustomize }) => (kustomize === undefined ? [] : folderPath(kustomize)))
    .filter(path => !kustomizationAt(path))
  if (selected?.length === 0) return []
  const view = {
    files: files.filter(({ path }) => !charts.isOfChart(path)),
    fileAt,
    chartFolders: charts.folders,
    root: repository,
    join: joinPath,
  }
  return INSTALLER_READERS.flatMap(read => read(view))
    .filter(({ name }) => selected?.some(path => `${path}:`.startsWith(`${name}:`)) ?? true)
    .filter(
      ({ name, alternatives = name, createsCluster }) => !createsCluster && !isInstallerOfTest(alternatives, settings),
    )
    .filter(({ file }) => !isIgnored?.(fileAt(file.path)?.uri ?? ''))
}

const listReleaseNames = ({ gaps, releases = [] }: Target): string[] => [
  ...gaps.map(gap => `${destinationOf(gap)}/${gap.applicationName}`),
  ...releases.map(({ release }) => `${release.namespace}/${release.name}`),
]

function listFolders({ chart }: InstalledRelease): readonly string[] {
  if (chart.type === 'remote') return []
  return chart.type === 'local' ? [chart.folder] : chart.folders
}

function resolveCharts(releases: readonly InstalledRelease[], { charts }: Project): Resolved[] {
  const counts = new Map<string, number>()
  return releases.flatMap(release => {
    const { chart: reference, name, values } = release
    // A command that only may be for a chart, and has no known values, says nothing about it.
    if (reference.type === 'unknown' && values.length === 0) return []
    const loaded =
      reference.type === 'remote'
        ? [charts.downloaded(reference.source)]
        : listFolders(release).flatMap(folder => charts.at(folder) ?? [])
    return loaded
      .filter(chart => chart?.name !== '' || reference.type === 'local')
      .map(chart => {
        const chartName = reference.type === 'remote' ? reference.name : (chart?.name ?? '')
        const key = reference.type === 'unknown' ? chartName : (name ?? chartName)
        const count = (counts.get(key) ?? 0) + 1
        counts.set(key, count)
        return { release, chart, key: count === 1 ? key : `${key}-${count}` }
      })
  })
}

const isOpen = ({ release, chart }: Resolved): boolean =>
  chart !== undefined &&
  !release.isDisabled &&
  (release.name === undefined || release.namespace === undefined || release.chart.type === 'unknown')

/** Returns what both kinds of release are rendered with. */
function describe({ release, key }: Resolved, chart: Chart, { project, installation }: Context) {
  const { origin, values, editableFile } = release
  const fileName = project.pathFromConfiguration(origin.file.path)
  const line = lineAt(lineStartsOf(origin.file.text()), origin.start) + 1
  const paths = [
    installation.file.path,
    ...installation.inputs,
    ...values.flatMap(layer => ('file' in layer ? layer.file.path : [])),
  ]
  const files = paths.flatMap(path => project.fileAt(path) ?? [])
  return {
    title: `release ${key}`,
    description: `as ${fileName}:${line} installs it`,
    findUnknown() {
      const unknown = findDecidingValues(chart, release, fileName)
      return { unknown, unknownInputs: unknown.length > 0 ? inputsOfDecidingValues(chart, release) : [] }
    },
    installer: { editableFile },
    files,
    inputs: [
      chart,
      ...files,
      release.name,
      release.namespace,
      editableFile,
      ...release.unknown.map(({ text }) => text),
    ],
  }
}

const identify = ({ name, alternatives = name }: Installation) => ({ name, alternatives })

function toOpenChart(resolved: Resolved, chart: Chart, context: Context): InstallableChart {
  const { project, installation, reuse } = context
  const { release, key } = resolved
  const { findUnknown, inputs, ...fields } = describe(resolved, chart, context)
  return reuse(`open ${key}`, [...inputs, ...project.assumeEmpty], () => {
    const definition = {
      name: `${installation.name}:${key}`,
      helm: chart.folder,
      release: release.name,
      namespace: release.namespace,
    }
    const open = {
      ...fields,
      installation: identify(installation),
      values: release.values,
      ...findUnknown(),
    }
    return createOpenChart(chart, definition, open, project)
  })
}

function* buildTarget(releases: readonly Resolved[], context: Context): Task<Target | undefined> {
  const { installation, project, reuse } = context
  if (releases.length + installation.unread.length === 0) return undefined
  const builds = yield* mapTask(releases, release => buildRelease(release, context))
  const ownPaths = [installation.file.path, ...installation.inputs]
  return reuse('target', [...builds, ...ownPaths.map(project.fileAt)], () => ({
    source: 'installation',
    path: installation.name,
    installation: identify(installation),
    files: new Set([...ownPaths, ...builds.flatMap(({ files }) => files)]),
    resources: builds.flatMap(({ resources }) => resources),
    gaps: [...installation.unread.map(toUnreadGap), ...builds.flatMap(({ gaps }) => gaps)],
    releases: listReleases(builds),
    assumptions: [],
  }))
}

function* buildRelease(resolved: Resolved, context: Context): Task<Applied> {
  const { release, chart, key } = resolved
  const reuse = context.reuse(`release ${key}`, [], createReuse)
  if (!chart) {
    const files = release.values.flatMap(layer => ('file' in layer ? layer.file : []))
    const inputs = [context.installation.file, ...context.installation.inputs.map(context.project.fileAt), ...files]
    return reuse('gap', [...inputs, context.adopted.has(`${release.namespace}/${key}`)], () => ({
      resources: [],
      gaps: toRemoteGaps(resolved, context),
      files: files.map(({ path }) => path),
    }))
  }
  const { findUnknown, inputs, title, description, installer } = describe(resolved, chart, context)
  const { name = defaultReleaseName(chart), namespace = 'default', values, skipCrds } = release
  const settings = {
    name,
    namespace,
    values,
    skipCrds,
    title,
    installer,
    inputs,
    ...reuse('unknown', inputs, findUnknown),
    assumed: [describeInstalledRelease(chart, description, { name, namespace })],
  }
  const applied = yield* installChart(chart, settings, { ...context, reuse })
  if (!release.isDisabled) return applied
  return reuse('disabled', [applied], () => ({
    ...applied,
    resources: applied.resources.map(resource => ({ ...resource, optional: chart.folder })),
    gaps: [],
  }))
}

function toRemoteGaps({ release, key }: Resolved, { project, adopted }: Context): Gap[] {
  const { chart, namespace = 'default', values, unknown, origin } = release
  if (chart.type !== 'remote') return []
  return [
    {
      id: `chart of release ${namespace}/${key}`,
      reason: `the chart of release ${namespace}/${key} in ${project.pathFromConfiguration(origin.file.path)} (not in these files)`,
      name: nameSource({ type: 'chart', name: chart.name }),
      applicationName: key,
      cause: { type: 'remote', source: chart.source },
      // A script often installs a release once, until Flux or Argo CD takes it over. Only a diff then reads this gap.
      scope: adopted.has(`${namespace}/${key}`) ? { ...IN_TARGET, kinds: [] } : scopeOfDestination(namespace),
      inputs: [
        versionInput(chart.version),
        { name: 'chart', text: `${chart.source?.repository}/${chart.name}` },
        ...inputsOfUnknown(unknown),
        ...inputsOfValues(values),
      ],
    },
  ]
}

const toUnreadGap = (part: Unknown): Gap => ({
  id: `unread ${part.title}`,
  reason: `the releases of ${part.title}`,
  cause: { type: 'unsupported' },
  scope: IN_ALL_NAMESPACES,
  inputs: inputsOfUnknown([part]),
})
