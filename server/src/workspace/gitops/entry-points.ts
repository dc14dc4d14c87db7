/** Finds the root Flux and Argo CD objects, and creates a target for each cluster that they deploy to. */

import type { TargetDefinition } from '../../api/target.ts'
import { groupBy } from '../../base/group-by.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoizeByObject, once } from '../../base/memoize.ts'
import { createReuse, type Reuse } from '../../base/reuse.ts'
import { flatMapTask, mapTask, type Task } from '../../base/task.ts'
import { createRenderBudget } from '../../helm/failure.ts'
import { inDefaultNamespace } from '../../objects/applied-to.ts'
import { createKustomizeBuilder } from '../kustomize/build.ts'
import { resolvePath } from '../kustomize/kustomization.ts'
import { type Resource, withRoot } from '../kustomize/resource.ts'
import { type Project, toLiteralProject } from '../project.ts'
import type { Target } from '../target.ts'
import { embeddedInFiles } from '../target.ts'
import { identifyInCluster } from '../target-selection/conflicts.ts'
import { withApisOfCluster } from './cluster-apis.ts'
import { type Entry, type Group, groupEntries } from './clusters.ts'
import { followApplications, listPartResources, type Part, type Tools } from './follow.ts'
import { nameGitOpsTool } from './kinds.ts'
import { findRepository } from './repository.ts'
import { findChartStarts, findStarts, type Start } from './starts.ts'

interface EntryPoints {
  /** One target per cluster, followed by disabled targets for unused applications. */
  entryPoints: readonly Target[]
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
  if (written.entryFiles().length + chartStarts.length === 0) return { entryPoints: [], tools: getTools }

  // Parse the files up front, so that the task can yield between them.
  yield* flatMapTask(written.entryFiles(), path => [written.resourcesAt(path)])
  const tools = getTools()
  yield
  const entries = yield* followOutermostStarts([...findStarts(tools, definitions), ...chartStarts], tools, reuse)
  const { groups, unused } = yield* groupEntries(entries.sort((a, b) => (a.path < b.path ? -1 : 1)))
  const names = new Set<string>()
  const deploy = (group: Group) => toTargets(group, { names, project, isDisabled: unused.includes(group) }, reuse)
  return { entryPoints: (yield* mapTask([...groups, ...unused], deploy)).flat(), tools: getTools }
}

/**
 * Follows each start, and returns the outermost entries. A start is dropped if another entry reaches its files, unless
 * the user configured it.
 */
function* followOutermostStarts(starts: readonly Start[], tools: Tools, reuse: Reuse): Task<Entry[]> {
  const reaches = (entry: Entry, start: Start) =>
    !start.definition && entry.start !== start && start.files.every(path => entry.reached.has(path))
  let entries: Entry[] = []
  for (const start of starts) {
    if (entries.some(entry => reaches(entry, start))) continue
    const startReuse = reuse(`start ${start.definition?.name ?? start.path}`, [], createReuse)
    const entry = toEntry(start, yield* followApplications(yield* start.build(startReuse), tools, startReuse))
    if (entry) entries = [...entries.filter(earlierEntry => !reaches(entry, earlierEntry.start)), entry]
  }
  return entries
}

/**
 * Summarizes the parts that a start applies, the first of which is the start itself. Returns undefined if there is no
 * enabled Kustomization or Application.
 */
