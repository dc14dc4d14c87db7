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

/** A target, or a file or application that may be a part of one. */
type Definer = Pick<Target, 'path' | 'resources'> & { release?: string }

/** The kinds that answers about requests depend on. */
const KINDS = new Set([...NETWORK_POLICY_KINDS, 'Namespace', 'Service', ...ROLES_AND_BINDINGS, 'ServiceAccount'])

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

/**
 * What a target defines. Two targets conflict if they have different values for one key. The value for an
 * object is the path of its target, so equal copies conflict too. The value for a label of a Namespace is its own.
 */
type Definitions = ReadonlyMap<string, string>

export type ListDefinitions<T = Target> = (target: T) => Definitions

/** Whether an answer reads an object of a target. */
export type ReadTest = (object: KubernetesObject, target: Target) => boolean

const listAllDefinitions = memoizeByObject((target: Definer): Definitions => {
  const definitions = listDefinitions(target, () => true)
  // Two releases of a chart are only listed as alternatives, even if their objects have different names.
  const { path, release } = target
  return release === undefined ? definitions : new Map([...definitions, [`release of ${path}`, release]])
})

/**
 * The definitions that count for one answer. People repeat objects in folders that they apply together, so plain files
 * only conflict on what the answer reads. Built targets conflict on any object.
 */
export const createDefinitionLister = (isRead: ReadTest): ListDefinitions =>
  memoize((target: Target) =>
    target.source === 'files' ? listDefinitions(target, object => isRead(object, target)) : listAllDefinitions(target),
  )

function listDefinitions({ path, resources }: Definer, counts: (object: KubernetesObject) => boolean): Definitions {
  const applied = resources.filter(({ optional }) => optional === undefined)
  const boundAccounts = new Set(applied.flatMap(({ object }) => object.memo(listBoundAccounts)))
  // Two that define an account and bind it are two installations, also if their bindings have different names.
  const isUnboundAccount = (object: KubernetesObject) =>
    object.kind === 'ServiceAccount' && !boundAccounts.has(readObjectName(object).name)
  return new Map(
    applied
      .filter(({ object }) => !isUnboundAccount(object) && counts(object))
      .flatMap(resource => defineResource(resource, path)),
  )
}

function listBoundAccounts({ kind, root }: KubernetesObject): string[] {
  if (kind !== 'RoleBinding' && kind !== 'ClusterRoleBinding') return []
  const subjects = createReader(root, []).structs('subjects')
  return subjects.filter(subject => subject.text('kind') === 'ServiceAccount').map(subject => subject.text('name'))
}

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
    // An object without a namespace can be applied to that of any other.
    [`${object.kind} ${name}`, namespace === '' ? path : IN_A_NAMESPACE],
    // Overlays that only rename the objects of a file select each other's pods.
    [`${object.uri} ${namespace}/${names[0]?.name}`, path],
  ]
}

const readLabels = ({ root }: KubernetesObject) => [
  ...(createReader(root, []).struct('metadata')?.textMap('labels') ?? []),
]

/** What decides the conflicts of an object apart from its name. If an edit changes it, the groups must be found again. */
export function serializeDefinitions(object: KubernetesObject): string {
  return (object.kind === 'Namespace' ? readLabels(object).sort() : object.memo(listBoundAccounts)).join()
}

const NAMESPACE_LABEL = 'label of Namespace'

/** No path has this character. */
const IN_A_NAMESPACE = '\0'

/** Tests whether a target repeats an object of these ones. Other labels of a Namespace do not make it a copy. */
export function createRepetitionTest(
  originals: readonly Target[],
  definitionsOf: ListDefinitions = listAllDefinitions,
): (target: Target) => boolean {
  const defined = groupBy(
    originals.flatMap(original => [...definitionsOf(original)]),
    ([key]) => key,
  )
  return target =>
    [...definitionsOf(target)].some(
      ([key, value]) =>
        !key.startsWith(NAMESPACE_LABEL) && defined.get(key)?.some(([, otherValue]) => otherValue !== value),
    )
}

/** Targets without a conflict. */
export type TargetGroup = readonly Target[]

/** Step 4 without a question, for `check` and `diff`: every object counts, and each target is in at least one group. */
export function* groupAllTargets(targets: readonly Target[]): Task<TargetGroup[]> {
  const rest = targets.filter(target => !isEntryPoint(target))
  const sets = rest.length === 0 ? [] : (yield* findCompatibleSets(rest)).sets
  return [...targets.filter(isEntryPoint).map(entryPoint => [entryPoint]), ...sets]
}

export interface CompatibleSets<T> {
  /** Each is as large as possible, and has its targets in their given order. */
  sets: T[][]
  /** False if a limit has stopped the search. */
  isComplete: boolean
}

interface Search<T> {
  /** All combinations of these are found. For the others it is enough that each is in one set. */
  isRelevant?(target: T): boolean
  /** Default: every object counts. */
  definitionsOf?: ListDefinitions<T>
  /** Default: as many as fit into memory. */
  mostSets?: number
}

/** The sets of targets without a conflict. Of two that conflict, a set takes the earlier one unless it is made for the other. */
export function* findCompatibleSets<T extends Definer>(
  targets: readonly T[],
  search: Search<T> = {},
): Task<CompatibleSets<T>> {
  if (targets.length < 2) return { sets: [[...targets]], isComplete: true }
  const { isRelevant = () => false, definitionsOf = listAllDefinitions, mostSets = mostSetsFor(targets) } = search
  const definitions = withParallelFolders(
    new Map(yield* flatMapTask(targets, target => [[target, definitionsOf(target)] as const])),
  )
  const mostCombinations = Math.min(mostSets, INPUT_LIMITS.clusters)
  const combinations = yield* findAllSets(targets.filter(isRelevant), definitions, mostCombinations)
  const left = new Set(targets)
  const sets: T[][] = []
  const addSet = (first: Iterable<T>) => {
    const set = takeCompatible([...first, ...targets], definitions)
    for (const target of set) left.delete(target)
    sets.push(targets.filter(target => set.has(target)))
  }
  for (const combination of combinations.sets.filter(({ length }) => length > 0)) {
    addSet(combination)
    yield
  }
  while (left.size > 0 && sets.length < mostSets) {
    addSet(left)
    yield
  }
  return { sets, isComplete: combinations.isComplete && left.size === 0 }
}

