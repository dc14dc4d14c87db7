/** A ClusterServiceVersion of OLM is not evaluated, but the cluster makes roles and bindings from it. */

import type { KubernetesObject } from '../objects/object.ts'
import { readSpec, structAt } from './gitops/kinds.ts'

export const isClusterServiceVersion = ({ kind, apiVersion }: KubernetesObject): boolean =>
  kind === 'ClusterServiceVersion' && apiVersion?.startsWith('operators.coreos.com/') === true

/** The accounts to which it grants permissions; none for other objects. */
export function accountsOfOperator(object: KubernetesObject): string[] {
  if (!isClusterServiceVersion(object)) return []
  const install = structAt(readSpec(object), 'install', 'spec')
  const grants = [...install.structs('permissions'), ...install.structs('clusterPermissions')]
  return [...new Set(grants.map(grant => grant.text('serviceAccountName')))]
}
