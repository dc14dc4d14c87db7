/** Objects without a namespace get the one that their files are applied to. A question can tell it. */

import type { Participant } from '../../analyzers/reads.ts'
import type { Request } from '../../api/request.ts'
import { dependsOnTargetNamespace, FILES_NAMESPACE } from '../../objects/applied-to.ts'
import { isChart } from '../charts/chart-target.ts'
import type { Cluster } from '../cluster.ts'
import { readObjectName } from '../kustomize/resource.ts'
import type { ChosenCluster } from '../target-selection/chosen-cluster.ts'
import { findMatches, listParticipants } from '../target-selection/participants.ts'

/**
 * The namespaces that the files can be applied to, the most likely first. If the question tells one, it is the only one.
 * `named`: all that the question has.
 */
export function findTargetNamespaces(
  chosen: ChosenCluster,
  participants: readonly Participant[],
  named: readonly string[],
): string[] {
  const cluster = chosen.read()
  const chart = chosen.targets.find(isChart)
  if (!hasObjectWithoutNamespace(cluster)) return [chart?.namespace ?? FILES_NAMESPACE]
  const told = participants.flatMap(participant => {
    const ofMatches = chosen.targets
      .flatMap(target => findMatches(participant, target))
      .map(({ namespace }) => namespace)
    if (participant.namespace) return ofMatches.includes('') ? participant.namespace : []
    return participant.type === 'pods' && new Set(ofMatches).size === 1 && ofMatches[0] !== '' ? ofMatches : []
  })
  if (told.length > 0) return [...new Set(told)]
  // An end without a namespace can be in any that the policies name.
  const isOpen = participants.some(({ type, namespace }) => type === 'pods' && namespace === undefined)
  const ofPolicies = isOpen ? cluster.policies.map(({ object }) => readObjectName(object).namespace) : []
  // Every cluster has kube-system, so a query says nothing about these files by naming it for only one of its ends.
  const isAboutKubeSystem = !isOpen && named.every(name => name === 'kube-system')
  const likely = named.filter(name => name !== 'kube-system' || isAboutKubeSystem)
  const namespaces = [...new Set([...likely, ...ofPolicies])].filter(name => name !== '')
  if (isOpen) return namespaces.includes('default') ? namespaces : [...namespaces, FILES_NAMESPACE]
  return namespaces.length > 0 ? namespaces : [FILES_NAMESPACE]
}

export const hasObjectWithoutNamespace = (cluster: Cluster): boolean => cluster.memo(isOpenCluster)

const isOpenCluster = ({ policies, manifests }: Cluster): boolean =>
  manifests.isOpen || policies.some(({ object }) => dependsOnTargetNamespace(object))

/** The namespaces that a request names, the most likely one for the files first. */
export const listRequestNamespaces = (request: Request): string[] =>
  [
    'verb' in request ? request.namespace : undefined,
    ...listParticipants(request).map(participant => participant.namespace),
  ].flatMap(name => name || [])
