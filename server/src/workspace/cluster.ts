import type { Analyzer } from '../analyzers/analyzer.ts'
import { createDeployedObjects, type DeployedObjects } from '../analyzers/deployed-objects.ts'
import { type DetectionSettings, findAnalyzer } from '../analyzers/find-analyzer.ts'
import { analyzers } from '../analyzers/index.ts'
import { groupBy } from '../base/group-by.ts'
import { INPUT_LIMITS } from '../base/limits.ts'
import { createMemo, memoize, memoizeByObject, memoizeLast, once } from '../base/memoize.ts'
import type { Reuse } from '../base/reuse.ts'
import {
  buildManifestCluster,
  type ClusterPart,
  clusterPartOfObjects,
  EMPTY_PART,
  type ManifestCluster,
} from '../cluster/cluster.ts'
import type { Gap } from '../cluster/gap.ts'
import { applyToNamespace, dependsOnTargetNamespace } from '../objects/applied-to.ts'
import type { KubernetesObject } from '../objects/object.ts'
import type { SupportedObject } from './supported-objects.ts'

/** Objects that are in one cluster. Rules and evaluators get nothing else. */
export interface Cluster {
  /** The objects that an analyzer supports. */
  policies: readonly SupportedObject[]
  /** What policies are about: workloads, Namespaces, Services and others. */
  manifests: ManifestCluster
  /** An answer needs an object to point to, also in a cluster that has no policy of the kind that is asked. */
  anyPolicy: KubernetesObject | undefined
  /** The policies of one analyzer, with the manifests. */
  deployed(analyzer: Analyzer): DeployedObjects
  /** The cluster after its files are applied to a namespace. */
  appliedTo(namespace: string): Cluster
  /** Computes a value once for this cluster. */
  memo<T>(work: (cluster: Cluster) => T): T
}

/** Everything that is derived from the objects is computed on first use, and kept as long as the cluster. */
export function createCluster(
  policies: readonly SupportedObject[],
  manifests: ManifestCluster,
  anyPolicy = policies.find(({ analyzer }) => analyzer.storage)?.object,
): Cluster {
  const size = policies.length + manifests.workloads.length + manifests.services.length + 1
  const cluster: Cluster = {
    policies,
    manifests,
    anyPolicy,
    deployed: memoize(analyzer => createAnalyzerView(cluster, analyzer)),
    // A file of requests can name any number of namespaces, and each needs a copy of the cluster. So only as many copies
    // are kept as have `builtObjects` objects together.
    appliedTo: memoizeLast(
      namespace =>
        createCluster(
          policies.map(({ object, analyzer }) => ({ object: object.memo(createObjectPlacer)(namespace), analyzer })),
          manifests.memo(createManifestPlacer)(namespace),
          anyPolicy,
        ),
      Math.max(2, INPUT_LIMITS.builtObjects / size),
    ),
    memo: work => memo(work),
  }
  const memo = createMemo(cluster)
  return cluster
}

/** Puts an object into a namespace. The copy is kept, because the clusters of a repository have most objects in common. */
const createObjectPlacer = (object: KubernetesObject): ((namespace: string) => KubernetesObject) =>
  dependsOnTargetNamespace(object) ? memoizeLast(name => applyToNamespace(object, name)) : () => object

const createManifestPlacer = (manifests: ManifestCluster) => memoizeLast(manifests.appliedTo)

/** The object as it is in `Cluster.appliedTo`. */
export const placeInNamespace = (object: KubernetesObject, namespace: string | undefined): KubernetesObject =>
  namespace === undefined ? object : object.memo(createObjectPlacer)(namespace)

function createAnalyzerView({ policies, manifests }: Cluster, analyzer: Analyzer): DeployedObjects {
  const objects = policies.filter(policy => policy.analyzer === analyzer).map(({ object }) => object)
  const partitions = once(() => groupBy(objects, object => findPartitionName({ object, analyzer })))
  return createDeployedObjects({
    cluster: manifests,
    objects,
    partition: key => partitions().get(key) ?? [],
    keys: () => [...partitions().keys()],
  })
}

const findPartitionName = ({ object, analyzer: { relations } }: SupportedObject): string =>
  relations ? object.memo(relations.partitionKey) : ''

/** What an object contributes to the manifests of a cluster. */
export const getClusterPart = (object: KubernetesObject): ClusterPart => object.memo(readPart)

const readPart = (object: KubernetesObject): ClusterPart => clusterPartOfObjects([object])

/** Reads objects into clusters. What is read from an object is kept with it. */
export interface ClusterReader {
  policyOf(object: KubernetesObject): SupportedObject | undefined
  /** The last cluster with this key is kept if its objects are the same, and its manifests if only policies differ. */
  read(objects: readonly KubernetesObject[], key: string, reuse: Reuse, gaps?: readonly Gap[]): Cluster
}

/**
 * Splits objects into policies and the manifests that they are about. If neither changed in an edit, the previous
 * cluster is returned, with everything that was computed for it.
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
        buildManifestCluster(gaps.length > 0 ? [...parts, { ...EMPTY_PART, gaps }] : parts),
      )
      return reuse(`cluster ${key}`, [manifests, ...policies], () => createCluster(policies, manifests))
    },
  }
}

export const policyObjects = ({ policies }: Cluster): KubernetesObject[] => policies.map(({ object }) => object)
