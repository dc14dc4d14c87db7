import { memoize } from '../../../base/memoize.ts'
import { EMPTY_CLUSTER, type ManifestIndex } from '../../../cluster/cluster.ts'
import { isSameObject, type KubernetesObject } from '../../../objects/object.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../../yaml/placeholder.ts'
import { type AreTogether, areInOneFile, type CheckContext } from '../../contract/context.ts'
import type { DeployedObjects } from '../../contract/deployed-objects.ts'
import { createEvaluator } from '../evaluate/evaluator.ts'
import {
  type IndexedPolicy,
  indexPolicies,
  type PolicyIndex,
  policiesByNamespace,
  readPolicyNamespace,
} from '../evaluate/policies.ts'
import type { NetworkPolicy } from '../model/model.ts'
import { readLatestNetworkPolicy } from '../model/read.ts'
import { type BlockedRoutes, createBlockedRoutes } from './blocked-routes.ts'
import { findLeadingPolicy, findUnprotectedNamespace, type NamespaceWithoutPolicies } from './coverage.ts'
import { createContextOfEvaluator, type EvaluationContext } from './pod-policies.ts'

/** A policy with the context that the lint rules need. */
export interface PolicyContext extends ClusterContext {
  policy: NetworkPolicy
  object: KubernetesObject
  /** Whether other files are known, not only this policy. */
  hasDeployed: boolean
  areTogether: AreTogether
  listTexts: CheckContext['listTexts']
  /** The policy is disabled in its chart, and was only rendered with values that `check` set. */
  isEnabledForCheck: boolean
}

export interface ClusterContext extends EvaluationContext {
  blockedRoutes: BlockedRoutes
  leadingPolicyIn(namespace: string): IndexedPolicy | undefined
  withoutPolicies(namespace: string): NamespaceWithoutPolicies | undefined
}

export function createPolicyContext(
  object: KubernetesObject,
  policy: NetworkPolicy,
  { deployed, listTexts, areTogether = areInOneFile, isEnabledForCheck = false }: CheckContext,
): PolicyContext {
  const index = () => indexPolicies(policiesByNamespace([object]), () => policy)
  const clusterContext = deployed ? deployed().memo(createClusterContext) : clusterContextFrom(EMPTY_CLUSTER, index())
  return {
    policy,
    object,
    hasDeployed: deployed !== undefined,
    areTogether,
    listTexts,
    isEnabledForCheck,
    ...clusterContext,
  }
}

/**
 * Builds the policy index, evaluator and caches that all checks of a cluster share. Policies with a templated namespace
 * are in the partition PLACEHOLDER.
 */
export function createClusterContext(deployed: DeployedObjects): ClusterContext {
  const { partition, cluster } = deployed
  const objectsIn = (name: string) =>
    name !== PLACEHOLDER && hasPlaceholder(name)
      ? partition(PLACEHOLDER).filter(object => readPolicyNamespace(object) === name)
      : partition(name)
  return clusterContextFrom(
    cluster,
    indexPolicies(objectsIn, object => object.memo(readLatestNetworkPolicy), cluster),
    deployed,
  )
}

function clusterContextFrom(cluster: ManifestIndex, index: PolicyIndex, deployed?: DeployedObjects): ClusterContext {
  const known = createContextOfEvaluator(createEvaluator(index), cluster)
  return {
    ...known,
    blockedRoutes: createBlockedRoutes(known),
    leadingPolicyIn: memoize(namespace => findLeadingPolicy(index.inNamespace(namespace))),
    withoutPolicies: memoize(namespace => deployed && findUnprotectedNamespace(namespace, deployed, known)),
  }
}

export const isOtherPolicy = ({ object }: PolicyContext, { object: otherObject }: IndexedPolicy): boolean =>
  !isSameObject(object, otherObject)

/** False for a templated namespace. All such namespaces look alike, although they can differ. */
export const hasKnownNamespace = ({ policy }: PolicyContext): boolean => !hasPlaceholder(policy.metadata.namespace)
