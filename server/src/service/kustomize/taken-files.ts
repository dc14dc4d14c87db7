import { groupBy } from '../../objects/group-by.ts'
import { memoize, memoizeByObject, once } from '../../yaml/memoize.ts'
import type { PlacedDocument } from '../placed-documents.ts'
import { isKustomization, type Kustomization, pathOf, readKustomization } from './kustomization.ts'

/** What an outermost kustomization changes, together with those that it takes in. */
export type Changes = Pick<Kustomization, 'namespace' | 'prefix' | 'suffix' | 'labels'> & { outermost: string }

/** Which kustomizations take in which files. */
export interface TakenFiles {
  /** The kustomizations that take in a file, directly or through others: the innermost first. */
  usersOf(path: string): readonly Kustomization[]
  /** The changes of a file by each outermost kustomization. */
  changesTo(path: string): readonly Changes[]
  isPatch(path: string): boolean
  /** The file is only next to a kustomization, which does not name it. */
  isLeftOut(path: string): boolean
  /** One of several overlays, if it has to be applied to get the file. */
  onlyWith(path: string): string | undefined
  /** One file for all that the same kustomizations take in, so that they can share the work. */
  representativeOf(path: string): string
}

/** Kustomizations that are further above a file are ignored. */
const DEEPEST = 100

/** After this many ways to all files together, overlays share the limit of `limitWays`. */
const MOST_WAYS_IN_ALL = 500_000

/** undefined if there are no kustomizations. */
export function readTakenFiles(documents: readonly PlacedDocument[]): TakenFiles | undefined {
  const inFolders = groupBy(documents.flatMap(readKustomization), ({ folder }) => folder)
  const all = [...inFolders.values()].flatMap(same => same.slice(0, 1))
  if (all.length === 0) return undefined
  const taken = all.flatMap(by => by.files.map(path => ({ path, by })))
  const left = leftOut(documents, taken, all)
  const users = groupBy([...taken, ...left], ({ path }) => path)
  const directUsersOf = (path: string): Kustomization[] => (users.get(path) ?? []).map(({ by }) => by)
  const patches = new Set(all.flatMap(one => one.patches))
  const leftPaths = new Set(left.map(({ path }) => path))
  const known = new Map<string, readonly Changes[]>()
  const byFolder = new Map(all.map(by => [by.folder, by]))
  const componentsOf = (by: Kustomization): Kustomization[] => by.components.flatMap(path => byFolder.get(path) ?? [])
  /** Components change the resources first, also those of each other. */
  const withComponents = (by: Kustomization, except: string): Changes =>
    componentsOf(by).reduce<Changes>(
      (changes, component) => (component.folder === except ? changes : within(changes, component)),
      { ...by, outermost: by.folder },
    )

  const keyOf = (path: string): string =>
    JSON.stringify(byFolder.has(path) ? path : directUsersOf(path).map(by => by.folder))
  const alike = groupBy(users.keys(), keyOf)
  const representativeOf = memoize((path: string) => alike.get(keyOf(path))?.[0] ?? path)

  let count = 0

  function changesTo(file: string, depth = 0): readonly Changes[] {
    if (depth === DEEPEST) return []
    const path = representativeOf(file)
    const before = known.get(path)
    if (before) return before
    // Kustomizations that take in each other are a mistake.
    known.set(path, [])
    const ways = directUsersOf(path).flatMap((by): Changes[] => {
      const above = changesTo(by.folder, depth + 1)
      const outer = count > MOST_WAYS_IN_ALL ? limitWays(above) : above
      const own = withComponents(by, path)
      return outer.length === 0 ? [own] : outer.map(around => within(around, own))
    })
    count += ways.length
    const groups = count > MOST_WAYS_IN_ALL ? [ways] : [...groupBy(ways, one => one.outermost).values()]
    const found = groups.flatMap(limitWays)
    known.set(path, found)
    return found
  }

  function addUsers(path: string, found: Set<Kustomization>, depth = 0): Set<Kustomization> {
    if (depth === DEEPEST) return found
    for (const by of directUsersOf(path)) {
      if (found.has(by)) continue
      for (const one of [by, ...componentsOf(by)]) found.add(one)
      addUsers(by.folder, found, depth + 1)
    }
    return found
  }

  /** For each outermost kustomization, those that build some of the same objects, and are therefore not applied with it. */
  const alternatives = once(() => {
    const ways = new Set(Array.from(users.keys(), path => changesTo(path)))
    const distinct = new Map(Array.from(ways, all => [all.map(one => one.outermost).join('\n'), all]))
    const groups = [...distinct.values()].flatMap(all => [...groupBy(all, identityIn).values()])
    return groupBy(
      groups.flatMap(same => same.map(({ outermost }) => ({ outermost, same }))),
      one => one.outermost,
    )
  })
  const usersOf = memoize((path: string) => [...addUsers(path, new Set())])

  return {
    usersOf: path => usersOf(representativeOf(path)),
    changesTo,
    representativeOf,
    isPatch: path => patches.has(path),
    isLeftOut: path => leftPaths.has(path),
    onlyWith(path) {
      const known = new Set(changesTo(path).map(one => one.outermost))
      const groups = new Set([...known].flatMap(one => alternatives().get(one) ?? []).map(({ same }) => same))
      const isOptional = [...groups].some(same => same.some(({ outermost }) => !known.has(outermost)))
      return isOptional ? [...known][0] || 'kustomization.yaml' : undefined
    },
  }
}

const MOST_WAYS = 50

/**
 * Each level of kustomizations can double the ways in which one takes in a file. Of the later ways, it only matters
 * whether any has another result.
 */
const limitWays = memoizeByObject((ways: readonly Changes[]): readonly Changes[] => {
  if (ways.length <= MOST_WAYS) return ways
  const differing = (['namespace', 'prefix', 'suffix', 'labels'] as const).flatMap(part => {
    const first = JSON.stringify(ways[0]?.[part])
    return ways.find(one => JSON.stringify(one[part]) !== first) ?? []
  })
  return [...ways.slice(0, MOST_WAYS), ...differing]
})

/** Objects of the same file are the same if these are. */
const identityIn = ({ namespace, prefix, suffix }: Changes): string => [namespace, prefix, suffix].join('\n')

interface Taken {
  path: string
  by: Kustomization
}

/** Files next to a kustomization that does not name them are meant for it, too. */
function leftOut(
  documents: readonly PlacedDocument[],
  taken: readonly Taken[],
  all: readonly Kustomization[],
): Taken[] {
  const isTaken = new Set(taken.map(({ path }) => path))
  const byFolder = new Map(all.map(by => [by.folder, by]))
  return [...new Set(documents.map(({ uri }) => uri))].flatMap(uri => {
    const [path, by] = [pathOf(uri), byFolder.get(pathOf(uri, '..'))]
    return by && !isTaken.has(path) && !isKustomization(uri) ? [{ path, by }] : []
  })
}

/** The outer kustomization changes what the inner one returns. */
const within = (outer: Changes, inner: Omit<Changes, 'outermost'>): Changes => ({
  outermost: outer.outermost,
  namespace: outer.namespace || inner.namespace,
  prefix: outer.prefix + inner.prefix,
  suffix: inner.suffix + outer.suffix,
  labels: [...inner.labels, ...outer.labels],
})
