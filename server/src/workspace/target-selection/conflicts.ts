/**
 * Finds the targets that can share a cluster. Two targets conflict if both define one object, such as the
 * Deployment shop/web in overlays/dev and in overlays/prod.
 */

import { ROLES_AND_BINDINGS } from '../../analyzers/rbac/reads.ts'
import { groupBy } from '../../base/group-by.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize, memoizeByObject } from '../../base/memoize.ts'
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
import { isEntryPoint, type Target } from '../target.ts'

/** A target, or a file or application that may become part of a target. */
type Definer = Pick<Target, 'path' | 'resources'> & { release?: string }

/** The kinds that answers about requests depend on. */
const KINDS = new Set([...NETWORK_POLICY_KINDS, 'Namespace', 'Service', ...ROLES_AND_BINDINGS, 'ServiceAccount'])

export const isReadKind = (kind: string): boolean => KINDS.has(kind)

/**
 * Returns an object's identity in a cluster, for detecting duplicates. Returns undefined for kinds that queries do not
 * read, and in an unrendered template, whose conditions can choose between objects with the same name.
 */
export function identifyInCluster(object: KubernetesObject): string | undefined {
  const { kind = '', apiVersion } = object
  if (!(KINDS.has(kind) || isWorkload(object) || deployerKindOf(object)) || canDifferFromText(object)) return undefined
  const { namespace, name } = readObjectName(object)
  return name === '' ? undefined : `${apiVersion} ${kind} ${isNamespaced(object) ? namespace : ''}/${name}`
}

/**
 * The conflict keys of a target. Two targets conflict if they have different values for the same key. An object's value
 * is the path of its target, so even identical copies conflict. A Namespace label's value is the label value, so equal
 * labels do not conflict.
 */
type Definitions = ReadonlyMap<string, string>

export type ListDefinitions<T = Target> = (target: T) => Definitions

/** Checks whether evaluating the query reads this object of a target. */
export type ReadTest = (object: KubernetesObject, target: Target) => boolean

const listAllDefinitions = memoizeByObject((target: Definer): Definitions => {
  const definitions = listDefinitions(target, () => true)
  // Two releases of one chart are always alternatives, so make them conflict even if their objects have different
  // names.
  const { path, release } = target
  return release === undefined ? definitions : new Map([...definitions, [`release of ${path}`, release]])
})

/**
 * Creates a function that lists a target's conflict keys for one query. Folders that are applied together often contain
 * duplicates, so plain files only conflict on objects that the query reads. Built targets conflict on all their keys.
 */
export const createDefinitionLister = (isRead: ReadTest): ListDefinitions =>
  memoize((target: Target) =>
    target.source === 'files' ? listDefinitions(target, object => isRead(object, target)) : listAllDefinitions(target),
  )

/**
 * Collects the conflict keys of a chart, overlay or folder. Two targets cannot share a cluster if they have different
 * values for the same key, as when both define the Role shop/reader.
 */
function listDefinitions({ path, resources }: Definer, isRelevant: (object: KubernetesObject) => boolean): Definitions {
  const enabledResources = resources.filter(({ optional }) => optional === undefined)
  const boundAccounts = new Set(enabledResources.flatMap(({ object }) => object.memo(listBoundAccounts)))
  // A ServiceAccount only conflicts if both targets also bind it. That indicates two installations, even if the
  // bindings have different names.
  const isUnboundAccount = (object: KubernetesObject) =>
    object.kind === 'ServiceAccount' && !boundAccounts.has(readObjectName(object).name)
  return new Map(
    enabledResources
      .filter(({ object }) => !isUnboundAccount(object) && isRelevant(object))
      .flatMap(resource => defineResource(resource, path)),
  )
}

function listBoundAccounts({ kind, root }: KubernetesObject): string[] {
  if (kind !== 'RoleBinding' && kind !== 'ClusterRoleBinding') return []
  const subjects = createReader(root, []).structs('subjects')
  return subjects.filter(subject => subject.text('kind') === 'ServiceAccount').map(subject => subject.text('name'))
}

/**
 * Returns the conflict keys of one resource. Two targets conflict if they have different values for a key. The value is
 * usually the target's `path`, so even identical copies of an object conflict.
 */
function defineResource({ object, names }: Resource, path: string): [key: string, value: string][] {
  const identity = object.memo(identifyInCluster)
  if (identity === undefined) return accountsOfOperator(object).map(account => [`ServiceAccount ${account}`, path])
  const { namespace, name } = readObjectName(object)
  if (object.kind === 'Namespace') {
    return readLabels(object).map(([key, value]) => [`${NAMESPACE_LABEL} ${name} ${key}`, value])
  }
  if (!isNamespaced(object)) return [[identity, path]]
  return [
    [identity, path],
    // An object without a namespace conflicts with an object of the same kind and name in any namespace.
    [`${object.kind} ${name}`, namespace === '' ? path : IN_A_NAMESPACE],
    // Overlays that only rename the same source object also conflict, because they would select each other's pods.
    [`${object.uri} ${namespace}/${names[0]?.name}`, path],
  ]
}

