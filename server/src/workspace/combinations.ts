/** Finds the sets of deployments that can share a cluster. Deployments that define the same object are alternatives. */

import { INPUT_LIMITS } from '../base/limits.ts'
import { flatMapTask, type Task } from '../base/task.ts'
import { NETWORK_POLICY_KINDS } from '../cluster/network-policy-kinds.ts'
import { isWorkload } from '../cluster/pod-places.ts'
import { isNamespaced } from '../objects/applied-to.ts'
import { canDiffer, type KubernetesObject } from '../objects/object.ts'
import { readerOf } from '../objects/struct-reader.ts'
import { deployerKindOf } from './gitops/kinds.ts'
import { pathOf, withFolders } from './kustomize/kustomization.ts'
import { nameOf, type Resource } from './kustomize/resource.ts'

/** A deployment, or a file that may be a part of one. */
interface Unit {
  path: string
  resources: readonly Resource[]
}

/** The kinds that answers about requests depend on. */
export const RBAC_KINDS = ['Role', 'ClusterRole', 'RoleBinding', 'ClusterRoleBinding']
const KINDS = new Set([...NETWORK_POLICY_KINDS, 'Namespace', 'Service', ...RBAC_KINDS, 'ServiceAccount'])

/** The same for objects that a cluster cannot have at once. A template can choose between objects with the same name. */
export function identityOf(object: KubernetesObject): string | undefined {
  const { kind = '', apiVersion } = object
  if (!(KINDS.has(kind) || isWorkload(object) || deployerKindOf(object)) || canDiffer(object)) return undefined
  const { namespace, name } = nameOf(object)
  return name === '' ? undefined : `${apiVersion} ${kind} ${isNamespaced(object) ? namespace : ''}/${name}`
}

/** Units that claim a key with different values are alternatives. Many units can declare a Namespace in the same way. */
function claimsOf({ path, resources }: Unit): Map<string, string> {
  const claims = new Map<string, string>()
  for (const { object, optional, names } of resources) {
    const identity = optional === undefined ? object.memo(identityOf) : undefined
    if (identity === undefined) continue
    claims.set(identity, object.kind === 'Namespace' ? labelsOf(object) : path)
    if (!isNamespaced(object)) continue
    const { namespace, name } = nameOf(object)
    // An object without a namespace can be applied to that of any other.
    claims.set(`${object.kind} ${name}`, namespace === '' ? path : ANY)
    // Overlays that only rename the objects of a file select each other's pods.
    claims.set(`${object.uri} ${namespace}/${names[0]?.name}`, path)
  }
  return claims
}

/** No path has this character. */
const ANY = '\0'

export const labelsOf = ({ root }: KubernetesObject): string =>
  [...(readerOf(root, []).struct('metadata')?.textMap('labels') ?? [])].sort().join()

export interface Combinations {
  /** The indexes of the units in each set. */
  sets: number[][]
  /** Whether each unit is in a set. */
  isComplete: boolean
}

/** Sets of units that can be in one cluster, so that each unit is in at least one. Each is as large as possible. */
export function* combine(units: readonly Unit[], most = mostSetsFor(units)): Task<Combinations> {
  if (units.length < 2) return { sets: [units.map(() => 0)], isComplete: true }
  const all = withFolderClaims(
    yield* flatMapTask(units.entries(), ([index, unit]) => [{ index, unit, claims: claimsOf(unit) }]),
  )
  const left = new Set(all)
  const sets: (typeof all)[] = []
  const startingWith = (first: Iterable<(typeof all)[number]>) => {
    const claimed = new Map<string, string>()
    return [...new Set([...first, ...all])].filter(({ claims }) => {
      for (const [key, value] of claims) if ((claimed.get(key) ?? value) !== value) return false
      for (const [key, value] of claims) claimed.set(key, value)
      return true
    })
  }
  while (left.size > 0 && sets.length < most) {
    const set = startingWith(left)
    for (const one of set) left.delete(one)
    sets.push(set)
    yield
  }
  // Independent choices, such as between two policies and between two workloads, can be made in any way.
  for (const set of all.filter(({ claims }) => claims.size > 0).length <= MIXED.units ? sets : []) {
    for (const one of all) {
      if (set.includes(one) || sets.length >= Math.min(most, MIXED.sets)) continue
      const mixed = startingWith([one, ...set])
      if (!sets.some(known => mixed.every(part => known.includes(part)))) sets.push(mixed)
    }
  }
  return { sets: sets.map(set => set.map(({ index }) => index)), isComplete: left.size === 0 }
}

/** The combinations of independent choices grow exponentially, so only the first few of a small project are added. */
const MIXED = { units: 50, sets: 16 }

const mostSetsFor = (units: readonly Unit[]): number =>
  Math.max(2, INPUT_LIMITS.builtObjects / units.reduce((sum, { resources }) => sum + resources.length, 1))

/** If clusters/dev/apps and clusters/prod/apps are alternatives, so is everything in clusters/dev and clusters/prod. */
function withFolderClaims<T extends { unit: Unit; claims: Map<string, string> }>(all: readonly T[]): readonly T[] {
  const first = new Map<string, T>()
  const alternatives = new Set<string>()
  for (const one of all) {
    for (const [key, value] of one.claims) {
      const other = first.get(key) ?? one
      first.set(key, other)
      if (other.claims.get(key) === value) continue
      const [a, b] = [one.unit.path.split('/'), other.unit.path.split('/')]
      const end = a.findIndex((step, i) => step !== b[i]) + 1
      if (end === a.length || a.slice(end).join() !== b.slice(end).join()) continue
      alternatives.add(a.slice(0, end).join('/')).add(b.slice(0, end).join('/'))
    }
  }
  for (const { unit, claims } of all)
    for (const folder of withFolders(unit.path)) if (alternatives.has(folder)) claims.set(pathOf(folder, '..'), folder)
  return all
}
