/** Follows the applications among some objects, and those that they apply in turn. */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize, memoizeByObject } from '../../base/memoize.ts'
import { createReuse, type Reuse } from '../../base/reuse.ts'
import type { Task } from '../../base/task.ts'
import type { Gap } from '../../cluster/gap.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { identityOfGap } from '../gap-inputs.ts'
import { formatFolderTitle, resolvePath } from '../kustomize/kustomization.ts'
import { type Build, type Resource, readObjectName, withUnknownChange } from '../kustomize/resource.ts'
import { listInputPaths, type Project } from '../project.ts'
import { type Application, type Applied, type Context, formatDeployerTitle } from './application.ts'
import { readConfigData } from './flux.ts'
import { isChartSource } from './kinds.ts'
import { readApplications } from './read-applications.ts'
import { isInsideFolder } from './repository.ts'

/** What one application applies, or the objects at which the search starts. */
export interface Part {
  applied: Applied
  /** "" for the one of the start. */
  cluster: string
  /** The file or folder that has to be switched on first. */
  optional?: string | undefined
  application?: Application
  /** The number of applications that lead to it. */
  depth: number
}

export interface Tools extends Omit<Context, 'find' | 'reuse'> {
  /** What is left of the limits, for all entry points together. */
  room: { applications: number; objects: number }
}

type Waiting = Omit<Part, 'applied'> & { application: Application; parent: Applied }

/** The first part is the start. `reuse` is that of this start. */
export function* followApplications(start: Applied, tools: Tools, reuse: Reuse): Task<Part[]> {
  const parts: Part[] = []
  const known = new Map<string, KubernetesObject>()
  const done = new Set<string>()
  let waiting: Waiting[] = []
  const keyOf = ({ cluster, optional = '', application }: Waiting) => `${cluster} ${optional} ${application.title}`
  const contextOf = (pending: Waiting): Context => ({
    ...tools,
    reuse: reuse(keyOf(pending), [], createReuse),
    find: title => findGeneratedObject(pending.parent, title) ?? known.get(`${pending.cluster} ${title}`),
  })

  function* add(part: Part): Task<void> {
    parts.push(part)
    const { applied, cluster, depth } = part
    for (const { object, optional = part.optional } of withNamedData(applied)) {
      if ((isData(object) || isChartSource(object)) && optional === undefined)
        known.set(`${cluster} ${formatDeployerTitle(object)}`, object)
      const applications = readApplications(object, tools)
      // An application that applies the start can change it.
      if (applications.length > 0 && depth === 1 && optional === undefined)
        waiting = waiting.filter(pending => pending.depth > 1 || pending.application.object.outer !== object.outer)
      for (const application of applications)
        waiting.push({ application, cluster, optional, depth: depth + 1, parent: applied })
      if (applications.length > 0) yield
    }
  }

  /** Those that can apply the start come first, and those that lack a ConfigMap or Secret last. */
  function rankOf({ application: { object, folder, needs = [], prepare }, cluster, optional, depth }: Waiting): number {
    if (optional !== undefined) return 4
    if (depth === 1 && folder !== undefined && isBuiltFrom(resolvePath(object.uri), folder, tools.project)) return 0
    return needs.every(title => known.has(`${cluster} ${title}`)) ? 1 : prepare ? 2 : 3
  }

  yield* add({ applied: start, cluster: '', depth: 0 })
  while (waiting.length > 0) {
    const best = waiting.reduce((least, pending) => Math.min(least, rankOf(pending)), 4)
    const next = waiting.filter(pending => rankOf(pending) === best)
    waiting = waiting.filter(pending => rankOf(pending) !== best)
    const fresh = next.filter(pending => !done.has(keyOf(pending)) && done.add(keyOf(pending)))
    for (const pending of best === 0 || best === 2 ? fresh : []) {
      const built = hasRoom(pending, tools) ? yield* pending.application.prepare?.(contextOf(pending)) ?? [] : undefined
      for (const { object, optional } of built ? withNamedData(built) : [])
        if (
          isData(object) &&
          optional === undefined &&
          ![...object.memo(readConfigData).values()].join().includes('${')
        )
          known.set(`${pending.cluster} ${formatDeployerTitle(object)}`, object)
    }
    for (const pending of fresh) {
      const applied = yield* applyOne(pending, contextOf(pending), tools)
      yield* add({ ...pending, applied, cluster: pending.application.cluster || pending.cluster })
      yield
    }
  }
  return parts
}

