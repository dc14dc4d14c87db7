/** Finds the objects of Flux and Argo CD that no other one reaches, and makes a deployment of each cluster that they fill. */
import type { DeploymentDefinition } from '../../api/deployment.ts'
import { groupBy } from '../../base/group-by.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { createReuse, type Reuse } from '../../base/reuse.ts'
import { flatMapTask, mapTask, type Task } from '../../base/task.ts'
import { formatMinor } from '../../kubernetes/version.ts'
import { inDefaultNamespace } from '../../objects/applied-to.ts'
import { combine, identityOf } from '../combinations.ts'
import type { Deployment } from '../deployment.ts'
import { createBuilder } from '../kustomize/build.ts'
import { pathOf } from '../kustomize/kustomization.ts'
import { asLiteral, type Project } from '../kustomize/project.ts'
import { type Resource, withRoot } from '../kustomize/resource.ts'
import { versionsOf } from '../options.ts'
import { follow, type Part, resourcesOf, type Tools } from './follow.ts'
import { deployerKindOf } from './kinds.ts'
import { foldersAround, isInside, type Repository } from './repository.ts'
import { findStarts, type Start } from './starts.ts'

export interface EntryPoints {
  /** One for each cluster. */
  deployed: readonly Deployment[]
  /** Next to a cluster that applies itself, the applications that it does not reach. */
  unused: readonly Deployment[]
}

/** A start with all that it reaches. */
interface Entry {
  start: Start
  path: string
  parts: readonly Part[]
  /** The files that its applications read. */
  reached: ReadonlySet<string>
  /** It reaches itself, or the user has named it. */
  isCluster: boolean
}

export function* findEntryPoints(
  written: Project,
  repository: () => Repository,
  settings: { deployments?: readonly DeploymentDefinition[] | undefined; kubernetesVersion?: string | undefined },
  reuse: Reuse,
): Task<EntryPoints> {
  if (written.entryFiles().length === 0) return { deployed: [], unused: [] }
  const project = asLiteral(written)
  const tools: Tools = {
    project,
    repository: repository(),
    kubernetesVersion: formatMinor(versionsOf(settings.kubernetesVersion).to),
    build: createBuilder(project, reuse('literal', [], createReuse)),
    room: { applications: INPUT_LIMITS.applications, objects: INPUT_LIMITS.builtObjects },
  }
  let entries: Entry[] = []
  const isReachedBy = (start: Start) => (other: Entry) =>
    !start.definition && other.start !== start && start.files.every(path => other.reached.has(path))
  for (const start of findStarts(tools, settings.deployments)) {
    if (entries.some(isReachedBy(start))) continue
    const own = reuse(`start ${start.definition?.name ?? start.path}`, [], createReuse)
    const entry = toEntry(start, yield* follow(yield* start.build(own), tools, own))
    if (entry) entries = [...entries.filter(one => !isReachedBy(one.start)(entry)), entry]
  }
  entries.sort((a, b) => (a.path < b.path ? -1 : 1))
  const isLeaf = ({ parts }: Entry) => !parts.some(part => part.depth > 1 && isFollowed(part))
  const hasCluster = entries.some(({ isCluster }) => isCluster)
  const unused = entries.filter(one => hasCluster && !one.isCluster && isLeaf(one))
  const groups = yield* groupEntries(entries.filter(one => !unused.includes(one)))
  const names = new Set<string>()
  const deploy = (group: Group) => toDeployments(group, names, reuse)
  return {
    deployed: yield* flatMapTask(groups, deploy),
    unused: yield* flatMapTask(unused, one => deploy({ path: one.path, entries: [one] })),
  }
}

const isFollowed = ({ application, optional }: Part): boolean =>
  application?.folder !== undefined && optional === undefined && deployerKindOf(application.object) !== 'HelmRelease'

/** undefined if all its paths are elsewhere, because it must not hide the files. */
function toEntry(start: Start, [first, ...others]: readonly Part[]): Entry | undefined {
  if (!first || !others.some(isFollowed)) return undefined
  const applies = ({ applied, application }: Part) =>
    applied.resources.some(
      ({ object, optional }) => optional === undefined && object.outer === application?.object.outer,
    )
  const own = others.find(part => part.depth === 1 && isFollowed(part) && applies(part))?.application?.folder
  const reached = new Set(others.flatMap(({ applied }) => applied.files))
  const path = start.definition ? (start.definition.name ?? start.path) : (own ?? start.path)
  return { start, path, parts: [first, ...others], reached, isCluster: own !== undefined || !!start.definition }
}

