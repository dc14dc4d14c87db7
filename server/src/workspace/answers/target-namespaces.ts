/** Objects without a namespace get the one that their files are applied to. A question can tell it. */

import type { Subject } from '../../analyzers/reads.ts'
import type { Request } from '../../api/request.ts'
import { dependsOnTargetNamespace, FILES_NAMESPACE } from '../../objects/applied-to.ts'
import { isChart } from '../charts/chart-target.ts'
import type { Cluster } from '../cluster.ts'
import { readObjectName } from '../kustomize/resource.ts'
import type { ChosenCluster } from '../target-selection/chosen-cluster.ts'
import { findMatches, listSubjects } from '../target-selection/subjects.ts'

/**
 * The namespaces that the files can be applied to, the most likely first. If the question tells one, it is the only one.
 * `named`: all that the question has.
 */
export function findTargetNamespaces(
  chosen: ChosenCluster,
  subjects: readonly Subject[],
  named: readonly string[],
): string[] {
  const cluster = chosen.read()
  const chart = chosen.targets.find(isChart)
  if (!hasObjectWithoutNamespace(cluster)) return [chart?.namespace ?? FILES_NAMESPACE]
  const told = subjects.flatMap(subject => {
    const ofMatches = chosen.targets.flatMap(target => findMatches(subject, target)).map(({ namespace }) => namespace)
    if (subject.namespace) return ofMatches.includes('') ? subject.namespace : []
    return subject.type === 'pods' && new Set(ofMatches).size === 1 && ofMatches[0] !== '' ? ofMatches : []
  })
  if (told.length > 0) return [...new Set(told)]
  // An end without a namespace can be in any that the policies name.
  const isOpen = subjects.some(({ type, namespace }) => type === 'pods' && namespace === undefined)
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
    ...listSubjects(request).map(subject => subject.namespace),
  ].flatMap(name => name || [])
