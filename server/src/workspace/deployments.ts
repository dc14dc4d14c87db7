/**
 * Finds the deployments of a snapshot. Each source of deployments has a function here that returns `Deployment`s. The
 * output of kubectl or Helm, and so a live cluster, is a file of its own.
 */
import { groupBy } from '../base/group-by.ts'
import { memoize } from '../base/memoize.ts'
import { createReuse, type Reuse } from '../base/reuse.ts'
import { flatMapTask, mapTask, onceTask, runSync, type Task } from '../base/task.ts'
import { combine } from './combinations.ts'
import { createBuilder } from './kustomize/build.ts'
import { withTargetNamespaces } from './kustomize/deployers.ts'
import { pathOf } from './kustomize/kustomization.ts'
import type { Project } from './kustomize/project.ts'
import type { Build } from './kustomize/resource.ts'

/** Objects that are applied together. */
export interface Deployment extends Build {
  source: 'kustomization' | 'files'
  /** The folder of an overlay or of plain files, or one file if those of a folder repeat objects. */
  path: string
}

export interface Deployments {
  all: readonly Deployment[]
  /** Sets of deployments that can share a cluster. */
  sets: readonly (readonly Deployment[])[]
  /** Whether each deployment is in a set. */
  isComplete: boolean
  /** The same object as long as there are the same deployments in the same sets. It keeps their clusters. */
  layout: Reuse
}

/** `structure` is the same as long as no object is added, removed or renamed. */
export function* findDeployments(project: Project, structure: object, reuse: Reuse): Task<Deployments> {
  const folders = yield* reuse('folders', [structure], () => onceTask(() => groupPlainFiles(project)))()
  const plain = folders.map(({ path, files }): Deployment => {
    const resources = files.map(project.resourcesAt)
    return reuse(`files ${path}`, resources, () => ({ source: 'files', path, resources: resources.flat() }))
  })
  const unknown = project.unknownOverlays.map(
    (path): Deployment => ({ source: 'kustomization', path, resources: [], missing: path }),
  )
  const all = [...(yield* buildOverlays(project, reuse)), ...unknown, ...plain]
  const { sets, isComplete } = yield* reuse('sets', [structure], () => onceTask(() => combine(all)))()
  const layout = reuse('layout', [JSON.stringify([folders, all.map(({ path }) => path), sets])], createReuse)
  return { all, sets: sets.map(set => set.flatMap(index => all[index] ?? [])), isComplete, layout }
}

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

function buildOverlays(project: Project, reuse: Reuse): Task<Deployment[]> {
  const build = createBuilder(project, reuse)
  return mapTask(withTargetNamespaces(project, reuse), overlay => {
    const { folder: path, isComponent } = overlay
    const inputs = [overlay, ...project.filesFor(overlay)]
    return reuse(`overlay ${path}`, inputs, () =>
      onceTask(function* (): Task<Deployment> {
        const built = yield* build(overlay)
        const resources = isComponent ? built.resources.map(one => ({ optional: path, ...one })) : built.resources
        return { ...built, source: 'kustomization', path, resources }
      }),
    )()
  })
}

/** Names deployments and their parts for people. URIs and absolute paths are shortened by the folder that all share. */
export function createNamer(paths: readonly string[]): (path: string) => string {
  const [first = ''] = paths
  const steps = /^\/|:/.test(first) ? first.split('/').slice(0, -1) : []
  while (!paths.every(path => path.startsWith(steps.map(step => `${step}/`).join('')))) steps.pop()
  return memoize(path => path.split('/').slice(steps.length).join('/') || '.')
}
