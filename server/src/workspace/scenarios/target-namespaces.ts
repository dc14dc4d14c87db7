/** Objects without a namespace get the one that their files are applied to. A question can tell it. */
import type { Request } from '../../api/request.ts'
import { dependsOnTargetNamespace, FILES_NAMESPACE, FILES_NAMESPACE_REASON } from '../../objects/applied-to.ts'
import type { Cluster } from '../cluster.ts'
import { nameOf } from '../kustomize/resource.ts'
import type { Scenario } from './scenario.ts'
import type { Selection } from './selections.ts'
import { membersFor, type Subject, subjectsOf } from './subjects.ts'
import { isChart } from './switches.ts'

export const namespaceChoice = (cluster: Cluster, namespaces: readonly string[]): Scenario => ({
  cases: namespaces.map(namespace => ({
    scenario: () => ({ cluster: cluster.appliedTo(namespace) }),
    assume: () => ({ reason: FILES_NAMESPACE_REASON, condition: `these files are applied to ${namespace}` }),
  })),
})

/**
 * The namespaces that the files can be applied to, the most likely first. If the question tells one, it is the only one.
 * `named`: all that the question has.
 */
export function targetNamespaces(
  selection: Selection,
  subjects: readonly Subject[],
  named: readonly string[],
): string[] {
  const cluster = selection.cluster()
  const chart = selection.deployments.find(isChart)
  if (!hasObjectWithoutNamespace(cluster)) return [chart?.namespace ?? FILES_NAMESPACE]
  const told = subjects.flatMap(subject => {
    const own = selection.deployments.flatMap(one => membersFor(subject, one)).map(({ namespace }) => namespace)
    if (subject.namespace) return own.includes('') ? subject.namespace : []
    return subject.type === 'pods' && new Set(own).size === 1 && own[0] !== '' ? own : []
  })
  if (told.length > 0) return [...new Set(told)]
  // An end without a namespace can be in any that the policies name.
  const isOpen = subjects.some(({ type, namespace }) => type === 'pods' && namespace === undefined)
  const ofPolicies = isOpen ? cluster.policies.map(({ object }) => nameOf(object).namespace) : []
  const all = [...new Set([...named, ...ofPolicies])].filter(name => name !== '')
  if (isOpen) return all.includes('default') ? all : [...all, FILES_NAMESPACE]
  // Every cluster has kube-system, so a question that names it next to another one says nothing about these files.
  const own = all.filter(name => name !== 'kube-system' || all.length === 1)
  return own.length > 0 ? own : [FILES_NAMESPACE]
}

export const hasObjectWithoutNamespace = (cluster: Cluster): boolean => cluster.memo(isOpenCluster)

const isOpenCluster = ({ policies, manifests }: Cluster): boolean =>
  manifests.isOpen || policies.some(({ object }) => dependsOnTargetNamespace(object))

/** The namespaces that a request names, the most likely one for the files first. */
export const namespacesIn = (request: Request): string[] =>
  ['verb' in request ? request.namespace : undefined, ...subjectsOf(request).map(one => one.namespace)].flatMap(
    name => name || [],
  )
