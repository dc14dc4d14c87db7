/** Finds the sets of deployments that can share a cluster. Deployments that define the same object are alternatives. */

import { groupBy } from '../../base/group-by.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { flatMapTask, type Task } from '../../base/task.ts'
import { NETWORK_POLICY_KINDS } from '../../cluster/network-policy-kinds.ts'
import { isWorkload } from '../../cluster/pod-places.ts'
import { isNamespaced } from '../../objects/applied-to.ts'
import { canDifferFromText, type KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { deployerKindOf } from '../gitops/kinds.ts'
import { listPathPrefixes } from '../kustomize/kustomization.ts'
import { type Resource, readObjectName } from '../kustomize/resource.ts'
import { accountsOfOperator } from '../operator-bundles.ts'

/** A deployment, or a file that may be a part of one. */
interface Unit {
  path: string
  resources: readonly Resource[]
}

/** The kinds that answers about requests depend on. */
export const RBAC_KINDS = ['Role', 'ClusterRole', 'RoleBinding', 'ClusterRoleBinding']
const KINDS = new Set([...NETWORK_POLICY_KINDS, 'Namespace', 'Service', ...RBAC_KINDS, 'ServiceAccount'])

export const isReadKind = (kind: string): boolean => KINDS.has(kind)

/**
 * Returns a key that is equal for two objects that one cluster cannot have at once. Returns undefined for kinds that answers
 * do not read, and for an object in an unrendered template, whose conditions can choose between several with that name.
 */
export function identifyInCluster(object: KubernetesObject): string | undefined {
  const { kind = '', apiVersion } = object
  if (!(KINDS.has(kind) || isWorkload(object) || deployerKindOf(object)) || canDifferFromText(object)) return undefined
  const { namespace, name } = readObjectName(object)
  return name === '' ? undefined : `${apiVersion} ${kind} ${isNamespaced(object) ? namespace : ''}/${name}`
}

/** Units that claim a key with different values are alternatives. */
type Claims = ReadonlyMap<string, string>

const claimsOf = memoizeByObject(({ path, resources }: Unit): Claims => {
  const claims = new Map<string, string>()
  for (const { object, optional, names } of resources) {
    if (optional !== undefined) continue
    for (const account of accountsOfOperator(object)) claims.set(`ServiceAccount ${account}`, path)
    const identity = object.memo(identifyInCluster)
    if (identity === undefined) continue
    // Many units can declare a Namespace in the same way.
    claims.set(identity, object.kind === 'Namespace' ? serializeLabels(object) : path)
    if (!isNamespaced(object)) continue
    const { namespace, name } = readObjectName(object)
    // An object without a namespace can be applied to that of any other.
    claims.set(`${object.kind} ${name}`, namespace === '' ? path : IN_A_NAMESPACE)
    // Overlays that only rename the objects of a file select each other's pods.
    claims.set(`${object.uri} ${namespace}/${names[0]?.name}`, path)
  }
  return claims
})

/** No path has this character. */
const IN_A_NAMESPACE = '\0'

export const serializeLabels = ({ root }: KubernetesObject): string =>
  [...(createReader(root, []).struct('metadata')?.textMap('labels') ?? [])].sort().join()

/** Returns whether a unit has an object of one of these. Different labels of a Namespace do not make it a copy. */
export function createRepetitionTest(units: readonly Unit[]): (unit: Unit) => boolean {
  const claimed = groupBy(
    units.flatMap(unit => [...claimsOf(unit)]),
    ([key]) => key,
  )
  return unit =>
    [...claimsOf(unit)].some(
      ([key, value]) => !key.startsWith('v1 Namespace ') && claimed.get(key)?.some(([, rival]) => rival !== value),
    )
}

export interface Combinations<T> {
  /** Each is as large as possible, and has its units in their given order. */
  sets: T[][]
  /** False if a limit has stopped the search. */
  isComplete: boolean
}

interface Search<T> {
  /** All combinations of these are found. For the others it is enough that each is in one set. */
  isDecisive?(unit: T): boolean
  /** Default: as many as fit into memory. */
  mostSets?: number
}

/** The sets of units that can be in one cluster. Of two alternatives, a set takes the earlier one unless it is made for the other. */
export function* combineAlternatives<T extends Unit>(
  units: readonly T[],
  search: Search<T> = {},
): Task<Combinations<T>> {
  if (units.length < 2) return { sets: [[...units]], isComplete: true }
  const { isDecisive = () => false, mostSets = mostSetsFor(units) } = search
  const claims = withSides(new Map(yield* flatMapTask(units, unit => [[unit, claimsOf(unit)] as const])))
  const decisive = yield* findAllSets(units.filter(isDecisive), claims, Math.min(mostSets, INPUT_LIMITS.clusters))
  const left = new Set(units)
  const sets: T[][] = []
  const addSet = (first: Iterable<T>) => {
    const set = takeCompatible([...first, ...units], claims)
    for (const unit of set) left.delete(unit)
    sets.push(units.filter(unit => set.has(unit)))
  }
  for (const seed of decisive.sets.filter(({ length }) => length > 0)) {
    addSet(seed)
    yield
  }
  while (left.size > 0 && sets.length < mostSets) {
    addSet(left)
    yield
  }
  return { sets, isComplete: decisive.isComplete && left.size === 0 }
}

const mostSetsFor = (units: readonly Unit[]): number =>
  Math.max(2, INPUT_LIMITS.builtObjects / units.reduce((sum, { resources }) => sum + resources.length, 1))

/** Takes each unit that is not an alternative to an earlier one. */
function takeCompatible<T>(units: readonly T[], claims: ReadonlyMap<T, Claims>): Set<T> {
  const claimed = new Map<string, string>()
  const taken = new Set<T>()
  for (const unit of new Set(units)) {
    const pairs = [...(claims.get(unit) ?? [])]
    if (pairs.some(([key, value]) => (claimed.get(key) ?? value) !== value)) continue
    for (const [key, value] of pairs) claimed.set(key, value)
    taken.add(unit)
  }
  return taken
}

/** The maximal independent sets of the graph of alternatives, by the algorithm of Bron and Kerbosch with a pivot. */
function* findAllSets<T>(units: readonly T[], claims: ReadonlyMap<T, Claims>, most: number): Task<Combinations<T>> {
  const rivals = rivalsAmong(units, claims)
  const areRivals = (a: T, b: T) => rivals.get(a)?.has(b) === true
  const sets: T[][] = []
  // Dead ends give no set, so they have a limit too.
  let steps = most * most

  function* extend(taken: readonly T[], open: readonly T[], tried: readonly T[]): Task<boolean> {
    const [pivot] = [...tried, ...open]
    if (pivot === undefined) return sets.push([...taken]) <= most
    if (--steps < 0) return false
    yield
    const done: T[] = []
    for (const unit of open.filter(candidate => candidate === pivot || areRivals(candidate, pivot))) {
      const fits = (candidate: T) => candidate !== unit && !areRivals(candidate, unit)
      const next = open.filter(candidate => fits(candidate) && !done.includes(candidate))
      if (!(yield* extend([...taken, unit], next, [...tried, ...done].filter(fits)))) return false
      done.push(unit)
    }
    return true
  }

  const isComplete = yield* extend(
    units.filter(unit => !rivals.has(unit)),
    units.filter(unit => rivals.has(unit)),
    [],
  )
  return { sets: sets.slice(0, most), isComplete }
}

/** Maps each unit to its alternatives. The map only has the units with at least one alternative. */
function rivalsAmong<T>(units: readonly T[], claims: ReadonlyMap<T, Claims>): Map<T, Set<T>> {
  const allClaims = units.flatMap(unit => Array.from(claims.get(unit) ?? [], ([key, value]) => ({ unit, key, value })))
  const rivals = new Map<T, Set<T>>()
  for (const sameKey of groupBy(allClaims, ({ key }) => key).values()) {
    if (sameKey.every(({ value }) => value === sameKey[0]?.value)) continue
    for (const { unit, value } of sameKey) {
      const known = rivals.get(unit) ?? new Set()
      for (const claim of sameKey) if (claim.value !== value) known.add(claim.unit)
      rivals.set(unit, known)
    }
  }
  return rivals
}

/**
 * If clusters/dev/apps and clusters/prod/apps are alternatives, so is everything in clusters/dev and clusters/prod. This is a
 * heuristic, so it needs the same layout on both sides: apps/shop and platform/roles can share an object by accident.
 */
function withSides<T extends Unit>(claims: ReadonlyMap<T, Claims>): ReadonlyMap<T, Claims> {
  const firstClaims = new Map<string, { unit: T; value: string }>()
  // The folders that are alternatives to each other have the same family, which is named after the first of them.
  const families = new Map<string, string>()
  for (const [unit, pairs] of claims) {
    for (const [key, value] of pairs) {
      const first = firstClaims.get(key) ?? { unit, value }
      firstClaims.set(key, first)
      const [earlier, later] = first.value === value ? [] : partingFolders(first.unit.path, unit.path)
      if (earlier === undefined || later === undefined) continue
      const family = families.get(earlier) ?? families.get(later) ?? earlier
      for (const folder of [earlier, later]) if (!families.has(folder)) families.set(folder, family)
    }
  }
  if (families.size === 0) return claims
  const sidesOf = ({ path }: T) =>
    listPathPrefixes(path).flatMap(folder =>
      families.has(folder) ? [[`side ${families.get(folder)}`, folder] as const] : [],
    )
  return new Map(Array.from(claims, ([unit, pairs]) => [unit, new Map([...pairs, ...sidesOf(unit)])]))
}

/** "a/dev/x" and "a/prod/x" to "a/dev" and "a/prod"; none if more than this one step differs. */
function partingFolders(first: string, second: string): string[] {
  const [a, b] = [first.split('/'), second.split('/')]
  const end = a.findIndex((step, i) => step !== b[i]) + 1
  const hasSameLayout = end < a.length && a.slice(end).join() === b.slice(end).join()
  return hasSameLayout ? [a.slice(0, end).join('/'), b.slice(0, end).join('/')] : []
}
