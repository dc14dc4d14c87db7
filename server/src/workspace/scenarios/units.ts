import { groupBy } from '../../base/group-by.ts'
import { flatMapTask, mapTask, runSync, type Task } from '../../base/task.ts'
import { POD_PLACES } from '../../cluster/pod-places.ts'
import { isNamespaced } from '../../objects/applied-to.ts'
import { canDiffer, type KubernetesObject } from '../../objects/object.ts'
import { readerOf } from '../../objects/struct-reader.ts'
import { createBuilder } from '../kustomize/build.ts'
import { withDeployers } from '../kustomize/deployers.ts'
import { pathOf, withFolders } from '../kustomize/kustomization.ts'
import type { Project } from '../kustomize/project.ts'
import { type Build, nameOf } from '../kustomize/resource.ts'

/** What is applied as a whole: an overlay, a folder of plain files, or one of its files if they repeat objects. */
export interface Unit extends Build {
  path: string
}

export function* readUnits(project: Project): Task<Unit[]> {
  const build = createBuilder(project, 'answers')
  const overlays = yield* mapTask(project.overlays, function* (by) {
    const { resources, missing } = yield* build(by)
    const path = by.folder
    return { path, missing, resources: by.isComponent ? resources.map(one => ({ optional: path, ...one })) : resources }
  })
  const byFolder = groupBy(project.plainFiles, path => pathOf(path, '..'))
  const folders = yield* flatMapTask(byFolder, ([path, paths]) => {
    const files = paths.map(path => ({ path, resources: project.resourcesAt(path) }))
    return runSync(combineUnits(files, 1)).isComplete
      ? [{ path, resources: files.flatMap(file => file.resources) }]
      : files
  })
  return withDeployers<Unit>([...overlays, ...folders], project.deployers)
}

/** The kinds that answers about connections and about requests depend on. */
export const NETWORK_KINDS = ['NetworkPolicy', 'Namespace', 'Service', ...Object.keys(POD_PLACES)]
export const RBAC_KINDS = ['Role', 'ClusterRole', 'RoleBinding', 'ClusterRoleBinding']
const KINDS = new Set([...NETWORK_KINDS, ...RBAC_KINDS, 'ServiceAccount'])

/** The same for objects that a cluster cannot have at once. A template can choose between objects with the same name. */
export function identityOf(object: KubernetesObject): string | undefined {
  const { kind = '', apiVersion } = object
  if (!KINDS.has(kind) || canDiffer(object)) return undefined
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

const labelsOf = ({ root }: KubernetesObject): string =>
  [...(readerOf(root, []).struct('metadata')?.textMap('labels') ?? [])].sort().join()

/**
 * Sets of units that can be in one cluster, so that each unit is in at least one. Each is as large as possible. There are
 * at most `most`, and then `isComplete` says whether they are enough.
 */
export function* combineUnits(units: readonly Unit[], most: number): Task<{ sets: Unit[][]; isComplete: boolean }> {
  const all = withFolderClaims(yield* flatMapTask(units, unit => [{ unit, claims: claimsOf(unit) }]))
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
  for (const set of all.filter(({ claims }) => claims.size > 0).length <= MAX_MIXED.units ? sets : []) {
    for (const one of all) {
      if (set.includes(one) || sets.length >= Math.min(most, MAX_MIXED.sets)) continue
      const mixed = startingWith([one, ...set])
      if (!sets.some(known => mixed.every(part => known.includes(part)))) sets.push(mixed)
    }
  }
  return { sets: sets.map(set => set.map(({ unit }) => unit)), isComplete: left.size === 0 }
}

const MAX_MIXED = { units: 50, sets: 16 }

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
