/** Infers from a query which namespace the files are applied to. Objects without a namespace end up there. */

import type { Participant } from '../../analyzers/contract/reads.ts'
import type { Request } from '../../api/request.ts'
import { isWorkload } from '../../cluster/pod-places.ts'
import { dependsOnTargetNamespace, FILES_NAMESPACE } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { CLUSTER_DNS } from '../../request/line/well-known-ends.ts'
import { ANY_NAMESPACE, OTHER } from '../../request/model/normalize.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { isChart } from '../charts/chart-target.ts'
import { resolvePath } from '../files/paths.ts'
import type { Cluster } from '../snapshot/cluster.ts'
import type { JoinedTargets } from '../target-selection/joined-targets.ts'
import { findMatches, listParticipants } from '../target-selection/participants.ts'
import { listNetworkPolicies } from '../target-selection/policies.ts'
import { readObjectName } from '../targets/resource.ts'
import type { Target } from '../targets/target.ts'
import { appliedObjects } from '../targets/target.ts'

/**
 * Lists the namespaces that objects without `metadata.namespace` may be applied to, most likely first. For example, a
 * query about shop/web implies "shop" if the files define web without a namespace.
 */
export function findTargetNamespaces(
  chosenCluster: JoinedTargets,
  participants: readonly Participant[],
  queryNamespaces: readonly string[],
): string[] {
  const cluster = chosenCluster.read()
  if (!hasObjectWithoutNamespace(cluster)) {
    // A pod that no file shows is only put into a chart's namespace if no policy is anywhere else.
    const { namespace = FILES_NAMESPACE } = chosenCluster.targets.find(isChart) ?? {}
    const isUnplaced = (participant: Participant) =>
      participant.type === 'pods' &&
      participant.namespace === undefined &&
      !chosenCluster.targets.some(target => findMatches(participant, target).length > 0)
    const canBeElsewhere =
      participants.some(isUnplaced) && listPolicyNamespaces(cluster).some(name => name !== namespace)
    return [canBeElsewhere ? FILES_NAMESPACE : namespace]
  }

  // Pods of every namespace use the cluster DNS, so it does not show where its client is.
  const ownParticipants = participants.filter(participant => !isClusterDns(participant, chosenCluster))
  const impliedNamespaces = ownParticipants.flatMap(
    participant => findImpliedNamespace(participant, chosenCluster) ?? [],
  )
  if (impliedNamespaces.length > 0) return [...new Set(impliedNamespaces)]

  // Every cluster has kube-system, so one end there does not imply that these files are applied there.
  const outsideKubeSystem = queryNamespaces.filter(name => name !== 'kube-system')
  if (participants.some(({ type, namespace }) => type === 'pods' && namespace === undefined)) {
    // A connection end without a namespace can be in any namespace that has a policy.
    const isAboutDns = ownParticipants.length < participants.length
    const policyNamespaces = listPolicyNamespaces(cluster).filter(name => !isAboutDns || name !== CLUSTER_DNS.namespace)
    const namespaces = distinctNames([...outsideKubeSystem, ...policyNamespaces])
    return namespaces.includes('default') ? namespaces : [...namespaces, FILES_NAMESPACE]
  }
  const namespaces = distinctNames(outsideKubeSystem.length > 0 ? outsideKubeSystem : queryNamespaces)
  return namespaces.length > 0 ? namespaces : [FILES_NAMESPACE]
}

/** Checks whether a participant is the cluster DNS, and is in kube-system wherever the files are applied. */
function isClusterDns(participant: Participant, { targets }: JoinedTargets): boolean {
  const { namespace, podName } = CLUSTER_DNS.end
  const definitions = targets.flatMap(target => findMatches(participant, target))
  if (definitions.length === 0) return participant.namespace === namespace && participant.name === podName
  return definitions.every(
    pods =>
      pods.namespace === namespace && [pods.name, (pods.labels ?? pods.selector)?.get('k8s-app')].includes(podName),
  )
}

