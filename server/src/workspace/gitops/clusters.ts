/** Decides which entry points share a cluster. */

import { groupBy } from '../../base/group-by.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { combineAlternatives } from '../choice/alternatives.ts'
import { listPartResources, type Part } from './follow.ts'
import { foldersAround, isInsideFolder } from './repository.ts'
import type { Start } from './starts.ts'

/** A start with all that it reaches. */
export interface Entry {
  start: Start
  path: string
  parts: readonly Part[]
  /** The files that its applications read. */
  reached: ReadonlySet<string>
  /** That of its repository. undefined if all its paths are elsewhere: it is then only a gap of the others. */
  root: string | undefined
  /** It reaches itself and other applications, or the user has named it. */
  isCluster: boolean
  /** Its applications apply no further ones. */
  isLeaf: boolean
}

export interface Group {
  path: string
  entries: readonly Entry[]
}

const alone = (entry: Entry): Group => ({ path: entry.path, entries: [entry] })

const isClusterWide = ({ entries }: Group): boolean =>
  entries.some(({ parts }) => parts.some(({ application }) => application?.gap?.isClusterWide))

/** `unused`: the single files of applications that a cluster which applies itself does not reach, or that a kustomization or an Application leaves out. */
export function* groupEntries(started: readonly Entry[]): Task<{ groups: Group[]; unused: Group[] }> {
  const excluded = new Set(started.flatMap(({ parts }) => parts.flatMap(({ applied }) => applied.excluded ?? [])))
  // The file of the first Application is often excluded from the folder that it applies.
  const isRetired = ({ start, isLeaf }: Entry) => isLeaf && start.files.every(path => excluded.has(path))
  const activeEntries = started.filter(entry => !isRetired(entry))
  const gaps = activeEntries.filter(({ root }) => root === undefined).map(alone)
  const byRoot = groupBy(
    activeEntries.filter(({ root }) => root !== undefined),
    ({ root }) => root,
  )
  const ofRoots = yield* mapTask(byRoot.values(), function* (entries) {
    const clusters = entries.filter(({ isCluster }) => isCluster)
    const isUnused = (entry: Entry) =>
      !entry.isCluster &&
      entry.isLeaf &&
      entry.start.files.length === 1 &&
      ((clusters.length > 0 && !clusters.some(cluster => isNextTo(entry, cluster))) ||
        (entry.start.isLeftOut && entries.some(({ start }) => !start.isLeftOut)))
    const others = yield* mergeByFolder(entries.filter(entry => !entry.isCluster && !isUnused(entry)).map(alone))
    const groups = yield* mapTask(clusters, cluster => withCompatible(alone(cluster), others))
    const left = others.filter(
      ({ entries: [firstEntry] }) => !groups.some(({ entries }) => firstEntry && entries.includes(firstEntry)),
    )
    // If an application applies others, one that it does not reach is likely a leftover, unless its files can be anywhere.
    const gapsFor = ({ entries }: Group) =>
      gaps.filter(gap => clusters.length === 0 && (entries.every(({ isLeaf }) => isLeaf) || isClusterWide(gap)))
    const rest = yield* mapTask(left, group => withCompatible(group, gapsFor(group)))
    return { groups: [...groups, ...rest], unused: entries.filter(isUnused).map(alone) }
  })
  return {
    groups: ofRoots.flatMap(({ groups }) => groups),
    unused: [...ofRoots.flatMap(({ unused }) => unused), ...started.filter(isRetired).map(alone)],
  }
}

/** Of "clusters/dev" and "clusters/prod", only one may have the files that apply it. */
function isNextTo(entry: Entry, { path, root = '' }: Entry): boolean {
  const [parent = ''] = foldersAround(path)
  return parent.length > root.length && isInsideFolder(entry.path, parent)
}

/** The sets of groups that define no common object. The first one has the first group. */
function* setsOf(groups: readonly Group[], most: number): Task<Group[][]> {
  const units = groups.map(group => ({
    group,
    path: group.path,
    resources: group.entries.flatMap(({ parts }) => parts.flatMap(listPartResources)),
  }))
  return (yield* combineAlternatives(units, { mostSets: most })).sets.map(set => set.map(({ group }) => group))
}

const sizeOf = ({ entries }: Group): number => entries.reduce((sum, { parts }) => sum + parts.length, 0)

const largestOf = (groups: readonly Group[]) => groups.toSorted((a, b) => sizeOf(b) - sizeOf(a))[0]

const entriesOf = (groups: readonly Group[]): Entry[] => [...new Set(groups.flatMap(({ entries }) => entries))]

function* withCompatible(group: Group, others: readonly Group[]): Task<Group> {
  const [set = []] = others.length > 0 ? yield* setsOf([group, ...others], 1) : [[group]]
  return {
    path: largestOf(set.filter(({ entries }) => entries[0]?.root !== undefined))?.path ?? group.path,
    entries: entriesOf(set),
  }
}

/** From the deepest folders up, so that "prod/apps" joins "prod/infra", and not "dev/infra". */
function* mergeByFolder(groups: readonly Group[], depth = 0): Task<Group[]> {
  const [first] = groups
  if (!first || groups.length === 1) return [...groups]
  const below = groupBy(groups, group => group.path.split('/')[depth] ?? group)
  const parts = (yield* mapTask(below.values(), subgroups => mergeByFolder(subgroups, depth + 1))).flat()
  if (below.size === 1) return parts
  const sets = yield* setsOf(parts, parts.length)
  const left = new Set(parts)
  return sets.flatMap(set => {
    const added = set.filter(group => left.delete(group))
    const distinguishing = added.filter(group => !sets.every(otherSet => otherSet.includes(group)))
    const largest = largestOf(distinguishing.length > 0 ? distinguishing : added)
    const folder = first.path.split('/').slice(0, depth).join('/')
    const isWhole = sets.length === 1 && folder !== largest?.entries[0]?.root
    return largest ? { path: isWhole ? folder : largest.path, entries: entriesOf(set) } : []
  })
}