interface Group {
  path: string
  entries: readonly Entry[]
}

/** Each cluster has one entry point that reaches itself at most, and the others that define no common object. */
function* groupEntries(all: readonly Entry[]): Task<Group[]> {
  const clusters = all.filter(({ isCluster }) => isCluster)
  const others = all.filter(({ isCluster }) => !isCluster)
  const setsOf = function* (entries: readonly Entry[]) {
    const units = entries.map(({ path, parts }) => ({ path, resources: parts.flatMap(resourcesOf) }))
    return (yield* combine(units, units.length)).sets.map(set => entries.filter((_, i) => set.includes(i)))
  }
  const groups: Group[] = yield* mapTask(clusters, function* (one) {
    const [entries = [one]] = others.length > 0 ? yield* setsOf([one, ...others]) : []
    return { path: one.path, entries }
  })
  const left = new Set(others.filter(one => !groups.some(({ entries }) => entries.includes(one))))
  const sets = left.size > 0 ? yield* setsOf([...left]) : []
  for (const entries of sets) {
    const added = entries.filter(one => left.delete(one))
    const own = added.filter(one => !sets.every(set => set.includes(one)))
    if (added.length > 0) groups.push({ path: nameFor(own.length > 0 ? own : added), entries })
  }
  return groups
}

/** The folder around all of them, or else that of the largest. */
function nameFor(entries: readonly Entry[]): string {
  const { path } = entries.reduce((most, one) => (one.parts.length > most.parts.length ? one : most))
  const around = [path, ...foldersAround(path)].find(folder => entries.every(one => isInside(one.path, folder)))
  const isTop = entries.some(({ reached }) => [...reached].every(file => isInside(file, around ?? '')))
  return isTop || around === undefined ? path : around
}

/** Applications can name other clusters. If all name the same one, it is the one of the entry point. */
function toDeployments({ path, entries }: Group, names: Set<string>, reuse: Reuse): Deployment[] {
  const all = entries.flatMap(({ parts }) => parts)
  const targets = new Set(all.flatMap(({ application, cluster }) => (application ? cluster : [])))
  const clusters = groupBy(all, ({ cluster }) => (targets.size === 1 ? '' : cluster))
  // The start alone says nothing about the cluster in which the tool runs.
  if (targets.size > 1 && !targets.has('')) clusters.delete('')
  const namespace = entries[0]?.start.definition?.namespace
  return Array.from(clusters, ([cluster, parts]) => {
    const base = names.has(path) ? (entries[0]?.start.files[0] ?? path) : path
    const name = cluster === '' ? base : `${base || '.'}@${cluster}`
    names.add(name)
    const inputs = parts.flatMap(({ applied, optional }) => [applied, optional])
    return reuse(`cluster ${name}`, inputs, () => joinParts(name, parts, namespace))
  })
}

function joinParts(path: string, parts: readonly Part[], namespace: string | undefined): Deployment {
  const applied = parts.flatMap(part => (part.application ? resourcesOf(part) : []))
  const documents = new Set(applied.flatMap(({ object, optional }) => (optional === undefined ? object.outer : [])))
  const first = parts.flatMap(part => (part.application ? [] : part.applied.resources))
  const seen = new Set<string>()
  // Several applications can apply the same text.
  const resources = [...first.filter(({ object }) => !documents.has(object.outer)), ...applied].filter(one => {
    const key = one.object.memo(identityOf) && `${one.optional} ${keyOf(one)}`
    return !key || (!seen.has(key) && seen.add(key))
  })
  const active = parts.filter(({ optional }) => optional === undefined)
  const placed = (one: Resource) => withRoot(one, inDefaultNamespace(one.object, namespace ?? '').root)
  return {
    source: 'entry point',
    path,
    resources: namespace === undefined ? resources : resources.map(placed),
    gaps: active.flatMap(({ applied }) => applied.gaps),
    files: new Set(parts.flatMap(({ applied }) => applied.files)),
    assumptions: [...new Set(active.flatMap(({ applied }) => applied.assumptions ?? []))],
  }
}

const keyOf = memoizeByObject(({ object }: Resource) => `${pathOf(object.uri)} ${object.index} ${identityOf(object)}`)