/** Returns a participant's namespace if only the query gives it, or for pods, if only the files give it. */
function findImpliedNamespace(participant: Participant, { targets }: JoinedTargets): string | undefined {
  const definitions = targets.flatMap(target => findMatches(participant, target))
  const written = new Set(definitions.map(({ namespace }) => namespace))
  if (participant.namespace) return written.has('') ? participant.namespace : undefined
  const isUnambiguous = participant.type === 'pods' && written.size === 1 && !written.has('')
  return isUnambiguous ? definitions[0]?.namespace : undefined
}

const listPolicyNamespaces = ({ policies }: Cluster): string[] =>
  distinctNames(policies.map(({ object }) => readObjectName(object).namespace))

const distinctNames = (names: readonly string[]): string[] => [...new Set(names)].filter(name => name !== '')

export const hasObjectWithoutNamespace = (cluster: Cluster): boolean => cluster.memo(isOpenCluster)

const isOpenCluster = ({ policies, manifests }: Cluster): boolean =>
  manifests.isOpen || policies.some(({ object }) => dependsOnTargetNamespace(object))

/** Lists the namespaces in a request, ordered by how likely the files are applied to them. */
export function listRequestNamespaces(request: Request): string[] {
  const isOwnNamed = 'verb' in request && !(request.hasUnnamedNamespace && request.namespace === OTHER)
  const participants = listParticipants(request).filter(({ hasUnnamedNamespace }) => !hasUnnamedNamespace)
  return [isOwnNamed ? request.namespace : undefined, ...participants.map(({ namespace }) => namespace)].flatMap(
    name => (name && name !== ANY_NAMESPACE ? name : []),
  )
}

/** Lists the network policies that get their namespace when they are applied. A chart's get that of its release. */
export const listPoliciesWithoutNamespace = (targets: readonly Target[]): KubernetesObject[] =>
  targets
    .filter(target => !isChart(target))
    .flatMap(listNetworkPolicies)
    .filter(dependsOnTargetNamespace)

/** Returns the namespace that all workloads name which share a folder with a network policy that has none. */
export function findNamespaceOfNeighbors(targets: readonly Target[]): string | undefined {
  const folderOf = ({ uri }: KubernetesObject) => resolvePath(uri, '..')
  const folders = [...new Set(listPoliciesWithoutNamespace(targets).map(folderOf))]
  if (folders.length === 0) return undefined
  const workloadsByFolder = Map.groupBy(targets.flatMap(appliedObjects).filter(isWorkload), folderOf)
  // A folder without workloads shows no namespace.
  const namespaces = folders.flatMap(
    folder => workloadsByFolder.get(folder)?.map(workload => readObjectName(workload).namespace) ?? '',
  )
  const [namespace, ...others] = new Set(namespaces)
  return namespace && others.length === 0 && !hasPlaceholder(namespace) ? namespace : undefined
}

/** Lists the namespaces that bindings give to the service accounts which have none themselves. */
export function listNamespacesOfBoundAccounts(targets: readonly Target[]): string[] {
  const objects = targets.filter(target => !isChart(target)).flatMap(appliedObjects)
  const accounts = objects.filter(({ kind }) => kind === 'ServiceAccount').map(readObjectName)
  const declared = new Set(accounts.map(({ namespace, name }) => `${namespace}/${name}`))
  if (accounts.every(({ namespace }) => namespace !== '')) return []
  const namespaces = objects
    .filter(({ kind }) => kind?.endsWith('RoleBinding'))
    .flatMap(({ root, path }) => createReader(root, path).structs('subjects'))
    .map(subject => [subject.text('namespace'), subject.text('name')] as const)
    .filter(([namespace, name]) => declared.has(`/${name}`) && !declared.has(`${namespace}/${name}`))
  return distinctNames(namespaces.map(([namespace]) => namespace)).filter(name => !hasPlaceholder(name))
}
