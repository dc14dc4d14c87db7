/** Objects without a namespace get the one that their files are applied to. A question can tell it. */

import type { Request } from '../../api/request.ts'
import { dependsOnTargetNamespace, FILES_NAMESPACE, FILES_NAMESPACE_REASON } from '../../objects/applied-to.ts'
import { isChart } from '../charts/chart-deployment.ts'
import type { ClusterCandidate } from '../choice/candidate.ts'
import { findTargetMembers, listQueryTargets, type QueryTarget } from '../choice/targets.ts'
import type { Cluster } from '../cluster.ts'
import { readObjectName } from '../kustomize/resource.ts'
import type { Scenario } from './scenario.ts'

export const createNamespaceScenario = (cluster: Cluster, namespaces: readonly string[]): Scenario => ({
  cases: namespaces.map(namespace => ({
    scenario: () => ({ cluster: cluster.appliedTo(namespace) }),
    assume: () => ({ reason: FILES_NAMESPACE_REASON, condition: `these files are applied to ${namespace}` }),
  })),
})

/**
 * The namespaces that the files can be applied to, the most likely first. If the question tells one, it is the only one.
 * `named`: all that the question has.
 */
export function findTargetNamespaces(
  candidate: ClusterCandidate,
  targets: readonly QueryTarget[],
  named: readonly string[],
): string[] {
  const cluster = candidate.cluster()
  const chart = candidate.deployments.find(isChart)
  if (!hasObjectWithoutNamespace(cluster)) return [chart?.namespace ?? FILES_NAMESPACE]
  const told = targets.flatMap(target => {
    const ofMembers = candidate.deployments
      .flatMap(deployment => findTargetMembers(target, deployment))
      .map(({ namespace }) => namespace)
    if (target.namespace) return ofMembers.includes('') ? target.namespace : []
    return target.type === 'pods' && new Set(ofMembers).size === 1 && ofMembers[0] !== '' ? ofMembers : []
  })
  if (told.length > 0) return [...new Set(told)]
  // An end without a namespace can be in any that the policies name.
  const isOpen = targets.some(({ type, namespace }) => type === 'pods' && namespace === undefined)
  const ofPolicies = isOpen ? cluster.policies.map(({ object }) => readObjectName(object).namespace) : []
  const namespaces = [...new Set([...named, ...ofPolicies])].filter(name => name !== '')
  if (isOpen) return namespaces.includes('default') ? namespaces : [...namespaces, FILES_NAMESPACE]
  // Every cluster has kube-system, so a question that names it next to another one says nothing about these files.
  const likelyNamespaces = namespaces.filter(name => name !== 'kube-system' || namespaces.length === 1)
  return likelyNamespaces.length > 0 ? likelyNamespaces : [FILES_NAMESPACE]
}

export const hasObjectWithoutNamespace = (cluster: Cluster): boolean => cluster.memo(isOpenCluster)

const isOpenCluster = ({ policies, manifests }: Cluster): boolean =>
  manifests.isOpen || policies.some(({ object }) => dependsOnTargetNamespace(object))

/** The namespaces that a request names, the most likely one for the files first. */
export const listRequestNamespaces = (request: Request): string[] =>
  [
    'verb' in request ? request.namespace : undefined,
    ...listQueryTargets(request).map(target => target.namespace),
  ].flatMap(name => name || [])
