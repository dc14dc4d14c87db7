/**
 * Finds the deployments of a snapshot. Each source of deployments has a function here that returns `Deployment`s. The
 * output of kubectl or Helm, and so a live cluster, is a file of its own.
 */

import type { DeploymentDefinition } from '../api/deployment.ts'
import { groupBy } from '../base/group-by.ts'
import { memoize, memoizeByObject, once } from '../base/memoize.ts'
import { createReuse, type Reuse } from '../base/reuse.ts'
import { flatMapTask, mapTask, onceTask, runSync, type Task } from '../base/task.ts'
import { createBudget } from '../helm/failure.ts'
import { inDefaultNamespace } from '../objects/applied-to.ts'
import { createObject } from '../objects/object.ts'
import { type InstallableChart, installableChart } from './charts/chart-deployment.ts'
import { topCharts } from './charts/find-charts.ts'
import { combine } from './combinations.ts'
import type { Deployment } from './deployment.ts'
import { findEntryPoints } from './gitops/entry-points.ts'
import { withGaps } from './gitops/read-applications.ts'
import { isInside, readRepository } from './gitops/repository.ts'
import { groupFiles } from './gitops/starts.ts'
import { createBuilder } from './kustomize/build.ts'
import { folderPath, pathOf } from './kustomize/kustomization.ts'
import { type Project, pathsOf } from './kustomize/project.ts'
import { gapsOfUnread, objectsFrom } from './kustomize/resource.ts'

export interface Deployments {
  /** Without charts, which are only rendered when they are needed. */
  all: readonly Deployment[]
  /** If there are entry points, only these. */
  deployed: readonly Deployment[]
  /** Those that nothing else takes in. */
  charts(): readonly InstallableChart[]
  /** Sets of deployments that can share a cluster. */
  sets: readonly (readonly Deployment[])[]
  /** Whether each deployment is in a set. */
  isComplete: boolean
  /** The same object as long as there are the same deployments in the same sets. It keeps their clusters. */
  layout: Reuse
}

export interface DeploymentSettings {
  /** They replace the search for kustomizations and charts. */
  deployments?: readonly DeploymentDefinition[] | undefined
  /** For the charts that entry points install. */
  kubernetesVersion?: string | undefined
}

/** `structure` is the same as long as no object is added, removed or renamed. */
export function* findDeployments(
  project: Project,
  settings: DeploymentSettings,
  structure: object,
  reuse: Reuse,
): Task<Deployments> {
  const { deployments: definitions } = settings
  const repository = once(() => reuse('repository', [structure], () => readRepository(project)))
  const entries = yield* findEntryPoints(project, repository, settings, reuse)
  const followed = [...entries.deployed, ...entries.unused]
  const isReached = (path: string) => followed.some(({ files }) => files.has(path))
  const findOthers = onceTask(function* () {
    const built = [
      ...(yield* buildOverlays(project, definitions, isReached, reuse)),
      ...outputsIn(project),
      ...unknownDefinitions(project, definitions).map(unknownDeployment),
      ...(yield* readPlainFiles(project, isReached, structure, reuse)),
    ]
    const reading = once(() => ({ project, repository: repository(), budget: createBudget() }))
    const all = [...entries.unused, ...built.map(one => withGaps(one, reading, reuse))]
    const paths = JSON.stringify([...followed, ...built].map(({ path }) => path))
    const { sets, isComplete } = yield* reuse('sets', [structure, paths], () => onceTask(() => combine(all)))()
    const files = built.map(({ source, files }) => source === 'files' && [...files])
    return {
      all: [...entries.deployed, ...all],
      sets: [
        ...entries.deployed.map(one => [one]),
        ...(all.length > 0 || followed.length === 0 ? sets : []).map(set => set.flatMap(index => all[index] ?? [])),
      ],
      isComplete,
      layout: reuse('layout', [paths, JSON.stringify([files, sets])], createReuse),
    }
  })
  const charts = once(() => {
    const found = () => reuse('charts', [structure], () => topCharts(project.charts)).map(helm => ({ helm }))
    const named = definitions?.filter(({ helm }) => helm !== undefined)
    return (named ?? found())
      .flatMap(one => installableChart(one, named !== undefined, project, reuse) ?? [])
      .filter(({ chart, isNamed }) => isNamed || !chart.files.every(({ path }) => isReached(path)))
  })
  if (entries.deployed.length === 0) {
    const others = yield* findOthers()
    return { ...others, deployed: others.all, charts }
  }
  // Most questions need nothing that the entry points do not reach.
  const others = () => runSync(findOthers())
  const overlays = definitions ? yield* buildOverlays(project, definitions, isReached, reuse) : []
  return {
    deployed:
      overlays.length + outputsIn(project).length > 0
        ? others().all.filter(({ source }) => source !== 'files')
        : entries.deployed,
    charts,
    isComplete: true,
    get all() {
      return others().all
    },
    get sets() {
      return others().sets
    },
    get layout() {
      return others().layout
    },
  }
}

