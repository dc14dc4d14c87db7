/** Follows Flux and Argo CD applications recursively, and collects the objects that they apply. */

import { distinctBy } from '../../base/distinct-by.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize, memoizeByObject } from '../../base/memoize.ts'
import { createReuse, type Reuse } from '../../base/reuse.ts'
import type { Task } from '../../base/task.ts'
import { formatCount } from '../../base/wording.ts'
import { type Gap, IN_ALL_NAMESPACES, IN_TARGET, placeNear } from '../../cluster/gap.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { isFluxSource } from '../files/deployers.ts'
import { formatFolderTitle, isInsideFolder, resolvePath } from '../files/paths.ts'
import { listInputPaths, type Project } from '../project/project.ts'
import { identityOfGap } from '../targets/gap-inputs.ts'
import { type Build, type Resource, readObjectName, withAssumptions, withUnknownChange } from '../targets/resource.ts'
import {
  type Application,
  type Applied,
  asReadable,
  type Context,
  formatApplicationTitle,
  formatDeployerTitle,
  type ReadableApplication,
  resolveApplication,
} from './application.ts'
import { readConfigData } from './flux.ts'
import { describeUnknownDeployerFields } from './known-fields.ts'
import { readApplications } from './read-applications.ts'

/** The objects that one application applies, or the objects at which the traversal starts. */
export interface Part {
  applied: Applied
  /** The destination cluster, or "" for the start's cluster. */
  cluster: string
  /** Set if the part is disabled. Names the file or folder that would have to be enabled. */
  optional?: string | undefined
  application?: Application
  /** The nesting depth of the application, or 0 for the start. */
  depth: number
  /** The assumptions inherited from the chain of applications. They apply to each object of the part. */
  assumptions: readonly string[]
  /** Rebuilds the part with these additional APIs. Absent for the start. */
  applyWithApis?(apis: readonly string[]): Task<Applied>
}

export interface Tools extends Omit<Context, 'find' | 'reuse'> {
  /** The remaining budget, shared by all entry points. */
  room: { applications: number; objects: number }
}

type PendingApplication = Omit<Part, 'applied'> & { application: Application; parent: Applied }

/** The state of the search from one start. */
interface Search {
  tools: Tools
  reuse: Reuse
  parts: Part[]
  pending: PendingApplication[]
  /** The ConfigMaps, Secrets and sources that have been applied, by cluster and title. Later applications can read them. */
  objectsByTitle: Map<string, KubernetesObject>
}

/**
 * The order in which pending applications are applied. Real controllers retry until their inputs exist, and this order
 * reaches the same result in one pass.
 */
const ORDER = {
  /** The application applies the start's files, so it can patch the other applications in them. */
  appliesStart: 0,
  isReady: 1,
  /** The application needs a ConfigMap or Secret that may be among its own objects. */
  mayProvideItself: 2,
  lacksInput: 3,
  isDisabled: 4,
}

/**
 * Applies the applications in `start`, and recursively the applications that they create. Returns one part for the
 * start, followed by one per application. `reuse` caches the results across edits.
 */
export function* followApplications(start: Applied, tools: Tools, reuse: Reuse): Task<Part[]> {
  const search: Search = { tools, reuse, parts: [], pending: [], objectsByTitle: new Map() }
  const visitedIds = new Set<string>()
  yield* addPart(search, { applied: start, cluster: '', depth: 0, assumptions: [] })
  while (search.pending.length > 0) {
    const { rank, applications } = takeNextApplications(search)
    const newApplications = distinctBy(applications, identifyApplication).filter(
      pendingApplication => !visitedIds.has(identifyApplication(pendingApplication)),
    )
    for (const pendingApplication of newApplications) visitedIds.add(identifyApplication(pendingApplication))
    // These applications may read variables from a ConfigMap or Secret in their own folder, so register those first.
    if (rank === ORDER.appliesStart || rank === ORDER.mayProvideItself)
      for (const pendingApplication of newApplications) yield* registerOwnData(search, pendingApplication)
    for (const pendingApplication of newApplications) {
      const context = createContext(search, pendingApplication)
      const applied = yield* applyWithinLimits(pendingApplication, context, tools)
      const applyWithApis = (apis: readonly string[]) =>
        applyWithinLimits(
          pendingApplication,
          { ...context, apis, reuse: context.reuse('with APIs', [], createReuse) },
          tools,
        )
      yield* addPart(search, {
        ...pendingApplication,
        applied,
        applyWithApis,
        cluster: pendingApplication.application.cluster || pendingApplication.cluster,
      })
      yield
    }
  }
  return search.parts
}

