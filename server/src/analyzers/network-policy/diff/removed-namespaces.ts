/**
 * Finds the namespaces that a change removes or empties. The diff assumes that all pods in these namespaces are
 * removed, including pods that no file defines.
 */
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { destinationOf } from '../../../cluster/gap.ts'
import { mapVersions, type Versions } from '../../../objects/changes.ts'
import type { EndClass, NetworkVersion } from './ends.ts'

/** Finds the namespaces without workloads and remote sources that had some before, or whose Namespace is deleted. */
export function findRemovedNamespaces(versions: Versions<NetworkVersion>): Set<string> {
  const occupied = mapVersions(version => listOccupiedNamespaces(versions[version].cluster))
  const deleted = [...versions.before.cluster.namespaces.keys()].filter(
    name => !versions.after.cluster.namespaces.has(name),
  )
  return new Set([...occupied.before, ...deleted].filter(name => !occupied.after.has(name)))
}

const listOccupiedNamespaces = ({ workloads, gaps }: ManifestIndex): Set<string> =>
  new Set([...workloads.map(({ namespace }) => namespace), ...gaps.flatMap(gap => destinationOf(gap) ?? [])])

/**
 * Lists the groups of pods that exist in both versions. Placeholder pods of a removed namespace are only left out if it
 * has no policies left and had workloads, whose removal the diff reports. Otherwise a change of its policies would give
 * "No change".
 */
export function listKeptEnds(
  podClasses: readonly EndClass[],
  removedNamespaces: ReadonlySet<string>,
  { before, after }: Versions<NetworkVersion>,
): EndClass[] {
  const omittedNamespaces = new Set(
    before.cluster.workloads
      .map(({ namespace }) => namespace)
      .filter(name => removedNamespaces.has(name) && !after.namespaces.includes(name)),
  )
  return podClasses.filter(
    ({ onlyIn, members }) => !onlyIn && !members.every(({ pod }) => omittedNamespaces.has(pod.namespace)),
  )
}
