import { sharing } from '../base/memoize.ts'
import type { ManifestCluster } from '../cluster/cluster.ts'
import type { KubernetesObject } from '../objects/object.ts'
import type { StreamDocument } from '../yaml/document.ts'

/** What else is in the files that are checked together with an object. */
export interface RelatedObjects {
  /** The workloads, Namespaces and Services in the files. */
  cluster: ManifestCluster
  /** All objects of the same kind, including this one. */
  readonly objects: readonly KubernetesObject[]
  /** The objects for which Kind.neighbours returns this key. */
  neighbours(key: string): readonly KubernetesObject[]
  /** The keys that have objects. */
  keys(): readonly string[]
  /** The documents of all files. */
  documents(): readonly { uri: string; document: StreamDocument }[]
  /** Computes a value once for all objects. */
  shared<T>(work: (around: RelatedObjects) => T): T
}

export function findRelatedObjects(given: Omit<RelatedObjects, 'shared'>): RelatedObjects {
  const around: RelatedObjects = {
    cluster: given.cluster,
    get objects() {
      return given.objects
    },
    documents: given.documents,
    neighbours: given.neighbours,
    keys: given.keys,
    shared: work => shared(work),
  }
  const shared = sharing(around)
  return around
}
