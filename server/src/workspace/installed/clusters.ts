/**
 * Decides which root Flux and Argo CD objects (entry points) deploy to the same cluster. No file states that, so it is
 * inferred from their folders and from objects that conflict.
 */

import { isKustomization } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { isInsideFolder, listAncestorFolders, resolvePath } from '../files/paths.ts'
import { groupTargets } from '../targets/group.ts'
import { listPartResources, type Part } from './follow.ts'
import type { Start } from './starts.ts'

/** A start (a file, folder or chart with applications), with all applications that it reaches. */
export interface Entry {
  start: Start
  path: string
  parts: readonly Part[]
  /** The files that its applications read. */
  reached: ReadonlySet<string>
  /**
   * The root folder of the entry's repository. Undefined if all its sources are in other repositories, so that it only
   * adds gaps to other entries.
   */
  root: string | undefined
  /**
   * True if the entry is certainly a whole cluster: it applies itself and other applications, or the user configured
   * it.
   */
  isCluster: boolean
  /** True if its applications create no nested applications. */
  isLeaf: boolean
  /**
   * True if only Flux applies the entry. A Flux cluster has a single root, while Argo CD Applications can be added one
   * by one.
   */
  isFlux: boolean
}

export interface Group {
  path: string
  entries: readonly Entry[]
}

const toGroup = (entry: Entry): Group => ({ path: entry.path, entries: [entry] })

/**
 * Checks whether a group has an ApplicationSet that cannot be expanded. A cluster must include such a group to get its
 * gap.
 */
const hasUnknownGenerator = ({ entries }: Group): boolean =>
  entries.some(({ parts }) =>
    parts.some(
      ({ application }) =>
        application?.type === 'unread' &&
        application.gap.cause.type === 'unsupported' &&
        application.object.kind === 'ApplicationSet',
    ),
  )

/** The entries, split into clusters and unused applications (see `isUnused`). */
interface Grouping {
  groups: Group[]
  /** Applications that are probably not applied anywhere. They count as disabled. */
  unused: Group[]
}

/**
 * Decides which entries run in the same cluster. An entry is a file, folder or chart with Flux or Argo CD applications,
 * plus everything that they deploy. Entries are only combined within one repository (`root`), because a workspace can
 * contain several. Entries whose files an Application excludes are returned as unused.
 */
export function* groupEntries(entries: readonly Entry[]): Task<Grouping> {
  const excludedPaths = new Set(entries.flatMap(({ parts }) => parts.flatMap(({ applied }) => applied.excluded ?? [])))
  // A root Application often excludes its own file from the folder that it applies, so only a leaf counts as retired.
  const isRetired = ({ start, isLeaf }: Entry) => isLeaf && start.files.every(path => excludedPaths.has(path))
  const activeEntries = entries.filter(entry => !isRetired(entry))
  const foreignGroups = activeEntries.filter(({ root, isFlux }) => root === undefined && !isFlux).map(toGroup)
  const byRepository = Map.groupBy(
    activeEntries.filter(({ root }) => root !== undefined),
    ({ root }) => root,
  )
  const groupings = yield* mapTask(byRepository.values(), repositoryEntries =>
    groupRepository(repositoryEntries, foreignGroups),
  )
  return {
    groups: groupings.flatMap(({ groups }) => groups),
    unused: [...groupings.flatMap(({ unused }) => unused), ...entries.filter(isRetired).map(toGroup)],
  }
}

/**
 * Groups one repository's top-level Flux and Argo CD applications (entries) into clusters. An entry that is known to be
 * a whole cluster absorbs the loose entries that do not conflict with it, and the rest form clusters of their own.
 * `foreignGroups` only point to other repositories, so their objects are unknown.
 */
function* groupRepository(entries: readonly Entry[], foreignGroups: readonly Group[]): Task<Grouping> {
  const wholeClusterEntries = entries.filter(({ isCluster }) => isCluster)
  const unusedEntries = entries.filter(entry => isUnused(entry, entries, wholeClusterEntries))
  const looseEntries = entries.filter(entry => !entry.isCluster && !unusedEntries.includes(entry))
  const looseGroups = yield* mergeByFolder(looseEntries.map(toGroup))
  // A Flux cluster has a single root, while Argo CD Applications can be added one by one.
  const joinableGroups = looseGroups.filter(group => !group.entries.every(({ isFlux }) => isFlux))
  const clusterGroups = yield* mapTask(wholeClusterEntries, cluster =>
    withCompatibleGroups(toGroup(cluster), joinableGroups),
  )
  const isInCluster = ({ entries: [firstEntry] }: Group) =>
    clusterGroups.some(group => firstEntry && group.entries.includes(firstEntry))
  // With an app of apps, an unreached foreign application is likely a leftover. Keep it only if it is an ApplicationSet
  // that cannot be expanded.
  const findForeignGroups = (group: Group) =>
    foreignGroups.filter(
      foreignGroup =>
        wholeClusterEntries.length === 0 &&
        (group.entries.every(({ isLeaf }) => isLeaf) || hasUnknownGenerator(foreignGroup)),
    )
  const standaloneGroups = yield* mapTask(
    looseGroups.filter(group => !isInCluster(group)),
    group => withCompatibleGroups(group, findForeignGroups(group)),
  )
  return { groups: [...clusterGroups, ...standaloneGroups], unused: unusedEntries.map(toGroup) }
}