function toEntry(start: Start, [first, ...others]: readonly Part[]): Entry | undefined {
  const active = others.filter(
    ({ application, optional }) =>
      optional === undefined && application && ENTRY_KINDS.test(application.object.kind ?? ''),
  )
  if (!first || active.length === 0) return undefined
  const followed = active.filter(({ application }) => application?.folder !== undefined)
  const appliesItself = ({ applied, application, depth }: Part) =>
    depth === 1 &&
    applied.resources.some(
      resource => resource.optional === undefined && resource.object.outer === application?.object.outer,
    )
  const selfApplication = followed.find(appliesItself)?.application
  const further = followed.filter(({ application }) => application?.object.outer !== selfApplication?.object.outer)
  const { definition } = start
  return {
    start,
    path: definition ? (definition.name ?? start.path) : (selfApplication?.folder ?? start.path),
    parts: [first, ...others],
    reached: new Set(others.flatMap(({ applied }) => applied.files)),
    root: followed[0]?.application?.root ?? start.root,
    isCluster: definition ? followed.length > 0 : selfApplication !== undefined && further.length > 0,
    isLeaf: further.every(({ depth }) => depth === 1),
    isFlux: active.every(({ application }) => !application?.object.kind?.startsWith('Application')),
  }
}

const ENTRY_KINDS = /^(?:Kustomization|FluxInstance|Application)/

/**
 * Creates one target per destination cluster of a group. If all applications have the same destination, it counts as
 * the entry point's own cluster. `names` tracks the target names already in use.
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
  const clusters = groupBy(parts, ({ cluster }) =>
    destinations.size === 1 && destinations.has(cluster) ? '' : cluster,
  )
  // Create no target for the cluster that runs Flux or Argo CD if it would only contain the start.
  if (destinations.size > 1 && !destinations.has('')) clusters.delete('')
  const namespace = entries[0]?.start.definition?.namespace
  const isTop = entries.some(({ root, start }) => root === path && !start.definition)
  const base = isTop || names.has(path) ? (entries[0]?.start.files[0] ?? path) : path
  names.add(base)
  const isCluster = entries.some(entry => entry.isCluster)
  const activeClusters = [...clusters].filter(([, parts]) => parts.some(({ optional }) => optional === undefined))
  return yield* mapTask(activeClusters, function* ([cluster, firstParts]) {
    const parts = yield* withApisOfCluster(firstParts)
    const name = cluster === '' ? base : `${base || '.'}@${cluster}`
    const inputs = parts.flatMap(({ applied, optional, assumptions }) => [applied, optional, assumptions.join()])
    return reuse(`cluster ${name}`, [...inputs, isDisabled, isCluster], (): Target => {
      const target = joinParts(name, parts, namespace)
      return { ...target, isDisabled, isCluster, embedded: embeddedInFiles(target.files, project) }
    })
  })
}

/**
 * Merges the objects of a cluster's applications into one target. If an application reapplies an object of the start,
 * possibly with patches, the application's version wins.
 */
function joinParts(path: string, parts: readonly Part[], namespace: string | undefined): Target {
  const applied = parts.flatMap(part => (part.application ? listPartResources(part) : []))
  const documents = new Set(applied.flatMap(({ object, optional }) => (optional === undefined ? object.outer : [])))
  const first = parts.flatMap(part => (part.application ? [] : part.applied.resources))
  const seen = new Set<string>()
  // Remove duplicates, because several applications can apply the same document.
  const resources = [...first.filter(({ object }) => !documents.has(object.outer)), ...applied].filter(resource => {
    const key = resource.object.memo(identifyInCluster) && `${resource.optional} ${identifyWrittenObject(resource)}`
    return !key || (!seen.has(key) && seen.add(key))
  })
  const active = parts.filter(({ optional }) => optional === undefined)
  const placed = (resource: Resource) => withRoot(resource, inDefaultNamespace(resource.object, namespace ?? '').root)
  return {
    source: 'entry point',
    path,
    tools: [...new Set(parts.flatMap(({ application }) => (application ? nameGitOpsTool(application.object) : [])))],
    resources: namespace === undefined ? resources : resources.map(placed),
    gaps: active.flatMap(({ applied }) => applied.gaps),
    files: new Set(parts.flatMap(({ applied }) => applied.files)),
    assumptions: [...new Set(active.flatMap(({ applied }) => applied.assumptions ?? []))],
  }
}

const identifyWrittenObject = memoizeByObject(
  ({ object }: Resource) => `${resolvePath(object.uri)} ${object.index} ${identifyInCluster(object)}`,
)
