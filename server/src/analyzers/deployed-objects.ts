import { createMemo } from '../base/memoize.ts'
import type { ManifestCluster } from '../cluster/cluster.ts'
import type { KubernetesObject } from '../objects/object.ts'
import type { StreamDocument } from '../yaml/document.ts'

/** What else is in the files that are checked together with an object. */
export interface DeployedObjects {
  /** The workloads, Namespaces and Services in the files. */
  cluster: ManifestCluster
  /** All objects of the same kind, including this one. */
  readonly objects: readonly KubernetesObject[]
  /** The objects for which Analyzer.partitionKey returns this key. */
  partition(key: string): readonly KubernetesObject[]
  /** The keys that have objects. */
  keys(): readonly string[]
  /** The documents of all files. */
  documents(): readonly { uri: string; document: StreamDocument }[]
  /** Computes a value once for all objects. */
  memo<T>(work: (deployed: DeployedObjects) => T): T
}

export function createDeployedObjects(given: Omit<DeployedObjects, 'memo'>): DeployedObjects {
  const deployed: DeployedObjects = {
    cluster: given.cluster,
    get objects() {
      return given.objects
    },
    documents: given.documents,
    partition: given.partition,
    keys: given.keys,
    memo: work => memo(work),
  }
  const memo = createMemo(deployed)
  return deployed
}