const identifyApplication = ({ cluster, optional = '', application }: PendingApplication): string =>
  `${cluster} ${optional} ${application.title} ${application.selector ?? ''}`

const createContext = ({ tools, reuse, objectsByTitle }: Search, pending: PendingApplication): Context => ({
  ...tools,
  reuse: reuse(identifyApplication(pending), [], createReuse),
  find: title => findGeneratedObject(pending.parent, title) ?? objectsByTitle.get(`${pending.cluster} ${title}`),
})

/**
 * Records the objects that one application deploys (a part). Indexes its ConfigMaps, Secrets and Flux sources for later
 * applications, and queues its nested applications. `optional` is set on disabled objects.
 */
function* addPart(search: Search, part: Part): Task<void> {
  search.parts.push(part)
  const { applied, cluster, depth } = part
  for (const { object, optional = part.optional, assumptions: objectAssumptions = [] } of withGeneratedObjects(
    applied,
  )) {
    if ((isConfigMapOrSecret(object) || isFluxSource(object)) && optional === undefined)
      search.objectsByTitle.set(`${cluster} ${formatDeployerTitle(object)}`, object)
    const applications = readApplications(object, search.tools)
    if (applications.length === 0) continue
    // An application that applies the start can patch it, so the reapplied object replaces the pending original.
    if (depth === 1 && optional === undefined)
      search.pending = search.pending.filter(
        pending => pending.depth > 1 || pending.application.object.outer !== object.outer,
      )
    for (const application of applications) {
      const assumptions = [...part.assumptions, ...objectAssumptions, ...(application.assumptions ?? [])]
      search.pending.push({ application, cluster, optional, depth: depth + 1, assumptions, parent: applied })
    }
    yield
  }
}

/** Removes the applications that come first in `ORDER` from the queue. */
function takeNextApplications(search: Search): { rank: number; applications: PendingApplication[] } {
  const ranks = search.pending.map(pending => rankApplication(pending, search))
  const rank = ranks.reduce((least, next) => Math.min(least, next))
  const applications = search.pending.filter((_, i) => ranks[i] === rank)
  search.pending = search.pending.filter((_, i) => ranks[i] !== rank)
  return { rank, applications }
}

function rankApplication({ application, cluster, optional, depth }: PendingApplication, search: Search): number {
  const { object, needs = [] } = application
  const { folder, prepare } = asReadable(application) ?? {}
  if (optional !== undefined) return ORDER.isDisabled
  if (depth === 1 && folder !== undefined && isBuiltFrom(resolvePath(object.uri), folder, search.tools.project))
    return ORDER.appliesStart
  if (needs.every(title => search.objectsByTitle.has(`${cluster} ${title}`))) return ORDER.isReady
  return prepare ? ORDER.mayProvideItself : ORDER.lacksInput
}

/**
 * Registers the ConfigMaps and Secrets in an application's own folder, because a Kustomization often contains the
 * source of its own variables. Skips objects that contain variables themselves, because their values are not known yet.
 */
function* registerOwnData(search: Search, pending: PendingApplication): Task<void> {
  const prepare = asReadable(pending.application)?.prepare
  if (!prepare || describeExceededLimit(pending, search.tools) !== undefined) return
  const hasVariables = (object: KubernetesObject) => [...object.memo(readConfigData).values()].join().includes('${')
  for (const { object, optional } of withGeneratedObjects(yield* prepare(createContext(search, pending))))
    if (isConfigMapOrSecret(object) && optional === undefined && !hasVariables(object))
      search.objectsByTitle.set(`${pending.cluster} ${formatDeployerTitle(object)}`, object)
}

/** Whether a file is in a folder, or in a base of its kustomization. */
function isBuiltFrom(path: string, folder: string, { kustomizationAt, filesFor }: Project): boolean {
  const kustomization = kustomizationAt(folder)
  return (
    isInsideFolder(path, folder) ||
    (kustomization !== undefined && listInputPaths(filesFor(kustomization)).includes(path))
  )
}

const isConfigMapOrSecret = ({ kind }: KubernetesObject): boolean => kind === 'ConfigMap' || kind === 'Secret'

/**
 * Returns the resources plus the generated ConfigMaps and Secrets without a hash suffix. Hashed names cannot be
 * referenced from outside the build.
 */
const withGeneratedObjects = ({ resources, generated = [] }: Applied): Resource[] => [
  ...resources,
  ...generated.filter(({ hash }) => hash === ''),
]

/**
 * Looks up a generated ConfigMap or Secret by any name that it had during the build. This is how objects in the same
 * build reference a hashed name. Returns undefined if the match is ambiguous.
 */
