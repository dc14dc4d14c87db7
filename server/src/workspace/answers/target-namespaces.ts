/** Infers from a query which namespace the files are applied to. Objects without a namespace end up there. */

import type { Participant } from '../../analyzers/reads.ts'
import type { Request } from '../../api/request.ts'
import { dependsOnTargetNamespace, FILES_NAMESPACE } from '../../objects/applied-to.ts'
import { isChart } from '../charts/chart-target.ts'
import type { Cluster } from '../cluster.ts'
import { readObjectName } from '../kustomize/resource.ts'
import type { ChosenCluster } from '../target-selection/chosen-cluster.ts'
import { findMatches, listParticipants } from '../target-selection/participants.ts'

/**
 * Lists the namespaces that the files may be applied to, most likely first. If participants defined in the files imply
 * namespaces, returns only those namespaces. `named` lists all namespaces in the query.
 */
export function findTargetNamespaces(
  chosen: ChosenCluster,
  participants: readonly Participant[],
  named: readonly string[],
): string[] {
  const cluster = chosen.read()
  const chart = chosen.targets.find(isChart)
  if (!hasObjectWithoutNamespace(cluster)) return [chart?.namespace ?? FILES_NAMESPACE]
  const implied = participants.flatMap(participant => {
    const ofMatches = chosen.targets
      .flatMap(target => findMatches(participant, target))
      .map(({ namespace }) => namespace)
    if (participant.namespace) return ofMatches.includes('') ? participant.namespace : []
    return participant.type === 'pods' && new Set(ofMatches).size === 1 && ofMatches[0] !== '' ? ofMatches : []
  })
  if (implied.length > 0) return [...new Set(implied)]
  // A connection end without a namespace can be in any namespace that has a policy.
  const hasEndWithoutNamespace = participants.some(({ type, namespace }) => type === 'pods' && namespace === undefined)
  const ofPolicies = hasEndWithoutNamespace
    ? cluster.policies.map(({ object }) => readObjectName(object).namespace)
    : []
  // Every cluster has kube-system, so a query with only one end there does not imply that these files are applied
  // there.
  const isAboutKubeSystem = !hasEndWithoutNamespace && named.every(name => name === 'kube-system')
  const likely = named.filter(name => name !== 'kube-system' || isAboutKubeSystem)
  const namespaces = [...new Set([...likely, ...ofPolicies])].filter(name => name !== '')
  if (hasEndWithoutNamespace) return namespaces.includes('default') ? namespaces : [...namespaces, FILES_NAMESPACE]
  return namespaces.length > 0 ? namespaces : [FILES_NAMESPACE]
}

export const hasObjectWithoutNamespace = (cluster: Cluster): boolean => cluster.memo(isOpenCluster)

const isOpenCluster = ({ policies, manifests }: Cluster): boolean =>
  manifests.isOpen || policies.some(({ object }) => dependsOnTargetNamespace(object))

/** Lists the namespaces in a request, ordered by how likely the files are applied to them. */
export const listRequestNamespaces = (request: Request): string[] =>
  [
    'verb' in request ? request.namespace : undefined,
    ...listParticipants(request).map(participant => participant.namespace),
  ].flatMap(name => name || [])