const mostSetsFor = (targets: readonly Definer[]): number =>
  Math.max(2, INPUT_LIMITS.builtObjects / targets.reduce((sum, { resources }) => sum + resources.length, 1))

/** Takes each target that has no conflict with an earlier one. */
function takeCompatible<T>(targets: readonly T[], definitions: ReadonlyMap<T, Definitions>): Set<T> {
  const defined = new Map<string, string>()
  const taken = new Set<T>()
  for (const target of new Set(targets)) {
    const pairs = [...(definitions.get(target) ?? [])]
    if (pairs.some(([key, value]) => (defined.get(key) ?? value) !== value)) continue
    for (const [key, value] of pairs) defined.set(key, value)
    taken.add(target)
  }
  return taken
}

/** The maximal independent sets of the graph of conflicts, by the algorithm of Bron and Kerbosch with a pivot. */
function* findAllSets<T>(
  targets: readonly T[],
  definitions: ReadonlyMap<T, Definitions>,
  most: number,
): Task<CompatibleSets<T>> {
  const conflicts = findConflicts(targets, definitions)
  const haveConflict = (a: T, b: T) => conflicts.get(a)?.has(b) === true
  const sets: T[][] = []
  // Dead ends give no set, so they have a limit too.
  let steps = most * most

  function* extend(taken: readonly T[], open: readonly T[], tried: readonly T[]): Task<boolean> {
    const [pivot] = [...tried, ...open]
    if (pivot === undefined) return sets.push([...taken]) <= most
    if (--steps < 0) return false
    yield
    const done: T[] = []
    for (const target of open.filter(candidate => candidate === pivot || haveConflict(candidate, pivot))) {
      const fits = (candidate: T) => candidate !== target && !haveConflict(candidate, target)
      const next = open.filter(candidate => fits(candidate) && !done.includes(candidate))
      if (!(yield* extend([...taken, target], next, [...tried, ...done].filter(fits)))) return false
      done.push(target)
    }
    return true
  }

  const isComplete = yield* extend(
    targets.filter(target => !conflicts.has(target)),
    targets.filter(target => conflicts.has(target)),
    [],
  )
  return { sets: sets.slice(0, most), isComplete }
}

/** Maps each target to those that it conflicts with. One without a conflict is not in the map. */
function findConflicts<T>(targets: readonly T[], definitions: ReadonlyMap<T, Definitions>): Map<T, Set<T>> {
  const allDefinitions = targets.flatMap(target =>
    Array.from(definitions.get(target) ?? [], ([key, value]) => ({ target, key, value })),
  )
  const conflicts = new Map<T, Set<T>>()
  for (const sameKey of groupBy(allDefinitions, ({ key }) => key).values()) {
    if (sameKey.every(({ value }) => value === sameKey[0]?.value)) continue
    for (const { target, value } of sameKey) {
      const known = conflicts.get(target) ?? new Set()
      for (const definition of sameKey) if (definition.value !== value) known.add(definition.target)
      conflicts.set(target, known)
    }
  }
  return conflicts
}

/**
 * If clusters/dev/apps and clusters/prod/apps conflict, so does everything in clusters/dev and clusters/prod. This is a
 * heuristic, so it needs the same layout on both sides: apps/shop and platform/roles can share an object by accident.
 */
function withParallelFolders<T extends Definer>(definitions: ReadonlyMap<T, Definitions>): ReadonlyMap<T, Definitions> {
  const firstDefinitions = new Map<string, { target: T; value: string }>()
  // Maps each of the folders that exclude each other to the first of them.
  const firstParallels = new Map<string, string>()
  for (const [target, pairs] of definitions) {
    for (const [key, value] of pairs) {
      const first = firstDefinitions.get(key) ?? { target, value }
      firstDefinitions.set(key, first)
      const [earlier, later] = first.value === value ? [] : partingFolders(first.target.path, target.path)
      if (earlier === undefined || later === undefined) continue
      const firstParallel = firstParallels.get(earlier) ?? firstParallels.get(later) ?? earlier
      for (const folder of [earlier, later]) if (!firstParallels.has(folder)) firstParallels.set(folder, firstParallel)
    }
  }
  if (firstParallels.size === 0) return definitions
  const defineFolders = ({ path }: T) =>
    listPathPrefixes(path).flatMap(folder =>
      firstParallels.has(folder) ? [[`folder ${firstParallels.get(folder)}`, folder] as const] : [],
    )
  return new Map(Array.from(definitions, ([target, pairs]) => [target, new Map([...pairs, ...defineFolders(target)])]))
}

/** "a/dev/x" and "a/prod/x" to "a/dev" and "a/prod"; none if more than this one step differs. */
function partingFolders(first: string, second: string): string[] {
  const [a, b] = [first.split('/'), second.split('/')]
  const end = a.findIndex((step, i) => step !== b[i]) + 1
  const hasSameLayout = end < a.length && a.slice(end).join() === b.slice(end).join()
  return hasSameLayout ? [a.slice(0, end).join('/'), b.slice(0, end).join('/')] : []
}
