import { memoize } from '../../base/memoize.ts'
import { clusterOf, type ManifestCluster } from '../../cluster/cluster.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { isSameObject } from '../../objects/object.ts'
import { HOLE, hasHole } from '../../yaml/placeholder.ts'
import type { CheckContext } from '../context.ts'
import type { RelatedObjects } from '../deployed-objects.ts'
import { type BlockedRoutes, openBlockedRoutes } from './blocked-routes.ts'
import { leadingPolicy, type NamespaceWithoutPolicies, namespaceWithoutPolicies } from './coverage.ts'
import { type CanReachDns, createDnsChecker } from './dns.ts'
import {
  indexPolicies,
  namespaceIn,
  type PlacedPolicy,
  type PolicyIndex,
  policiesByNamespace,
} from './explain/policies.ts'
import { lookupIn, type PodLookup } from './lookup.ts'
import type { NetworkPolicy } from './model.ts'
import { readWhole } from './read.ts'

/** A policy with everything else that the advice rules need. */
export interface PolicyContext extends ClusterContext {
  policy: NetworkPolicy
  object: KubernetesObject
  /** Whether other files are known, not only this policy. */
  hasAround: boolean
}

export interface ClusterContext {
  cluster: ManifestCluster
  index: PolicyIndex
  /** Its results include the policy itself. */
  lookup: PodLookup
  asksDns: CanReachDns
  blockedRoutes: BlockedRoutes
  leadingPolicyIn(namespace: string): PlacedPolicy | undefined
  withoutPolicies(namespace: string): NamespaceWithoutPolicies | undefined
}

export function policyContextOf(
  object: KubernetesObject,
  policy: NetworkPolicy,
  { around }: CheckContext,
): PolicyContext {
  const index = () => indexPolicies(policiesByNamespace([object]), () => policy)
  const surroundings = around ? around().shared(surroundingsOf) : surroundingsFrom(clusterOf([]), index())
  return { policy, object, hasAround: around !== undefined, ...surroundings }
}

/** All policies whose namespace a template fills in are neighbors, so that HOLE finds them. */
export function surroundingsOf(around: RelatedObjects): ClusterContext {
  const { neighbours, cluster } = around
  const objectsIn = (name: string) =>
    name !== HOLE && hasHole(name) ? neighbours(HOLE).filter(one => namespaceIn(one) === name) : neighbours(name)
  return surroundingsFrom(
    cluster,
    indexPolicies(objectsIn, object => object.shared(readWhole)),
    around,
  )
}

function surroundingsFrom(cluster: ManifestCluster, index: PolicyIndex, around?: RelatedObjects): ClusterContext {
  const lookup = lookupIn(cluster, index)
  return {
    cluster,
    index,
    lookup,
    asksDns: createDnsChecker(cluster, index),
    blockedRoutes: openBlockedRoutes({ cluster, lookup }),
    leadingPolicyIn: memoize(namespace => leadingPolicy(index.inNamespace(namespace))),
    withoutPolicies: memoize(namespace => around && namespaceWithoutPolicies(namespace, around, { cluster, lookup })),
  }
}

export const isOtherPolicy = ({ object }: PolicyContext, { object: other }: PlacedPolicy): boolean =>
  !isSameObject(object, other)
