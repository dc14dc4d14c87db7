import type { Analyzer } from '../../analyzers/contract/analyzer.ts'
import { createDeployedObjects, type DeployedObjects } from '../../analyzers/contract/deployed-objects.ts'
import { type DetectionSettings, findAnalyzer } from '../../analyzers/find-analyzer.ts'
import { analyzers } from '../../analyzers/index.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { createMemo, memoize, memoizeByObject, memoizeLast, once } from '../../base/memoize.ts'
import type { Reuse } from '../../base/reuse.ts'
import type { CloudIdentity } from '../../cluster/cloud-identities.ts'
import {
  buildManifestIndex,
  type ClusterPart,
  clusterPartOfObjects,
  EMPTY_PART,
  type ManifestIndex,
} from '../../cluster/cluster.ts'
import type { Gap } from '../../cluster/gap.ts'
import { applyToNamespace, dependsOnTargetNamespace } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { SupportedObject } from './supported-objects.ts'

/** The objects in one cluster. Rules and evaluators see no other objects. */
export interface Cluster {
  /** The objects that an analyzer supports. */
  policies: readonly SupportedObject[]
  /** The objects that policies refer to: workloads, Namespaces, Services and others. */
  manifests: ManifestIndex
  /** A fallback location for an answer, if the cluster has no policy of the queried kind. */
  fallbackPolicy: KubernetesObject | undefined
  /** The policies of one analyzer, with the manifests. */
  deployed(analyzer: Analyzer): DeployedObjects
  /** The cluster after its files are applied to a namespace. */
  appliedTo(namespace: string): Cluster
  /** Computes a value once for this cluster. */
  memo<T>(work: (cluster: Cluster) => T): T
}

/**
 * Creates a cluster. All derived data is computed lazily and cached on the cluster. An answer points to `fallbackPolicy` if
 * there is no policy of the queried kind; the default is the first policy of a kind that kube-apiserver stores.
 */
export function createCluster(
  policies: readonly SupportedObject[],
  manifests: ManifestIndex,
  fallbackPolicy = policies.find(({ analyzer }) => analyzer.storage)?.object,
): Cluster {
  const size = policies.length + manifests.workloads.length + manifests.services.length + 1
  const cluster: Cluster = {
    policies,
    manifests,
    fallbackPolicy,
    deployed: memoize(analyzer => createAnalyzerView(cluster, analyzer)),
    // A request file can name any number of namespaces, and each needs a copy of the cluster. So the cache is limited
    // to `builtObjects` objects in total.
    appliedTo: memoizeLast(
      namespace =>
        createCluster(
          policies.map(({ object, analyzer }) => ({
            object: object.memo(createNamespacedObjectCache)(namespace),
            analyzer,
          })),
          manifests.memo(createNamespacedManifestCache)(namespace),
          fallbackPolicy,
        ),
      Math.max(2, INPUT_LIMITS.builtObjects / size),
    ),
    memo: work => memo(work),
  }
  const memo = createMemo(cluster)
  return cluster
}

/**
 * Creates a function that copies an object into a namespace. Copies are cached, because a repository's clusters share
 * most objects.
 */
const createNamespacedObjectCache = (object: KubernetesObject): ((namespace: string) => KubernetesObject) =>
  dependsOnTargetNamespace(object) ? memoizeLast(name => applyToNamespace(object, name)) : () => object

const createNamespacedManifestCache = (manifests: ManifestIndex) => memoizeLast(manifests.appliedTo)

/** Returns the same copy of an object that `Cluster.appliedTo` uses. */
export const placeInNamespace = (object: KubernetesObject, namespace: string | undefined): KubernetesObject =>
  namespace === undefined ? object : object.memo(createNamespacedObjectCache)(namespace)

function createAnalyzerView({ policies, manifests }: Cluster, analyzer: Analyzer): DeployedObjects {
  const objects = policies.filter(policy => policy.analyzer === analyzer).map(({ object }) => object)
  const partitions = once(() => Map.groupBy(objects, object => findPartitionName({ object, analyzer })))
  return createDeployedObjects({
    cluster: manifests,
    objects,
    partition: key => partitions().get(key) ?? [],
    keys: () => [...partitions().keys()],
  })
}

const findPartitionName = ({ object, analyzer: { relations } }: SupportedObject): string =>
  relations ? object.memo(relations.partitionKey) : ''

/** Returns the workloads, Services and other data that an object contributes to a cluster's manifests. */
export const getClusterPart = (object: KubernetesObject): ClusterPart => object.memo(readPart)

export const hasCloudAccess = (object: KubernetesObject): boolean => getClusterPart(object).cloudAccess.length > 0

export const listCloudIdentities = (object: KubernetesObject): CloudIdentity[] =>
  getClusterPart(object).cloudAccess.flatMap(({ identities }) => identities)

const readPart = (object: KubernetesObject): ClusterPart => clusterPartOfObjects([object])

/** Builds clusters from objects. Data read from an object is cached on that object. */
export interface ClusterReader {
  policyOf(object: KubernetesObject): SupportedObject | undefined
  /**
   * Reuses the last cluster with this key if the objects are unchanged, or just its manifests if only policies changed.
   */
  read(objects: readonly KubernetesObject[], key: string, reuse: Reuse, gaps?: readonly Gap[]): Cluster
}

/**
 * Creates a reader that splits objects into policies and the manifests that they refer to. If an edit changed neither,
 * the reader returns the previous cluster with all its caches.
 */
export function createClusterReader(settings: DetectionSettings): ClusterReader {
  const policyOf = memoizeByObject((object: KubernetesObject) => {
    const analyzer = findAnalyzer(object, analyzers, settings)
    return analyzer && { object, analyzer }
  })
  return {
    policyOf,
    read(objects, key, reuse, gaps = []) {
      const policies = objects.map(policyOf).filter(policy => policy !== undefined)
      const parts = objects.map(getClusterPart).filter(part => part !== EMPTY_PART)
      const manifests = reuse(`manifests ${key}`, [...parts, ...gaps], () =>
        buildManifestIndex(gaps.length > 0 ? [...parts, { ...EMPTY_PART, gaps }] : parts),
      )
      return reuse(`cluster ${key}`, [manifests, ...policies], () => createCluster(policies, manifests))
    },
  }
}

export const policyObjects = ({ policies }: Cluster): KubernetesObject[] => policies.map(({ object }) => object)