const readLabels = ({ root }: KubernetesObject) => [
  ...(createReader(root, []).struct('metadata')?.textMap('labels') ?? []),
]

/**
 * Serializes the fields other than the name that affect an object's conflicts. If an edit changes the result, the
 * groups must be recomputed.
 */
export function serializeDefinitions(object: KubernetesObject): string {
  return (object.kind === 'Namespace' ? readLabels(object).sort() : object.memo(listBoundAccounts)).join()
}

const NAMESPACE_LABEL = 'label of Namespace'

/** A sentinel that cannot collide with a path. */
const IN_A_NAMESPACE = '\0'

/**
 * Creates a predicate for targets that duplicate an object of `originals`. Conflicting Namespace labels do not count as
 * duplication.
 */
export function createRepetitionTest(
  originals: readonly Target[],
  definitionsOf: ListDefinitions = listAllDefinitions,
): (target: Target) => boolean {
  const definitionsByKey = groupBy(
    originals.flatMap(original => [...definitionsOf(original)]),
    ([key]) => key,
  )
  return target =>
    [...definitionsOf(target)].some(
      ([key, value]) =>
        !key.startsWith(NAMESPACE_LABEL) && definitionsByKey.get(key)?.some(([, otherValue]) => otherValue !== value),
    )
}

/** Targets that can share a cluster. */
export type TargetGroup = readonly Target[]

/**
 * Runs step 4 without a query, for `check` and `diff`. Every object counts for conflicts, and each target is in at
 * least one group.
 */
export function* groupAllTargets(targets: readonly Target[]): Task<TargetGroup[]> {
  const rest = targets.filter(target => !isEntryPoint(target))
  const sets = rest.length === 0 ? [] : (yield* findCompatibleSets(rest)).sets
  return [...targets.filter(isEntryPoint).map(entryPoint => [entryPoint]), ...sets]
}

export interface CompatibleSets<T> {
  /** Each set is maximal, and keeps its targets in input order. */
  sets: T[][]
  /** False if a limit has stopped the search. */
  isComplete: boolean
}

interface Search<T> {
  /**
   * Selects the targets for which all combinations are enumerated. Every other target only has to appear in one set.
   */
  isRelevant?(target: T): boolean
  /** Default: every object counts. */
  definitionsOf?: ListDefinitions<T>
  /** Default: as many as fit into memory. */
  maxSets?: number
}

/**
 * Finds maximal sets of targets without conflicts. Each set is seeded with a combination of relevant targets, or with
 * targets that are in no set yet, and is then filled greedily in input order.
 */
export function* findCompatibleSets<T extends Definer>(
  targets: readonly T[],
  search: Search<T> = {},
): Task<CompatibleSets<T>> {
  if (targets.length < 2) return { sets: [[...targets]], isComplete: true }
  const { isRelevant = () => false, definitionsOf = listAllDefinitions, maxSets = mostSetsFor(targets) } = search
  const definitions = withParallelFolders(
    new Map(yield* flatMapTask(targets, target => [[target, definitionsOf(target)] as const])),
  )
  const maxCombinations = Math.min(maxSets, INPUT_LIMITS.clusters)
  const combinations = yield* findAllSets(targets.filter(isRelevant), definitions, maxCombinations)
  const unassignedTargets = new Set(targets)
  const sets: T[][] = []
  const addSet = (seedTargets: Iterable<T>) => {
    const set = takeCompatible([...seedTargets, ...targets], definitions)
    for (const target of set) unassignedTargets.delete(target)
    sets.push(targets.filter(target => set.has(target)))
  }
  for (const combination of combinations.sets.filter(({ length }) => length > 0)) {
    addSet(combination)
    yield
  }
  while (unassignedTargets.size > 0 && sets.length < maxSets) {
    addSet(unassignedTargets)
    yield
  }
  return { sets, isComplete: combinations.isComplete && unassignedTargets.size === 0 }
}

const mostSetsFor = (targets: readonly Definer[]): number =>
  Math.max(2, INPUT_LIMITS.builtObjects / targets.reduce((sum, { resources }) => sum + resources.length, 1))

/** Greedily picks each target that does not conflict with a target picked earlier. */
function takeCompatible<T>(targets: readonly T[], definitions: ReadonlyMap<T, Definitions>): Set<T> {
  const valuesByKey = new Map<string, string>()
  const pickedTargets = new Set<T>()
  for (const target of new Set(targets)) {
    const pairs = [...(definitions.get(target) ?? [])]
    if (pairs.some(([key, value]) => (valuesByKey.get(key) ?? value) !== value)) continue
    for (const [key, value] of pairs) valuesByKey.set(key, value)
    pickedTargets.add(target)
  }
  return pickedTargets
}