/** Whether a file is in a folder, or in a base of its kustomization. */
function isBuiltFrom(path: string, folder: string, { kustomizationAt, filesFor }: Project): boolean {
  const kustomization = kustomizationAt(folder)
  return (
    isInsideFolder(path, folder) ||
    (kustomization !== undefined && listInputPaths(filesFor(kustomization)).includes(path))
  )
}

const isData = ({ kind }: KubernetesObject): boolean => kind === 'ConfigMap' || kind === 'Secret'

const withNamedData = ({ resources, generated = [] }: Applied): Resource[] => [
  ...resources,
  ...generated.filter(({ hash }) => hash === ''),
]

/** Only the objects of the same build can refer to a name with a hash. They can use any name that it had. */
export function findGeneratedObject({ generated = [] }: Build, title: string): KubernetesObject | undefined {
  const [first, ...others] = generated.filter(
    ({ object, names, optional }) =>
      optional === undefined &&
      names.some(({ name }) => `${formatDeployerTitle(object).replace(/[^ /]*$/, '')}${name}` === title),
  )
  return others.length === 0 ? first?.object : undefined
}

const hasRoom = ({ depth }: Waiting, { room }: Tools): boolean =>
  room.applications > 0 && room.objects > 0 && depth <= INPUT_LIMITS.kustomizationDepth

function* applyOne(pending: Waiting, context: Context, tools: Tools): Task<Applied> {
  const { object, title, gap, apply } = pending.application.resolve?.(context) ?? pending.application
  const only = (gap: Gap, near: string[]) =>
    context.reuse('gap', [...identityOfGap(gap), ...near, object.outer], () => ({
      resources: [],
      files: [],
      gaps: [{ ...gap, near }],
    }))
  if (gap) return only(gap, gap.namespace === undefined ? namespacesIn(pending.parent) : [])
  if (!hasRoom(pending, tools))
    return only({ reason: `the objects of ${title} (too many to follow)`, isClusterWide: true, object }, [])
  const applied = yield* apply(context)
  tools.room.applications--
  tools.room.objects -= applied.resources.length
  const { changedBy } = object
  if (changedBy === undefined) return withPlacedGaps(applied)
  // An unknown change of an application can change all that it applies.
  return context.reuse('changed', [applied, changedBy], () => {
    const reason = `the changes that ${formatFolderTitle(changedBy)} makes to ${title}`
    const resources = applied.resources.map(resource => withUnknownChange(resource, changedBy))
    return withPlacedGaps({ ...applied, resources, gaps: [...applied.gaps, { reason, object }] })
  })
}

const namespacesIn = memoizeByObject(({ resources }: Applied): string[] => [
  ...new Set(resources.map(({ object }) => readObjectName(object)[object.kind === 'Namespace' ? 'name' : 'namespace'])),
])

/** Without entry points, a gap is of one deployment. Here it is of one application, and not of the whole cluster. */
export const withPlacedGaps = memoizeByObject((applied: Applied): Applied => {
  const gaps = applied.gaps.map(gap =>
    gap.namespace === undefined ? { ...gap, near: [...(gap.near ?? []), ...namespacesIn(applied)] } : gap,
  )
  return gaps.length === 0 ? applied : { ...applied, gaps }
})

/** The resources of a part, which are all switched off if its application is. */
export const listPartResources = ({ applied, optional }: Part): readonly Resource[] =>
  optional === undefined ? applied.resources : asOptional(applied)(optional)

const asOptional = memoizeByObject(({ resources }: Applied) =>
  memoize((optional: string) => resources.map(resource => ({ ...resource, optional: resource.optional ?? optional }))),
)
