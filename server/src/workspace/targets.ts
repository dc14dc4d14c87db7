/**
 * Finds the targets of a snapshot. Each source of targets has a function here that returns `Target`s. The
 * output of kubectl or Helm, and so a live cluster, is a file of its own.
 */

import type { TargetDefinition } from '../api/target.ts'
import { groupBy } from '../base/group-by.ts'
import { memoize, memoizeByObject } from '../base/memoize.ts'
import { createReuse, type Reuse } from '../base/reuse.ts'
import { flatMapTask, mapTask, onceTask, type Task } from '../base/task.ts'
import { formatMinor } from '../kubernetes/version.ts'
import { inDefaultNamespace } from '../objects/applied-to.ts'
import { createKubernetesObject } from '../objects/object.ts'
import { findInstallableChart, type InstallableChart } from './charts/chart-target.ts'
import { findTopCharts } from './charts/find-charts.ts'
import { type EntrySettings, findEntryPoints } from './gitops/entry-points.ts'
import { withApplications } from './gitops/installed-charts.ts'
import { isInsideFolder } from './gitops/repository.ts'
import { createKustomizeBuilder } from './kustomize/build.ts'
import { folderPath, type Kustomization, resolvePath } from './kustomize/kustomization.ts'
import { createGapForSource, gapsOfUnread, type Resource } from './kustomize/resource.ts'
import { resolveVersionRange } from './options.ts'
import { groupPlainFiles } from './plain-files.ts'
import { listInputPaths, type Project } from './project.ts'
import type { Target } from './target.ts'
import { embeddedInFiles } from './target.ts'
import { groupAllTargets, type TargetGroup } from './target-selection/conflicts.ts'
import { preloadObjects } from './target-selection/participants.ts'

export interface Targets {
  /** The entry points, and then the other targets that nothing includes. Without charts. */
  built: readonly Target[]
  /** The charts that nothing else includes. They are only rendered when they are needed. */
  charts: readonly InstallableChart[]
  /** The charts that a kustomization or an application installs. */
  includedCharts: readonly InstallableChart[]
  /** Builds a kustomization that another one includes, as if it were applied alone. */
  buildIncluded(kustomization: Kustomization): Task<Target>
  /** The built targets in groups that can share a cluster, so that each is in at least one. For check and diff. */
  grouped(): Task<GroupedTargets>
}

export interface GroupedTargets {
  groups: readonly TargetGroup[]
  /** The same object as long as there are the same targets in the same groups. It keeps their clusters. */
  layout: Reuse
}

export interface TargetSettings {
  /** They replace the search for kustomizations and charts. */
  targets?: readonly TargetDefinition[] | undefined
  /** For the charts that entry points install. */
  kubernetesVersion?: string | undefined
}

/**
 * Finds everything that can be applied: entry points, overlays, charts and plain files. `structure` is a token that
 * stays the same as long as no object is added, removed or renamed.
 */
export function* findTargets(
  project: Project,
  settings: TargetSettings,
  structure: object,
  reuse: Reuse,
): Task<Targets> {
  const { targets: definitions } = settings
  const kubernetesVersion = formatMinor(resolveVersionRange(settings.kubernetesVersion).to)
  const { entryPoints, tools } = yield* findEntryPoints(project, { definitions, kubernetesVersion, structure }, reuse)
  const isReached = (path: string) => entryPoints.some(({ files }) => files.has(path))
  const buildOverlay = createOverlayBuilder(project, { definitions, kubernetesVersion }, reuse)
  const overlays = yield* mapTask(
    project.overlays.filter(({ object }) => !isReached(resolvePath(object.uri))),
    buildOverlay,
  )
  const rest = [
    ...overlays,
    ...listOutputTargets(project),
    ...findUnknownDefinitions(project, definitions).map(createUnknownTarget),
    ...(yield* readPlainFiles(project, isReached, structure, reuse)),
  ]
  const built = [...entryPoints, ...(yield* mapTask(rest, target => withApplications(target, tools, reuse)))]
  const isIncluded = (path: string) => isReached(path) || overlays.some(({ files }) => files.has(path))
  const charts = yield* listCharts(project, definitions, structure, reuse)
  const isInstalled = ({ chart, isNamed }: InstallableChart) =>
    !isNamed && chart.files.every(({ path }) => isIncluded(path))
  const includedCharts = charts.filter(isInstalled)
  return {
    built,
    charts: charts.filter(chart => !includedCharts.includes(chart)),
    includedCharts,
    *buildIncluded(kustomization) {
      return yield* withApplications(yield* buildOverlay(kustomization), tools, reuse)
    },
    grouped: onceTask(() => groupBuiltTargets(built, structure, reuse)),
  }
}

/** The charts that the user names, or else all top-level charts. */
function* listCharts(
  project: Project,
  definitions: readonly TargetDefinition[] | undefined,
  structure: object,
  reuse: Reuse,
): Task<InstallableChart[]> {
  const named = definitions?.filter(({ helm }) => helm !== undefined)
  const searched = named
    ? []
    : yield* reuse('charts', [structure], () => onceTask(() => findTopCharts(project.charts)))()
  return yield* flatMapTask(named ?? searched.map(helm => ({ helm })), definition => {
    const chart = findInstallableChart(definition, named !== undefined, project, reuse)
    return chart ? [chart] : []
  })
}

