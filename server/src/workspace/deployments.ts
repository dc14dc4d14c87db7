/**
 * Finds the deployments of a snapshot. Each source of deployments has a function here that returns `Deployment`s. The
 * output of kubectl or Helm, and so a live cluster, is a file of its own.
 */

import type { DeploymentDefinition } from '../api/deployment.ts'
import { groupBy } from '../base/group-by.ts'
import { memoize, once } from '../base/memoize.ts'
import { createReuse, type Reuse } from '../base/reuse.ts'
import { flatMapTask, mapTask, onceTask, runSync, type Task } from '../base/task.ts'
import { inDefaultNamespace } from '../objects/applied-to.ts'
import { type InstallableChart, installableChart } from './charts/chart-deployment.ts'
import { topCharts } from './charts/find-charts.ts'
import { combine } from './combinations.ts'
import type { Deployment } from './deployment.ts'
import { createBuilder } from './kustomize/build.ts'
import { withTargetNamespaces } from './kustomize/deployers.ts'
import { folderPath, pathOf } from './kustomize/kustomization.ts'
import type { Project } from './kustomize/project.ts'
import { objectsFrom, withUnknownChange } from './kustomize/resource.ts'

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
  { deployments: definitions }: DeploymentSettings,
  structure: object,
  reuse: Reuse,
): Task<Deployments> {
  const folders = yield* reuse('folders', [structure], () => onceTask(() => groupPlainFiles(project)))()
  const plain = folders.map(({ path, files }): Deployment => {
    const resources = files.map(project.resourcesAt)
    const own = { source: 'files', path, gaps: [], assumptions: [] } as const
    return reuse(`files ${path}`, resources, () => ({ ...own, files: new Set(files), resources: resources.flat() }))
  })
  const unknown = unknownDefinitions(project, definitions).map(
    (path): Deployment => ({
      source: 'files',
      path,
      files: new Set(),
      resources: [],
      gaps: [objectsFrom(path)],
      assumptions: [],
    }),
  )
  const all = [...(yield* buildOverlays(project, definitions, reuse)), ...unknown, ...plain]
  const { sets, isComplete } = yield* reuse('sets', [structure], () => onceTask(() => combine(all)))()
  const layout = reuse('layout', [JSON.stringify([folders, all.map(({ path }) => path), sets])], createReuse)
  const charts = once(() => {
    const found = () => reuse('charts', [structure], () => topCharts(project.charts)).map(helm => ({ helm }))
    const named = definitions?.filter(({ helm }) => helm !== undefined)
    return (named ?? found()).flatMap(one => installableChart(one, named !== undefined, project, reuse) ?? [])
  })
  return {
    all,
    deployed: all,
    charts,
    sets: sets.map(set => set.flatMap(index => all[index] ?? [])),
    isComplete,
    layout,
  }
}

/** The folders of the definitions that have no kustomization or chart. */
export const unknownDefinitions = (project: Project, definitions: readonly DeploymentDefinition[] = []): string[] =>
  definitions.flatMap(({ kustomize, helm }) => {
    if (helm !== undefined) return project.charts.folders.has(folderPath(helm)) ? [] : helm
    return kustomize === undefined || project.kustomizationAt(folderPath(kustomize)) ? [] : kustomize
  })

function groupPlainFiles({ plainFiles, resourcesAt }: Project): Task<{ path: string; files: string[] }[]> {
  return flatMapTask(
    groupBy(
      plainFiles.filter(path => resourcesAt(path).length > 0),
      path => pathOf(path, '..'),
    ),
    ([path, files]) => {
      const alone = files.map(file => ({ path: file, files: [file], resources: resourcesAt(file) }))
      const areTogether = files.length > 1 && runSync(combine(alone, 1)).isComplete
      return areTogether ? [{ path, files }] : alone.map(({ path, files }) => ({ path, files }))
    },
  )
}

function buildOverlays(
  project: Project,
  definitions: readonly DeploymentDefinition[] | undefined,
  reuse: Reuse,
): Task<Deployment[]> {
  const build = createBuilder(project, reuse)
  return mapTask(withTargetNamespaces(project, reuse), overlay => {
    const { folder, isComponent } = overlay
    const own = definitions?.find(({ kustomize }) => kustomize !== undefined && folderPath(kustomize) === folder)
    const path = own?.name ?? folder
    const inputs = project.filesFor(overlay)
    return reuse(`overlay ${path}`, [overlay, ...inputs], () =>
      onceTask(function* (): Task<Deployment> {
        const { unreadPatchIn, ...built } = yield* build(overlay)
        const resources = built.resources.map(one => {
          const changed = unreadPatchIn === undefined ? one : withUnknownChange(one, unreadPatchIn)
          const { namespace } = own ?? {}
          const placed =
            namespace === undefined ? changed : { ...changed, object: inDefaultNamespace(changed.object, namespace) }
          return isComponent ? { optional: folder, ...placed } : placed
        })
        const files = inputs.map(one =>
          typeof one === 'string' ? one : 'path' in one ? one.path : pathOf(one.object.uri),
        )
        return { ...built, source: 'kustomization', path, files: new Set(files), resources, assumptions: [] }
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
