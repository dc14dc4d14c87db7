/** What a deployment contains, as far as the choice of deployments needs it. */

import type { AnalyzerId } from '../../analyzers/explanation.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { NETWORK_POLICY_KINDS } from '../../cluster/network-policy-kinds.ts'
import { isWorkload } from '../../cluster/pod-places.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { isChart } from '../charts/chart-deployment.ts'
import { getClusterPart } from '../cluster.ts'
import type { Deployment } from '../deployment.ts'
import { isApplied } from '../deployment.ts'
import { readObjectName } from '../kustomize/resource.ts'
import { RBAC_KINDS } from './conflicts.ts'

/** The namespace of an object that can be applied to any. */
export const ANYWHERE = ''

export const canBeSameNamespace = (a: string, b: string): boolean =>
  a === b || [a, b].some(namespace => namespace === ANYWHERE || hasPlaceholder(namespace))

/** Without what is switched off, and with the objects in the strings of others. */
export const appliedObjects = memoizeByObject((deployment: Deployment): KubernetesObject[] => [
  ...deployment.resources.flatMap(resource => (isApplied(resource, deployment) ? resource.object : [])),
  ...(deployment.embedded ?? []),
])

/** The namespace of a release is only assumed, unless the user has set it. */
export function findDeployedNamespace(object: KubernetesObject, deployment: Deployment): string {
  const { namespace } = readObjectName(object)
  return isAssumedNamespace(namespace, deployment) || hasPlaceholder(namespace) ? ANYWHERE : namespace
}

export const isAssumedNamespace = (namespace: string, deployment: Deployment): boolean =>
  isChart(deployment) && !deployment.hasOwnNamespace && namespace === deployment.namespace

/** The kinds whose objects can matter to each answer of an analyzer, and those that only do if the question names them. */
export const KINDS_READ: Partial<
  Record<AnalyzerId, { always: readonly string[]; named(object: KubernetesObject): boolean }>
> = {
  rbac: { always: RBAC_KINDS, named: ({ kind }) => kind === 'ServiceAccount' },
  'network-policy': {
    always: [...NETWORK_POLICY_KINDS, 'Namespace'],
    named: object => object.kind === 'Service' || isWorkload(object),
  },
  'csi-driver': {
    always: ['CSIDriver', 'ServiceAccount', 'StorageClass', 'PersistentVolume', 'PersistentVolumeClaim'],
    named: isWorkload,
  },
}

export const listPolicyKinds = (analyzer: AnalyzerId | undefined): readonly string[] =>
  (analyzer && KINDS_READ[analyzer]?.always) ?? []

/** Whether answers of an analyzer read objects of this kind. Without an analyzer, every kind is of interest. */
export function isKindRead(analyzer: AnalyzerId | undefined, object: KubernetesObject): boolean {
  if (analyzer === undefined) return true
  const { always = [], named } = KINDS_READ[analyzer] ?? {}
  if (always.includes(object.kind ?? '') || named?.(object)) return true
  return analyzer === 'network-policy' && getClusterPart(object).otherPolicies.length > 0
}
