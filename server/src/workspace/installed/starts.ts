/**
 * Finds the places from which Flux or Argo CD may start to deploy a cluster. Such a start is a top-level kustomization,
 * folder, file or chart that contains Flux or Argo CD applications.
 */

import type { TargetDefinition } from '../../api/target.ts'
import { folderOfPath } from '../../base/file-names.ts'
import type { Reuse } from '../../base/reuse.ts'
import { completedTask, mapTask, onceTask, type Task } from '../../base/task.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { defaultReleaseName } from '../charts/chart-target.ts'
import { describeRelease } from '../charts/describe-release.ts'
import { findTopCharts } from '../charts/find-charts.ts'
import { installRelease } from '../charts/install.ts'
import { deployerKindOf } from '../files/deployers.ts'
import { folderPath, isInsideFolder, resolvePath } from '../files/paths.ts'
import { groupPlainFiles } from '../project/plain-files.ts'
import { isEntryFile, listInputPaths, type Project } from '../project/project.ts'
import { type Build, gapsOfUnread, listReleases } from '../targets/resource.ts'
import type { Applied } from './application.ts'
import { listManifestsBelow, withVariables } from './flux.ts'
import { type Tools, withPlacedGaps } from './follow.ts'

export interface Start {
  path: string
  /** Its files that can contain a Kustomization or an Application. */
  files: readonly string[]
  /** True for a file that is next to a kustomization but not included by it. */
  isLeftOut: boolean
  definition?: TargetDefinition
  /**
   * Only set for a chart. It makes the chart an entry point even if all its applications point to other repositories.
   */
  root?: string
  build(reuse: Reuse): Task<Applied>
}

/**
 * Finds the files and folders from which Flux or Argo CD can be bootstrapped. Starts that another start is likely to
 * reach come last, so that their own builds can be skipped.
 */
export function findStarts(tools: Tools, definitions: readonly TargetDefinition[] | undefined): Start[] {
  const { project, repository } = tools
  const applicationFiles = new Set(project.entryFiles())
  const startAt = (path: string, buildPaths: readonly string[]): Start => ({
    path,
    files: buildPaths
      .flatMap(buildPath => listIncludedPaths(buildPath, project))
      .filter(file => applicationFiles.has(file)),
    isLeftOut: project.isLeftOut(path),
    build: reuse => buildStartPaths(buildPaths, tools, reuse),
  })
  if (definitions)
    return definitions.flatMap(definition => {
      if (definition.kustomize === undefined) return []
      const folder = folderPath(definition.kustomize)
      const buildPaths = project.kustomizationAt(folder) ? [folder] : listManifestsBelow(folder, project, repository)
      const start = startAt(folder, buildPaths)
      return start.files.length > 0 ? { ...start, definition } : []
    })
  const folders = new Set(Array.from(applicationFiles, path => resolvePath(path, '..')))
  const plainFilesByFolder = Map.groupBy(
    project.plainFiles.filter(path => !project.isParked(path)),
    folderOfPath,
  )
  const starts = [
    ...project.overlays.flatMap(({ folder, isComponent }) => (isComponent ? [] : startAt(folder, [folder]))),
    ...[...plainFilesByFolder].flatMap(([folder, files]) =>
      folders.has(folder)
        ? groupPlainFiles(folder, files, project).map(group =>
            startAt(group.files.length === files.length ? folder : group.path, group.files),
          )
        : [],
    ),
    // The root application is often next to a kustomization, and is applied by hand.
    ...[...applicationFiles].filter(project.isLeftOut).map(path => startAt(path, [path])),
  ].filter(({ files }) => !files.every(project.isParked))
  // Paths that no application points to come first, and files that a kustomization omits come last.
  const rankOf = ({ path, isLeftOut }: Start) => (isLeftOut ? 2 : Number(repository.isTarget(path)))
  return starts.sort((a, b) => rankOf(a) - rankOf(b) || a.path.length - b.path.length)
}

/**
 * Finds the charts that render Argo CD Applications or Flux Kustomizations with their default values. `printed` lists
 * those objects.
 */
export function* findChartStarts(project: Project, kubernetesVersion: string, structure: object, reuse: Reuse) {
  const { charts, files, fileAt } = project
  const templates = files.filter(
    file => charts.isOfChart(file.path) && file.path.includes('templates/') && isEntryFile(file),
  )
  if (templates.length === 0) return []
  const folders = yield* reuse('charts', [structure], () => onceTask(() => findTopCharts(charts)))()
  const starts: (Start & { printed: KubernetesObject[] })[] = []
  for (const chart of folders.flatMap(folder => charts.at(folder) ?? [])) {
    const paths = templates.flatMap(({ path }) => (isInsideFolder(path, chart.folder) ? path : []))
    if (paths.length === 0) continue
    const release = { name: defaultReleaseName(chart), namespace: 'default', kubernetesVersion, values: [] }
    const installOnce = function* (): Task<Applied> {
      const { resources, gaps, releases, assumptions } = yield* installRelease(chart, release, fileAt)
      const assumed = [describeRelease(chart, [], [], release), ...assumptions]
      const files = chart.files.map(({ path }) => path)
      return withPlacedGaps({ resources, gaps, releases, assumptions: assumed, files })
    }
    const applied = yield* reuse(`chart start ${chart.folder}`, [chart], () => onceTask(installOnce))()
    const printed = applied.resources.flatMap(({ object }) => (deployerKindOf(object) ? object : []))
    const start = { path: chart.folder, root: chart.folder, files: paths, isLeftOut: false, printed }
    if (printed.length > 0) starts.push({ ...start, build: () => completedTask(applied) })
  }
  return starts
}

/** Lists a path and everything that its kustomization includes, recursively. Disabled files are omitted. */
function listIncludedPaths(path: string, project: Project): string[] {
  const paths = new Set([path])
  for (const path of paths) {
    const { resources = [], components = [] } = project.kustomizationAt(path) ?? {}
    for (const inner of [...resources, ...components]) paths.add(inner)
  }
  return [...paths]
}

/** Builds the kustomizations and plain files with which a cluster is bootstrapped, as one set of objects. */
function* buildStartPaths(paths: readonly string[], { project, build }: Tools, reuse: Reuse): Task<Applied> {
  const inputs = paths.flatMap(path => {
    const kustomization = project.kustomizationAt(path)
    return kustomization ? project.filesFor(kustomization) : (project.fileAt(path) ?? path)
  })
  const bootstrapBuild = yield* reuse('start', inputs, () =>
    onceTask(function* (): Task<Applied> {
      const builds = yield* mapTask(paths, function* (path): Task<Build> {
        const kustomization = project.kustomizationAt(path)
        return kustomization
          ? yield* build(kustomization)
          : { resources: project.resourcesAt(path), gaps: gapsOfUnread(project.fileAt(path)) }
      })
      const resources = builds.flatMap(built => built.resources)
      const gaps = builds.flatMap(built => built.gaps)
      return {
        resources,
        gaps,
        releases: listReleases(builds),
        generated: builds.flatMap(built => built.generated ?? []),
        files: listInputPaths(inputs),
      }
    }),
  )()
  return withPlacedGaps(yield* withVariables(bootstrapBuild, undefined, { reuse }))
}
