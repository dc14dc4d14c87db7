/** Finds the root Flux and Argo CD objects, and creates a target for each cluster that they deploy to. */

import type { TargetDefinition } from '../../api/target.ts'
import { folderOfPath } from '../../base/file-names.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { once } from '../../base/memoize.ts'
import { createReuse, type Reuse } from '../../base/reuse.ts'
import { flatMapTask, mapTask, type Task } from '../../base/task.ts'
import { createRenderBudget } from '../../helm/model/failure.ts'
import { applyToNamespace } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { flattenTree } from '../../yaml/same-content.ts'
import { nameGitOpsTool } from '../files/deployers.ts'
import { createKustomizeBuilder } from '../kustomize/build.ts'
import { embeddedInFiles, type Project, toLiteralProject } from '../project/project.ts'
import { identifyInCluster } from '../targets/conflicts.ts'
import { listReleases, type Resource, withRoot } from '../targets/resource.ts'
import type { FluxRoot, Target } from '../targets/target.ts'
import { type Application, asReadable } from './application.ts'
import { withApisOfCluster } from './cluster-apis.ts'
import { type Entry, type Group, groupEntries } from './clusters.ts'
import { followApplications, listPartResources, type Part, type Tools } from './follow.ts'
import { countMultiOwnerObjects, identifyWrittenObject } from './owners.ts'
import { findRepository } from './repository.ts'
import type { Root } from './roots.ts'
import { toRoot } from './roots.ts'
import { findSelectorOfParts, isSelectedCluster, withSelectedClusters } from './selected-clusters.ts'
import { findChartStarts, findStarts, type Start } from './starts.ts'

export interface EntryPoints {
  /** One target per cluster, followed by disabled targets for unused applications. */
  entryPoints: readonly Target[]
  /** Lists the roots of the enabled entry points. */
  listRoots(): Root[]
  /** Whether an equal application deploys an entry point's own folder, or starts an entry point in another cluster. */
  startsEntryPoint(application: Application): boolean
  tools(): Tools
}

export interface EntrySettings {
  definitions: readonly TargetDefinition[] | undefined
  /** "1.34" */
  kubernetesVersion: string
  /** A cache token that is replaced when an object is added, removed or renamed. */
  structure: object
}

/**
 * Finds the clusters that Flux or Argo CD deploys from the repository. A start is a file, folder or chart with a
 * Kustomization or Application. An entry is a start plus everything that it applies, and entries that can share a
 * cluster form one entry point. `written` has the files before variable substitution, and `reuse` caches results across
 * edits.
 */
export function* findEntryPoints(written: Project, settings: EntrySettings, reuse: Reuse): Task<EntryPoints> {
  const { definitions, kubernetesVersion, structure } = settings
  yield
  const chartStarts = definitions ? [] : yield* findChartStarts(written, kubernetesVersion, structure, reuse)
  const renderedApplications = chartStarts.flatMap(start => start.printed)
  const project = toLiteralProject(written)
  const getTools = once(
    (): Tools => ({
      project,
      repository: findRepository(written, renderedApplications, reuse),
      kubernetesVersion,
      build: createKustomizeBuilder(project, kubernetesVersion, reuse('literal', [], createReuse)),
      budget: createRenderBudget(),
      room: { applications: INPUT_LIMITS.applications, objects: INPUT_LIMITS.builtObjects },
    }),
  )
  if (written.entryFiles().length + chartStarts.length === 0)
    return { entryPoints: [], listRoots: () => [], startsEntryPoint: () => false, tools: getTools }

  // Parse the files up front, so that the task can yield between them.
  yield* flatMapTask(written.entryFiles(), path => [written.resourcesAt(path)])
  const tools = getTools()
  yield
  const entries = yield* followOutermostStarts([...findStarts(tools, definitions), ...chartStarts], tools, reuse)
  const { groups, unused } = yield* groupEntries(entries.sort((a, b) => (a.path < b.path ? -1 : 1)))
  const names = new Set<string>()
  const deploy = (group: Group) => toTargets(group, { names, project, isDisabled: unused.includes(group) }, reuse)
  const startApplications = once(
    () =>
      new Set(
        groups
          .flatMap(group => group.entries)
          .flatMap(listStartApplications)
          .map(identifyApplication),
      ),
  )
  return {
    startsEntryPoint: application => startApplications().has(identifyApplication(application)),
    entryPoints: (yield* mapTask([...groups, ...unused], deploy)).flat(),
    listRoots: () => [...new Set(groups.flatMap(group => group.entries))].map(toRoot),
    tools: getTools,
  }
}

/**
 * Expands the Flux and Argo CD applications of each possible bootstrap location (start), and returns the outermost
 * results. A start is dropped if another start deploys its files, as an app of apps does, unless the user configured
 * it. Of overlays that share an application, only those that it deploys remain.
 */