/** The folders of the definitions that have no kustomization, entry point or chart. */
export const unknownDefinitions = (project: Project, definitions: readonly DeploymentDefinition[] = []): string[] =>
  definitions.flatMap(({ kustomize, helm }) => {
    if (helm !== undefined) return project.charts.folders.has(folderPath(helm)) ? [] : helm
    if (kustomize === undefined || project.kustomizationAt(folderPath(kustomize))) return []
    return project.entryFiles().some(path => isInside(path, folderPath(kustomize))) ? [] : kustomize
  })

/** What kubectl or Helm has printed. */
const outputsIn = memoizeByObject(({ files, resourcesAt }: Project): Deployment[] =>
  files.flatMap(({ path, outputOf, cluster }) => {
    if (!outputOf) return []
    const { name, assumptions, namespace } = outputOf
    const resources = resourcesAt(path).map(one => {
      if (cluster) return { ...one, object: createObject({ ...one.object, isStored: true }) }
      return namespace === undefined ? one : { ...one, object: inDefaultNamespace(one.object, namespace) }
    })
    return { source: 'output', path: name, files: new Set([path]), resources, gaps: cluster?.gaps ?? [], assumptions }
  }),
)

const unknownDeployment = (path: string): Deployment => ({
  source: 'files',
  path,
  files: new Set(),
  resources: [],
  gaps: [objectsFrom(path)],
  assumptions: [],
})

function* readPlainFiles(project: Project, isReached: (path: string) => boolean, structure: object, reuse: Reuse) {
  const paths = project.plainFiles.filter(path => !isReached(path))
  const group = () =>
    flatMapTask(
      groupBy(paths, path => pathOf(path, '..')),
      ([folder, files]) => groupFiles(folder, files, project),
    )
  const folders = yield* reuse('folders', [structure, ...paths], () => onceTask(group))()
  return folders.map(({ path, files }): Deployment => {
    const resources = files.map(project.resourcesAt)
    const gaps = files.flatMap(file => gapsOfUnread(project.fileAt(file)))
    const own = { source: 'files', path, gaps, assumptions: [] } as const
    return reuse(`files ${path}`, [...resources, ...gaps], () => ({
      ...own,
      files: new Set(files),
      resources: resources.flat(),
    }))
  })
}

function buildOverlays(
  project: Project,
  definitions: readonly DeploymentDefinition[] | undefined,
  isReached: (path: string) => boolean,
  reuse: Reuse,
): Task<Deployment[]> {
  const build = createBuilder(project, reuse)
  const overlays = project.overlays.filter(({ object }) => !isReached(pathOf(object.uri)))
  return mapTask(overlays, overlay => {
    const { folder, isComponent } = overlay
    const own = definitions?.find(({ kustomize }) => kustomize !== undefined && folderPath(kustomize) === folder)
    const path = own?.name ?? folder
    const inputs = project.filesFor(overlay)
    return reuse(`overlay ${path}`, inputs, () =>
      onceTask(function* (): Task<Deployment> {
        const built = yield* build(overlay)
        const resources = built.resources.map(one => {
          const { namespace } = own ?? {}
          const placed = namespace === undefined ? one : { ...one, object: inDefaultNamespace(one.object, namespace) }
          return isComponent ? { optional: folder, ...placed } : placed
        })
        return { ...built, source: 'kustomization', path, files: new Set(pathsOf(inputs)), resources, assumptions: [] }
      }),
    )()
  })
}

/** Names deployments and their parts for people. URIs and absolute paths are shortened by the folder that all share. */
export function createNamer(paths: readonly string[]): (path: string) => string {
  const [first = ''] = paths
  const steps = /^\/|:/.test(first) ? first.split('/').slice(0, -1) : []
  while (!paths.every(path => path.startsWith(steps.map(step => `${step}/`).join('')))) steps.pop()
  const top = steps.map(step => `${step}/`).join('')
  return memoize(path => (`${path}/`.startsWith(top) ? path.slice(top.length) : path) || '.')
}
