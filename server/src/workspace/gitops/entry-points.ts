/** Finds the objects of Flux and Argo CD that no other one reaches, and makes a target of each cluster that they fill. */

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
  /** One for each cluster, and then the applications that a cluster which applies itself does not reach. */
  entryPoints: readonly Target[]
  tools(): Tools
}

export interface EntrySettings {
  definitions: readonly TargetDefinition[] | undefined
  /** "1.34" */
  kubernetesVersion: string
  /** A token that stays the same object as long as no object is added, removed or renamed. */
  structure: object
}

/**
 * Finds the clusters that Flux or Argo CD make of the repository. A start is a file, folder or chart with a Kustomization or
 * Application. Following it to everything that it applies gives an entry, and the entries that can run together are one
 * entry point. `written` has the files before variables are substituted, and `reuse` keeps the results of the last edit.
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

  // Parsing the files first gives the language server a pause after each.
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
 * Follows each start to all that it applies. A start whose files another one reaches is part of that one, unless the
 * user has named it.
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
 * Summarizes what a start applies. Returns undefined if the start has no Kustomization or Application that is switched
 * on. The first part is the start itself.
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
 * One target for each cluster that the applications name. If all name the same one, that is the cluster of the entry
 * point. `names` are those that earlier targets have taken.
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
  // The start alone says nothing about the cluster in which the tool runs.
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
 * Joins the objects that the applications of a cluster apply. An application can apply the objects of the start again,
 * and patch them. Its version then replaces the one of the start.
 */
function joinParts(path: string, parts: readonly Part[], namespace: string | undefined): Target {
  const applied = parts.flatMap(part => (part.application ? listPartResources(part) : []))
  const documents = new Set(applied.flatMap(({ object, optional }) => (optional === undefined ? object.outer : [])))
  const first = parts.flatMap(part => (part.application ? [] : part.applied.resources))
  const seen = new Set<string>()
  // Several applications can apply the same text.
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