function* followOutermostStarts(starts: readonly Start[], tools: Tools, reuse: Reuse): Task<Entry[]> {
  let entries: Entry[] = []
  for (const start of starts) {
    if (entries.some(entry => reaches(entry, start) && !shareApplication(entry.start, start))) continue
    const startReuse = reuse(`start ${start.definition?.name ?? start.path}`, [], createReuse)
    const entry = toEntry(start, yield* followApplications(yield* start.build(startReuse), tools, startReuse))
    if (!entry || deploysSibling(entry, starts)) continue
    if (entries.some(earlierEntry => replaces(earlierEntry, entry))) continue
    entries = [...entries.filter(earlierEntry => !replaces(entry, earlierEntry)), entry]
  }
  return entries
}

const reaches = (entry: Entry, start: Start): boolean =>
  !start.definition && entry.start !== start && start.files.every(path => entry.reached.has(path))

/** Two overlays share an application if their common base has it. */
const shareApplication = (a: Start, b: Start): boolean => a !== b && a.files.some(path => b.files.includes(path))

/**
 * Checks whether an overlay's application deploys another overlay of the same app, as if overlays/dev deployed overlays/prod.
 * An overlay that has only the application in common with the deployed one is its bootstrap, and runs in the same cluster.
 */
function deploysSibling({ start, path, parts }: Entry, starts: readonly Start[]): boolean {
  if (start.definition || !starts.some(sibling => sibling.path === path && shareApplication(sibling, start)))
    return false
  const siblingPart = parts.find(appliesItself)
  // An overlay can rename the objects of its base, so they are also compared by their YAML document.
  const listIdentities = (part: Part | undefined) =>
    (part?.applied.resources ?? []).flatMap(({ object, optional }) => {
      const identity = object.memo(identifyInCluster)
      const isOfApp = object.kind !== 'Namespace' && object.outer !== siblingPart?.application?.object.outer
      return identity !== undefined && optional === undefined && isOfApp ? [identity, object.outer] : []
    })
  const siblingIdentities = new Set(listIdentities(siblingPart))
  return listIdentities(parts[0]).some(identity => siblingIdentities.has(identity))
}

/** Checks whether an application of the start is among the objects that it applies. */
const appliesItself = ({ applied, application, depth }: Part): boolean =>
  depth === 1 &&
  applied.resources.some(
    ({ object, optional }) => optional === undefined && !object.implied && object.outer === application?.object.outer,
  )

const deploysOwnFolder = ({ start, path, reached }: Entry): boolean =>
  path === start.path && start.files.some(file => reached.has(file))

/** An overlay that deploys itself stays an entry, although its siblings also read the file of their shared application. */
function replaces(outer: Entry, inner: Entry): boolean {
  const isSibling = outer.path !== inner.path && shareApplication(outer.start, inner.start)
  return reaches(outer, inner.start) && !(isSibling && deploysOwnFolder(inner))
}

/**
 * Summarizes what Flux or Argo CD deploys from a bootstrap file, folder or chart (`start`). Each part holds the objects
 * of one application. A start that deploys itself and other applications, as flux-system does, is a whole cluster.
 * Returns undefined if there is no enabled Kustomization or Application.
 */
function toEntry(start: Start, [startPart, ...applicationParts]: readonly Part[]): Entry | undefined {
  const enabledParts = applicationParts.filter(
    ({ application, optional }) =>
      optional === undefined && application && ENTRY_KINDS.test(application.object.kind ?? ''),
  )
  if (!startPart || enabledParts.length === 0) return undefined
  const partsWithFolder = enabledParts.filter(({ application }) => asReadable(application)?.folder !== undefined)
  const selfApplication = asReadable(partsWithFolder.find(appliesItself)?.application)
  const partsBesidesSelf = partsWithFolder.filter(
    ({ application }) => application?.object.outer !== selfApplication?.object.outer,
  )
  const { definition } = start
  return {
    start,
    path: definition ? (definition.name ?? start.path) : (selfApplication?.folder ?? start.path),
    parts: [startPart, ...applicationParts],
    reached: new Set(applicationParts.flatMap(({ applied }) => applied.files)),
    root: asReadable(partsWithFolder[0]?.application)?.root ?? start.root,
    isCluster: definition ? partsWithFolder.length > 0 : selfApplication !== undefined && partsBesidesSelf.length > 0,
    isLeaf: partsBesidesSelf.every(({ depth }) => depth === 1),
    isFlux: enabledParts.every(({ application }) => !application?.object.kind?.startsWith('Application')),
  }
}

const ENTRY_KINDS = /^(?:Kustomization|FluxInstance|Application)/

const identifyApplication = ({ title, object }: Application): string => `${title} ${object.memo(serializeDeployment)}`

/** Labels and the policy for syncing do not change what an application deploys, and overlays often set them. */
const serializeDeployment = ({ root }: KubernetesObject): string =>
  createReader(nodeAt(root, ['spec']), [])
    .keys()
    .filter(key => key !== 'syncPolicy')
    .flatMap(key => [key, ...flattenTree(nodeAt(root, ['spec', key]))])
    .join('\0')