/** Enumerates the maximal independent sets of the conflict graph, using the Bron-Kerbosch algorithm with pivoting. */
function* findAllSets<T>(
  targets: readonly T[],
  definitions: ReadonlyMap<T, Definitions>,
  maxSets: number,
): Task<CompatibleSets<T>> {
  const conflicts = findConflicts(targets, definitions)
  const haveConflict = (a: T, b: T) => conflicts.get(a)?.has(b) === true
  const sets: T[][] = []
  // Also limit the steps, because dead ends take time without producing a set.
  let remainingSteps = maxSets * maxSets

  // Returns false if a limit stopped the search.
  function* extend(currentSet: readonly T[], candidates: readonly T[], excludedTargets: readonly T[]): Task<boolean> {
    const [pivot] = [...excludedTargets, ...candidates]
    if (pivot === undefined) return sets.push([...currentSet]) <= maxSets
    if (--remainingSteps < 0) return false
    yield
    const visitedTargets: T[] = []
    for (const target of candidates.filter(candidate => candidate === pivot || haveConflict(candidate, pivot))) {
      const fits = (candidate: T) => candidate !== target && !haveConflict(candidate, target)
      const nextCandidates = candidates.filter(candidate => fits(candidate) && !visitedTargets.includes(candidate))
      if (
        !(yield* extend([...currentSet, target], nextCandidates, [...excludedTargets, ...visitedTargets].filter(fits)))
      )
        return false
      visitedTargets.push(target)
    }
    return true
  }

  const isComplete = yield* extend(
    targets.filter(target => !conflicts.has(target)),
    targets.filter(target => conflicts.has(target)),
    [],
  )
  return { sets: sets.slice(0, maxSets), isComplete }
}

/** Builds the conflict graph as an adjacency map. Targets without conflicts are omitted. */
function findConflicts<T>(targets: readonly T[], definitions: ReadonlyMap<T, Definitions>): Map<T, Set<T>> {
  const allDefinitions = targets.flatMap(target =>
    Array.from(definitions.get(target) ?? [], ([key, value]) => ({ target, key, value })),
  )
  const conflicts = new Map<T, Set<T>>()
  for (const sameKey of groupBy(allDefinitions, ({ key }) => key).values()) {
    if (sameKey.every(({ value }) => value === sameKey[0]?.value)) continue
    for (const { target, value } of sameKey) {
      const conflictingTargets = conflicts.get(target) ?? new Set()
      for (const definition of sameKey) if (definition.value !== value) conflictingTargets.add(definition.target)
      conflicts.set(target, conflictingTargets)
    }
  }
  return conflicts
}

/**
 * Extends conflicts to parallel folders: if clusters/dev/apps and clusters/prod/apps conflict, everything in
 * clusters/dev conflicts with everything in clusters/prod. This heuristic requires the same layout on both sides,
 * because apps/shop and platform/roles can share an object by accident.
 */
function withParallelFolders<T extends Definer>(definitions: ReadonlyMap<T, Definitions>): ReadonlyMap<T, Definitions> {
  const firstDefinitions = new Map<string, { target: T; value: string }>()
  // Maps each folder to the first folder of its mutually exclusive set.
  const representatives = new Map<string, string>()
  for (const [target, pairs] of definitions) {
    for (const [key, value] of pairs) {
      const firstDefinition = firstDefinitions.get(key) ?? { target, value }
      firstDefinitions.set(key, firstDefinition)
      const [earlierFolder, laterFolder] =
        firstDefinition.value === value ? [] : findDivergingFolders(firstDefinition.target.path, target.path)
      if (earlierFolder === undefined || laterFolder === undefined) continue
      const representative = representatives.get(earlierFolder) ?? representatives.get(laterFolder) ?? earlierFolder
      for (const folder of [earlierFolder, laterFolder])
        if (!representatives.has(folder)) representatives.set(folder, representative)
    }
  }
  if (representatives.size === 0) return definitions
  const defineFolders = ({ path }: T) =>
    listPathPrefixes(path).flatMap(folder =>
      representatives.has(folder) ? [[`folder ${representatives.get(folder)}`, folder] as const] : [],
    )
  return new Map(Array.from(definitions, ([target, pairs]) => [target, new Map([...pairs, ...defineFolders(target)])]))
}

/**
 * Returns the folders at which two paths diverge: "a/dev" and "a/prod" for "a/dev/x" and "a/prod/x". Returns an empty
 * list unless exactly one segment differs and it is not the last.
 */
function findDivergingFolders(first: string, second: string): string[] {
  const [a, b] = [first.split('/'), second.split('/')]
  const end = a.findIndex((step, i) => step !== b[i]) + 1
  const hasSameLayout = end < a.length && a.slice(end).join() === b.slice(end).join()
  return hasSameLayout ? [a.slice(0, end).join('/'), b.slice(0, end).join('/')] : []
}