/** Edits within objects do not change the groups, so they are kept as indexes until the structure changes. */
function* groupBuiltTargets(built: readonly Target[], structure: object, reuse: Reuse): Task<GroupedTargets> {
  yield* preloadObjects(built)
  const paths = JSON.stringify(built.map(({ path }) => path))
  const findIndexes = function* () {
    const indexes = new Map(built.map((target, index) => [target, index]))
    return (yield* groupAllTargets(built)).map(group => group.flatMap(target => indexes.get(target) ?? []))
  }
  const indexes = yield* reuse('groups', [structure, paths], () => onceTask(findIndexes))()
  const plainFiles = built.map(({ source, files }) => source === 'files' && [...files])
  return {
    groups: indexes.map(group => group.flatMap(index => built[index] ?? [])),
    layout: reuse('layout', [paths, JSON.stringify([plainFiles, indexes])], createReuse),
  }
}

/** The folders of the definitions that have no kustomization, entry point or chart. */
export const findUnknownDefinitions = (project: Project, definitions: readonly TargetDefinition[] = []): string[] =>
  definitions.flatMap(({ kustomize, helm }) => {
    if (helm !== undefined) return project.charts.folders.has(folderPath(helm)) ? [] : helm
    if (kustomize === undefined || project.kustomizationAt(folderPath(kustomize))) return []
    return project.entryFiles().some(path => isInsideFolder(path, folderPath(kustomize))) ? [] : kustomize
  })

/** What kubectl or Helm has printed. */
const listOutputTargets = memoizeByObject(({ files, resourcesAt }: Project): Target[] =>
  files.flatMap(({ path, outputOf, cluster }) => {
    if (!outputOf) return []
    const { name, assumptions, namespace } = outputOf
    const resources = resourcesAt(path).map(resource => {
      if (cluster) return { ...resource, object: createKubernetesObject({ ...resource.object, isStored: true }) }
      return namespace === undefined
        ? resource
        : { ...resource, object: inDefaultNamespace(resource.object, namespace) }
    })
    return { source: 'output', path: name, files: new Set([path]), resources, gaps: cluster?.gaps ?? [], assumptions }
  }),
)

const createUnknownTarget = (path: string): Target => ({
  source: 'files',
  path,
  files: new Set(),
  resources: [],
  gaps: [createGapForSource(path, { type: 'unsupported' })],
  assumptions: [],
})

/** Makes targets of the files that no kustomization, chart or application reaches. Files are grouped by folder. */
function* readPlainFiles(project: Project, isReached: (path: string) => boolean, structure: object, reuse: Reuse) {
  const paths = project.plainFiles.filter(path => !isReached(path))
  const group = () =>
    flatMapTask(
      groupBy(paths, path => resolvePath(path, '..')),
      ([folder, files]) => groupPlainFiles(folder, files, project),
    )
  const folders = yield* reuse('folders', [structure, ...paths], () => onceTask(group))()
  return yield* flatMapTask(folders, ({ path, files }): Target[] => {
    const resources = files.map(project.resourcesAt)
    const gaps = files.flatMap(file => gapsOfUnread(project.fileAt(file)))
    const common = { source: 'files', path, gaps, assumptions: [] } as const
    return [
      reuse(`files ${path}`, [...resources, ...gaps], () => ({
        ...common,
        files: new Set(files),
        resources: resources.flat(),
        embedded: embeddedInFiles(files, project),
      })),
    ]
  })
}

/** Returns a function that builds a kustomization as a target. */
function createOverlayBuilder(
  project: Project,
  { definitions, kubernetesVersion }: Omit<EntrySettings, 'structure'>,
  reuse: Reuse,
): (overlay: Kustomization) => Task<Target> {
  const build = createKustomizeBuilder(project, kubernetesVersion, reuse)
  return overlay => {
    const definition = definitions?.find(
      ({ kustomize }) => kustomize !== undefined && folderPath(kustomize) === overlay.folder,
    )
    const path = definition?.name ?? overlay.folder
    const inputs = project.filesFor(overlay)
    function* deploy(): Task<Target> {
      const built = yield* build(overlay)
      const files = new Set(listInputPaths(inputs))
      return {
        assumptions: [],
        ...built,
        source: 'kustomization',
        path,
        files,
        resources: built.resources.map(resource => placeResource(resource, overlay, definition?.namespace)),
        embedded: embeddedInFiles(files, project),
        isDisabled: overlay.isComponent,
      }
    }
    return reuse(`overlay ${path}`, inputs, () => onceTask(deploy))()
  }
}

/** The objects of a component that nothing uses are disabled. */
function placeResource(
  resource: Resource,
  { folder, isComponent }: Kustomization,
  namespace: string | undefined,
): Resource {
  const placed =
    namespace === undefined ? resource : { ...resource, object: inDefaultNamespace(resource.object, namespace) }
  return isComponent ? { optional: folder, ...placed } : placed
}

/** Names targets and their parts for people. URIs and absolute paths are shortened by the folder that all share. */
export function createTargetNamer(paths: readonly string[]): (path: string) => string {
  const [first = ''] = paths
  const steps = /^\/|:/.test(first) ? first.split('/').slice(0, -1) : []
  while (!paths.every(path => path.startsWith(steps.map(step => `${step}/`).join('')))) steps.pop()
  const top = steps.map(step => `${step}/`).join('')
  return memoize(path => (`${path}/`.startsWith(top) ? path.slice(top.length) : path.replace(/^untitled:/, '')) || '.')
}
