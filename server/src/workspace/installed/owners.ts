/** Finds the objects that several Flux or Argo CD applications of one cluster apply. */

import { memoizeByObject } from '../../base/memoize.ts'
import { resolvePath } from '../files/paths.ts'
import { identifyInCluster } from '../targets/conflicts.ts'
import type { Resource } from '../targets/resource.ts'
import type { Part } from './follow.ts'

/** Identifies an object by its source document and by its name in the cluster. */
export const identifyWrittenObject = memoizeByObject(
  ({ object }: Resource) => `${resolvePath(object.uri)} ${object.index} ${identifyInCluster(object)}`,
)

/**
 * Counts the objects that several applications apply from the same document. An application is not a further owner if
 * another one applies all of its objects, as flux-system does for a subfolder. Such an overlap is either how the
 * repository works, or the application is really for another branch or cluster.
 */
export function countMultiOwnerObjects(parts: readonly Part[]): number {
  const applications = parts.filter(({ application }) => application).map(collectIdentities)
  const ownersByIdentity = new Map<string, ReadonlySet<string>[]>()
  for (const application of applications.sort((a, b) => b.size - a.size)) {
    const identities = [...application]
    const ownersOf = (identity = '') => ownersByIdentity.get(identity) ?? []
    const isCovered = ownersOf(identities[0]).some(owner => identities.every(identity => owner.has(identity)))
    if (isCovered) continue
    for (const identity of identities) ownersByIdentity.set(identity, [...ownersOf(identity), application])
  }
  return [...ownersByIdentity.values()].filter(owners => owners.length > 1).length
}

function collectIdentities({ applied: { resources } }: Part): ReadonlySet<string> {
  const enabled = resources.filter(({ object, optional }) => optional === undefined && object.memo(identifyInCluster))
  return new Set(enabled.map(identifyWrittenObject))
}
