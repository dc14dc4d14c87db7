import { createMemo } from '../../base/memoize.ts'
import type { ManifestIndex } from '../../cluster/cluster.ts'
import type { KubernetesObject } from '../../objects/object.ts'

/** One analyzer's view of the cluster that contains the checked object. */
export interface DeployedObjects {
  /** The workloads, Namespaces and Services in the files. */
  cluster: ManifestIndex
  /** All objects of the same kind, including this one. */
  objects: readonly KubernetesObject[]
  /** The objects for which `Relations.partitionKey` returns this key. */
  partition(key: string): readonly KubernetesObject[]
  /** The keys that have objects. */
  keys(): readonly string[]
  /** Computes a value once for all objects. */
  memo<T>(work: (deployed: DeployedObjects) => T): T
}

export function createDeployedObjects(given: Omit<DeployedObjects, 'memo'>): DeployedObjects {
  const deployed: DeployedObjects = { ...given, memo: work => memo(work) }
  const memo = createMemo(deployed)
  return deployed
}