export function findGeneratedObject({ generated = [] }: Build, title: string): KubernetesObject | undefined {
  const [first, ...others] = generated.filter(
    ({ object, names, optional }) =>
      optional === undefined &&
      names.some(
        ({ name }) => formatApplicationTitle(object.kind ?? '', { ...readObjectName(object), name }) === title,
      ),
  )
  return others.length === 0 ? first?.object : undefined
}

function describeExceededLimit({ depth }: PendingApplication, { room }: Tools): string | undefined {
  if (depth > INPUT_LIMITS.kustomizationDepth) return `${INPUT_LIMITS.kustomizationDepth} levels of applications`
  if (room.applications <= 0) return `${formatCount(INPUT_LIMITS.applications)} applications`
  return room.objects <= 0 ? `${formatCount(INPUT_LIMITS.builtObjects)} objects` : undefined
}

/** Applies an application, and counts its objects against the limits. If these are used up, the result is a gap. */
function* applyWithinLimits(pending: PendingApplication, context: Context, tools: Tools): Task<Applied> {
  const application = resolveApplication(pending.application, context)
  if (application.type === 'unread') {
    const { gap } = application
    const placedGap = gap.scope.namespaces.type === 'target' ? placeNear(gap, listNamespaces(pending.parent)) : gap
    return yield* applyApplication({ ...application, gap: placedGap }, context)
  }
  const limit = describeExceededLimit(pending, tools)
  if (limit !== undefined) {
    const { title, object } = application
    const gap: Gap = {
      id: `limit ${title}`,
      title: `the objects of ${title}`,
      message: `more than ${limit}`,
      cause: { type: 'limit' },
      scope: IN_ALL_NAMESPACES,
      object,
    }
    return yield* applyApplication({ ...application, type: 'unread', gap }, context)
  }
  const applied = yield* applyApplication(application, context)
  tools.room.applications--
  tools.room.objects -= applied.resources.length
  return withPlacedGaps(applied)
}

/** Returns the objects of an application, or else its gap. */
export function* applyApplication(application: Application, context: Context): Task<Applied> {
  if (application.type === 'readable')
    return withUnknownSettings(yield* application.apply(context), application, context)
  const { gap, object } = application
  return context.reuse('gap', [...identityOfGap(gap), object.outer], () => ({ resources: [], files: [], gaps: [gap] }))
}

/** An unknown field of an application or its source, or an unknown change to the application, can affect every object that it applies. */
function withUnknownSettings(
  applied: Applied,
  { object, title, source }: ReadableApplication,
  context: Context,
): Applied {
  const changedBy =
    object.changedBy ?? object.memo(describeUnknownDeployerFields) ?? source?.memo(describeUnknownSourceFields)
  if (changedBy === undefined) return applied
  return context.reuse('changed', [applied, changedBy], () => {
    const resources = applied.resources.map(resource => withUnknownChange(resource, changedBy))
    const gap: Gap = {
      id: `changes ${changedBy} ${title}`,
      title: `the changes that ${formatFolderTitle(changedBy)} makes to ${title}`,
      subject: title,
      cause: { type: 'unsupported', change: { by: changedBy, title } },
      scope: IN_TARGET,
      object,
    }
    return { ...applied, resources, gaps: [...applied.gaps, gap] }
  })
}

function describeUnknownSourceFields(source: KubernetesObject): string | undefined {
  const fields = describeUnknownDeployerFields(source)
  return fields && `${fields} of ${formatDeployerTitle(source)}`
}

const listNamespaces = memoizeByObject(({ resources }: Applied): string[] => [
  ...new Set(resources.map(({ object }) => readObjectName(object)[object.kind === 'Namespace' ? 'name' : 'namespace'])),
])

/**
 * Narrows an application's gaps to the namespaces of its own objects, so that they do not cover the entry point's whole
 * cluster.
 */
export const withPlacedGaps = memoizeByObject((applied: Applied): Applied => {
  const gaps = applied.gaps.map(gap => placeNear(gap, listNamespaces(applied)))
  return gaps.length === 0 ? applied : { ...applied, gaps }
})

/**
 * Returns a part's resources with its assumptions attached. They are all marked as disabled if the application is
 * disabled.
 */
export function listPartResources({ applied, optional, assumptions }: Part): readonly Resource[] {
  const resources = optional === undefined ? applied.resources : markAsOptional(applied)(optional)
  return assumptions.length === 0 ? resources : resources.map(resource => withAssumptions(resource, assumptions))
}

const markAsOptional = memoizeByObject(({ resources }: Applied) =>
  memoize((optional: string) => resources.map(resource => ({ ...resource, optional: resource.optional ?? optional }))),
)