/**
 * Checks whether an entry of leaf applications is probably not applied. That is so if it lies below a kustomization that
 * another entry applies, as apps/shop/web/ks.yaml does if apps/shop/kustomization.yaml does not list it. A single file is
 * also unused if the repository's clusters do not reach it, or if the kustomization next to it omits it.
 */
function isUnused(entry: Entry, entries: readonly Entry[], clusters: readonly Entry[]): boolean {
  if (entry.isCluster || !entry.isLeaf) return false
  const folders = listAncestorFolders(entry.path)
  if (entries.map(findAppliedKustomizations).some(applied => folders.some(folder => applied.has(folder)))) return true
  if (entry.start.files.length !== 1) return false
  if (clusters.length > 0 && !clusters.some(cluster => isInSiblingFolder(entry, cluster))) return true
  return entry.start.isLeftOut && entries.some(({ start }) => !start.isLeftOut)
}

/**
 * Finds the folders of the kustomizations that an entry applies. Those around its own start do not count, because the
 * start is applied by hand, and its neighbors may be too.
 */
const findAppliedKustomizations = memoizeByObject(({ reached, start }: Entry): ReadonlySet<string> => {
  const folders = [...reached].filter(isKustomization).map(path => resolvePath(path, '..'))
  return new Set(folders.filter(folder => !start.files.some(path => isInsideFolder(path, folder))))
})

/**
 * Checks whether an entry is next to a cluster's folder, and may thus be another cluster. For example, "clusters/prod"
 * may have bootstrap files while "clusters/dev" has none.
 */
function isInSiblingFolder(entry: Entry, { path, root = '' }: Entry): boolean {
  const [parent = ''] = listAncestorFolders(path)
  return parent.length > root.length && isInsideFolder(entry.path, parent)
}

/** Finds up to `most` sets of groups without conflicting objects. The first set contains the first group. */
function* findCompatibleGroups(groups: readonly Group[], most: number): Task<Group[][]> {
  const units = groups.map(group => ({
    group,
    path: group.path,
    resources: group.entries.flatMap(({ parts }) => parts.flatMap(listPartResources)),
  }))
  return (yield* groupTargets(units, { maxGroups: most })).groups.map(set => set.map(({ group }) => group))
}

const countParts = ({ entries }: Group): number => entries.reduce((sum, { parts }) => sum + parts.length, 0)

/** Among equals, one root is a better name than a folder of loose applications. */
const findLargest = (groups: readonly Group[]) =>
  groups.toSorted((a, b) => countParts(b) - countParts(a) || a.entries.length - b.entries.length)[0]

const listEntries = (groups: readonly Group[]): Entry[] => [...new Set(groups.flatMap(({ entries }) => entries))]

/** Merges a group with the `others` that do not conflict with it. The result is named after its largest member. */
function* withCompatibleGroups(group: Group, others: readonly Group[]): Task<Group> {
  const [set = []] = others.length > 0 ? yield* findCompatibleGroups([group, ...others], 1) : [[group]]
  return {
    path: findLargest(set.filter(({ entries }) => entries[0]?.root !== undefined))?.path ?? group.path,
    entries: listEntries(set),
  }
}

/** Merges compatible groups from the deepest folders up, so that "prod/apps" joins "prod/infra", and not "dev/infra". */
function* mergeByFolder(groups: readonly Group[], depth = 0): Task<Group[]> {
  const [first] = groups
  if (!first || groups.length === 1) return [...groups]
  const groupsBySubfolder = Map.groupBy(groups, group => group.path.split('/')[depth] ?? group)
  const mergedSubgroups = (yield* mapTask(groupsBySubfolder.values(), subgroups =>
    mergeByFolder(subgroups, depth + 1),
  )).flat()
  if (groupsBySubfolder.size === 1) return mergedSubgroups
  const compatibleSets = yield* findCompatibleGroups(mergedSubgroups, mergedSubgroups.length)
  const unassignedGroups = new Set(mergedSubgroups)
  return compatibleSets.flatMap(set => {
    // Name a set after the largest group that distinguishes it from the other sets, or after the folder if it is the
    // only set.
    const newGroups = set.filter(group => unassignedGroups.delete(group))
    const distinguishingGroups = newGroups.filter(group => !compatibleSets.every(otherSet => otherSet.includes(group)))
    const largestGroup = findLargest(distinguishingGroups.length > 0 ? distinguishingGroups : newGroups)
    const folder = first.path.split('/').slice(0, depth).join('/')
    const coversFolder = compatibleSets.length === 1 && folder !== largestGroup?.entries[0]?.root
    return largestGroup ? { path: coversFolder ? folder : largestGroup.path, entries: listEntries(set) } : []
  })
}
