/** Recognizes OLM ClusterServiceVersions. They are not evaluated, but OLM creates roles and bindings from them. */

import type { KubernetesObject } from '../../objects/object.ts'
import { readSpec, structAt } from '../../objects/struct-reader.ts'

export const isClusterServiceVersion = ({ kind, apiVersion }: KubernetesObject): boolean =>
  kind === 'ClusterServiceVersion' && apiVersion?.startsWith('operators.coreos.com/') === true

/**
 * Lists the service accounts that a ClusterServiceVersion grants permissions to. Returns an empty list for other
 * objects.
 */
export function accountsOfOperator(object: KubernetesObject): string[] {
  if (!isClusterServiceVersion(object)) return []
  const install = structAt(readSpec(object), 'install', 'spec')
  const grants = [...install.structs('permissions'), ...install.structs('clusterPermissions')]
  return [...new Set(grants.map(grant => grant.text('serviceAccountName')))]
}
