/** Reads the objects and namespaces of a target for target selection. */

import type { AnalyzerId } from '../../analyzers/contract/explanation.ts'
import type { Reads } from '../../analyzers/contract/reads.ts'
import { csiDriverReads } from '../../analyzers/csi-driver/reads.ts'
import { networkPolicyReads } from '../../analyzers/network-policy/reads.ts'
import { rbacReads } from '../../analyzers/rbac/reads.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { isChart } from '../charts/chart-target.ts'
import { isClusterServiceVersion } from '../files/operator-bundles.ts'
import { getClusterPart, hasCloudAccess } from '../snapshot/cluster.ts'
import { readObjectName } from '../targets/resource.ts'
import { appliedObjects, isEntryPoint, type Target } from '../targets/target.ts'

/** Stands for the namespace of an object that can be applied to any namespace. */
export const ANYWHERE = ''

export const canBeSameNamespace = (a: string, b: string): boolean =>
  a === b || [a, b].some(namespace => namespace === ANYWHERE || hasPlaceholder(namespace))

/**
 * Returns an object's namespace, or `ANYWHERE` if it is missing, has a placeholder, or is a release namespace that the
 * user did not set.
 */
export function findDeployedNamespace(object: KubernetesObject, target: Target): string {
  const { namespace } = readObjectName(object)
  return isAssumedNamespace(namespace, target) || hasPlaceholder(namespace) ? ANYWHERE : namespace
}

export const isAssumedNamespace = (namespace: string, target: Target): boolean =>
  isChart(target) && !target.hasOwnNamespace && namespace === target.namespace

/** Whether a target has a ClusterServiceVersion, as an OLM bundle and its input do. An entry point is more than a bundle. */
export const isOperatorBundle = memoizeByObject(
  (target: Target): boolean => !isEntryPoint(target) && appliedObjects(target).some(isClusterServiceVersion),
)

export const READS: Partial<Record<AnalyzerId, Reads>> = {
  rbac: rbacReads,
  'network-policy': networkPolicyReads,
  'csi-driver': csiDriverReads,
}

export const listPolicyKinds = (analyzer: AnalyzerId | undefined): readonly string[] =>
  (analyzer && READS[analyzer]?.kinds) ?? []

/** Checks whether an analyzer reads objects of this kind. Without an analyzer, every kind counts. */
export function isKindRead(analyzer: AnalyzerId | undefined, object: KubernetesObject): boolean {
  if (analyzer === undefined) return true
  if (listPolicyKinds(analyzer).includes(object.kind ?? '') || READS[analyzer]?.isReadIfNamed(object)) return true
  if (analyzer === 'rbac') return hasCloudAccess(object)
  return analyzer === 'network-policy' && getClusterPart(object).otherPolicies.length > 0
}