/** Lists the applications of a start that deploy the start itself, or deploy to another cluster. */
const listStartApplications = ({ parts }: Entry): Application[] =>
  parts
    .filter(({ depth, optional }) => depth === 1 && optional === undefined)
    .filter(part => appliesItself(part) || part.cluster !== '')
    .flatMap(({ application }) => application ?? [])

/**
 * Creates one target per cluster that a group of applications deploys to, with a name such as "apps@prod". The
 * destination "" is the cluster that runs Flux or Argo CD, which is also assumed if all applications have the same
 * destination. `names` tracks the names already in use, and `optional` is set on disabled applications.
 */
function* toTargets(
  { path, entries }: Group,
  { names, project, isDisabled }: { names: Set<string>; project: Project; isDisabled: boolean },
  reuse: Reuse,
): Task<Target[]> {
  const parts = entries.flatMap(({ parts }) => parts)
  const destinations = new Set(
    parts.flatMap(({ application, cluster, optional }) => (application && optional === undefined ? cluster : [])),
  )
  // A selected cluster always has its selector in its name, so that a diff still pairs it if another selector is added.
  const isOneCluster = destinations.size <= 1 && ![...destinations].some(isSelectedCluster)
  const partsByDestination = Map.groupBy(parts, ({ cluster }) =>
    isOneCluster && destinations.has(cluster) ? '' : cluster,
  )
  // Create no target for the cluster that runs Flux or Argo CD if it would only contain the start.
  if (!isOneCluster && !destinations.has('')) partsByDestination.delete('')
  const namespace = entries[0]?.start.definition?.namespace
  const isRepositoryRoot = entries.some(({ root, start }) => root === path && !start.definition)
  const baseName = isRepositoryRoot || names.has(path) ? (entries[0]?.start.files[0] ?? path) : path
  names.add(baseName)
  const isCluster = entries.some(entry => entry.isCluster)
  const activeClusters = [...withSelectedClusters(partsByDestination)].filter(([, parts]) =>
    parts.some(({ optional }) => optional === undefined),
  )
  return yield* mapTask(activeClusters, function* ([cluster, initialParts]) {
    const parts = yield* withApisOfCluster(initialParts)
    const name = cluster === '' ? baseName : `${baseName || '.'}@${cluster}`
    const inputs = parts.flatMap(({ applied, optional, assumptions }) => [applied, optional, assumptions.join()])
    return reuse(`cluster ${name}`, [...inputs, isDisabled, isCluster], (): Target => {
      const target = joinParts(name, parts, namespace)
      const clusterSelector = findSelectorOfParts(parts)
      const roots = isCluster || !entries.every(({ isFlux }) => isFlux) ? undefined : entries.map(toFluxRoot)
      return {
        ...target,
        isDisabled,
        isCluster,
        roots,
        clusterSelector,
        embedded: embeddedInFiles(target.files, project),
      }
    })
  })
}

const toFluxRoot = ({ path, start, reached }: Entry): FluxRoot => ({
  folder: start.files.includes(path) ? folderOfPath(path) : path,
  files: new Set([...start.files, ...reached]),
})

/**
 * Merges the objects of a cluster's Flux or Argo CD applications into one target. A part without an application holds
 * the bootstrap objects. If an application reapplies one of them, possibly with patches, the application's version
 * wins.
 */
function joinParts(path: string, clusterParts: readonly Part[], namespace: string | undefined): Target {
  const applied = clusterParts.flatMap(part => (part.application ? listPartResources(part) : []))
  const reappliedDocuments = new Set(
    applied.flatMap(({ object, optional }) => (optional === undefined && !object.implied ? object.outer : [])),
  )
  const bootstrapResources = clusterParts.flatMap(part => (part.application ? [] : part.applied.resources))
  const seenKeys = new Set<string>()
  // Remove duplicates, because several applications can apply the same document.
  const resources = [
    ...bootstrapResources.filter(({ object }) => !reappliedDocuments.has(object.outer)),
    ...applied,
  ].filter(resource => {
    const key = resource.object.memo(identifyInCluster) && `${resource.optional} ${identifyWrittenObject(resource)}`
    return !key || (!seenKeys.has(key) && seenKeys.add(key))
  })
  const enabledParts = clusterParts.filter(({ optional }) => optional === undefined)
  const withDefaultNamespace = (resource: Resource) =>
    withRoot(resource, applyToNamespace(resource.object, namespace ?? '').root)
  return {
    source: 'entry point',
    path,
    tools: [
      ...new Set(clusterParts.flatMap(({ application }) => (application ? nameGitOpsTool(application.object) : []))),
    ],
    resources: namespace === undefined ? resources : resources.map(withDefaultNamespace),
    multiOwnerCount: countMultiOwnerObjects(enabledParts),
    gaps: enabledParts.flatMap(({ applied }) => applied.gaps),
    releases: listReleases(enabledParts.map(({ applied }) => applied)),
    files: new Set(clusterParts.flatMap(({ applied }) => applied.files)),
    syncedFiles: new Set(enabledParts.flatMap(({ application, applied }) => (application ? applied.files : []))),
    assumptions: [...new Set(enabledParts.flatMap(({ applied }) => applied.assumptions ?? []))],
  }
}
