/**
 * Decides which unchanged objects a diff needs. An object is needed if some request would be decided by it together
 * with a changed object, such as the binding of a changed role.
 */

import { isForAllNamespaces, namesLabels, readPeerNamespaces } from '../../analyzers/network-policy/reads.ts'
import { createRoleTest, ROLES_AND_BINDINGS, readRoleName } from '../../analyzers/rbac/reads.ts'
import { memoize, memoizeByObject } from '../../base/memoize.ts'
import { isAccessBinding } from '../../cluster/access.ts'
import { type AccountUse, listAccountUses } from '../../cluster/account-use.ts'
import { CONNECTION_POLICY_KINDS, isMeshPolicy, NETWORK_POLICY_KINDS } from '../../cluster/network-policy-kinds.ts'
import { isWorkload, WORKLOAD_KINDS } from '../../cluster/pod-places.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { Labels } from '../../objects/selectors.ts'
import { getClusterPart, hasCloudAccess, listCloudIdentities } from '../snapshot/cluster.ts'
import { isBindingObject } from '../snapshot/declared-participants.ts'
import { readObjectName } from '../targets/resource.ts'
import { appliedObjects, type Target } from '../targets/target.ts'
import { listBindableNames } from './cloud-access.ts'
import { findDeployedNamespace, isAssumedNamespace } from './contents.ts'
import { canSelectEnd } from './policies.ts'
import { createBindingTest, listAggregatedRoles, type ReadTest } from './relevance.ts'

export interface DeployedObject {
  object: KubernetesObject
  target: Target
}

const isRbacObject = ({ kind = '' }: KubernetesObject): boolean => ROLES_AND_BINDINGS.includes(kind)

const isNetworkPolicy = (object: KubernetesObject): boolean =>
  NETWORK_POLICY_KINDS.includes(object.kind ?? '') || isMeshPolicy(object)

/** Whether network policies can select an object by its labels. */
const isSelectable = (object: KubernetesObject): boolean => object.kind === 'Namespace' || isWorkload(object)

/** Lists the policy kinds that can be relevant to these changed objects. */
export const listKindsForChanges = (changed: readonly DeployedObject[]): string[] => [
  ...(changed.some(({ object }) => isRbacObject(object) || hasCloudAccess(object) || listUses(object).length > 0)
    ? ROLES_AND_BINDINGS
    : []),
  ...(changed.some(({ object }) => isNetworkPolicy(object) || isSelectable(object)) ? CONNECTION_POLICY_KINDS : []),
  ...(changed.some(isPolicyForOtherTargets) ? WORKLOAD_KINDS : []),
]

/** Rendering the workloads of all charts takes long, and a chart's policy is usually for the chart's own pods. */
const isPolicyForOtherTargets = (changed: DeployedObject): boolean =>
  isNetworkPolicy(changed.object) &&
  (changed.target.source !== 'chart' || !listWorkloads(changed.target).some(workload => canSelect(changed, workload)))

/**
 * Creates a predicate for objects that are relevant to the changed objects. `targets` is searched for bindings and
 * aggregated roles.
 */
export function createChangeTest(changed: readonly DeployedObject[], targets: readonly Target[]): ReadTest {
  const changedObjects = new Set(changed.map(({ object }) => object))
  const accountBindings = new Set([
    ...findBindingsOfAccounts(changed, targets),
    ...findBindingsOfIdentities(changed, targets),
  ])
  const isRelevantToRbac = createRbacChangeTest([...changedObjects, ...accountBindings].filter(isRbacObject), targets)
  const isRelevantToNetwork = createNetworkChangeTest(changed)
  return (object, target) =>
    changedObjects.has(object) ||
    accountBindings.has(object) ||
    isRelevantToRbac(object) ||
    isRelevantToNetwork({ object, target })
}

function findBindingsOfIdentities(changed: readonly DeployedObject[], targets: readonly Target[]): KubernetesObject[] {
  const participants = changed.flatMap(({ object }) => listCloudIdentities(object)).flatMap(listBindableNames)
  return participants.length > 0
    ? targets.flatMap(appliedObjects).filter(createBindingTest({ analyzer: 'rbac', participants }))
    : []
}

function listUses(object: KubernetesObject): AccountUse[] {
  const { workloads, tokenSecrets } = getClusterPart(object)
  return listAccountUses({ writtenWorkloads: workloads, tokenSecrets })
}

/**
 * Finds the bindings of the service accounts that changed workloads and token Secrets use. A chart can be installed in
 * any namespace, so its accounts match by name alone. If an account has a ClusterRoleBinding, the RoleBindings of its
 * namespace count too, because their subjects may get its token.
 */
function findBindingsOfAccounts(
  changedObjects: readonly DeployedObject[],
  targets: readonly Target[],
): Set<KubernetesObject> {
  const accounts = new Set(
    changedObjects.flatMap(({ object, target }) =>
      listUses(object).map(({ namespace, account }) =>
        account !== 'default' && isAssumedNamespace(namespace, target) ? account : `${namespace}/${account}`,
      ),
    ),
  )
  const isChanged = (account: string) => accounts.has(account) || accounts.has(account.slice(account.indexOf('/') + 1))
  const bindings = accounts.size === 0 ? [] : targets.flatMap(appliedObjects).filter(isBindingObject)
  const summaries = bindings.flatMap(binding => getClusterPart(binding).access.filter(isAccessBinding))
  const ofAccounts = summaries.filter(({ serviceAccounts }) => serviceAccounts.some(isChanged))
  const exposedNamespaces = new Set(
    ofAccounts
      .filter(({ kind }) => kind === 'ClusterRoleBinding')
      .flatMap(({ serviceAccounts }) => serviceAccounts.filter(isChanged).map(account => account.split('/')[0])),
  )
  const ofNeighbors = summaries.filter(({ namespace }) => namespace !== '' && exposedNamespaces.has(namespace))
  return new Set([...ofAccounts, ...ofNeighbors].map(({ object }) => object))
}

/** Creates a predicate that matches the roles of changed bindings, and the bindings of changed roles. */
function createRbacChangeTest(changed: readonly KubernetesObject[], targets: readonly Target[]) {
  const aggregated = targets.flatMap(listAggregatedRoles)
  const isRoleOfChangedBinding = createRoleTest(changed.filter(isBindingObject).map(readRoleName), aggregated)
  const changedRoles = changed.filter(object => !isBindingObject(object))
  const grantsChangedRole = memoize(
    (roleName: string) => changedRoles.length > 0 && changedRoles.some(createRoleTest([roleName], aggregated)),
  )
  return (object: KubernetesObject) =>
    isBindingObject(object) ? grantsChangedRole(readRoleName(object)) : isRoleOfChangedBinding(object)
}

/**
 * Creates a predicate that matches the workloads and Namespaces that a changed policy refers to. It also matches
 * policies that refer to a changed workload or Namespace, or to pods that a changed policy selects.
 */
function createNetworkChangeTest(changedObjects: readonly DeployedObject[]): (candidate: DeployedObject) => boolean {
  const policies = changedObjects.filter(({ object }) => isNetworkPolicy(object))
  const selectedPods = policies.flatMap(policy =>
    listWorkloads(policy.target).filter(workload => canSelect(policy, workload)),
  )
  const affectedObjects = [...changedObjects.filter(({ object }) => isSelectable(object)), ...new Set(selectedPods)]
  const services = changedObjects.filter(({ object }) => object.kind === 'Service')
  return candidate => {
    if (isMeshPolicy(candidate.object) && services.some(({ object }) => concernsNamespace(candidate.object, object)))
      return true
    if (isNetworkPolicy(candidate.object))
      return affectedObjects.some(affectedObject => refersTo(candidate, affectedObject))
    return isSelectable(candidate.object) && policies.some(policy => refersTo(policy, candidate))
  }
}

const listWorkloads = memoizeByObject((target: Target): DeployedObject[] =>
  appliedObjects(target)
    .filter(isWorkload)
    .map(object => ({ object, target })),
)

/**
 * Checks whether a policy refers to a workload or Namespace, by naming its labels or by selecting it. Only labels count
 * for a chart's pods, because they can be in any namespace.
 */
function refersTo(policy: DeployedObject, selectable: DeployedObject): boolean {
  const { object } = selectable
  if (isMeshPolicy(policy.object) && hasOwnNamespace(selectable) && concernsNamespace(policy.object, object))
    return true
  if (listLabels(object).some(labels => namesLabels(policy.object, labels))) return true
  return hasOwnNamespace(selectable) && isWorkload(object) && canSelect(policy, selectable)
}

/** Istio's policies also decide by whether a source is in the mesh, and by its account. */
function concernsNamespace(policy: KubernetesObject, object: KubernetesObject): boolean {
  const { name, namespace } = readObjectName(object)
  const namespaces = [readObjectName(policy).namespace, ...readPeerNamespaces(policy)]
  return isForAllNamespaces(policy) || namespaces.includes(object.kind === 'Namespace' ? name : namespace)
}

const hasOwnNamespace = ({ object, target }: DeployedObject): boolean =>
  !isAssumedNamespace(readObjectName(object).namespace, target)

function canSelect(policy: DeployedObject, { object, target }: DeployedObject): boolean {
  const namespaces = [findDeployedNamespace(object, target)]
  return canSelectEnd(policy.object, { namespaces, labels: listLabels(object), targets: [target] }, policy.target)
}

function listLabels(object: KubernetesObject): Labels[] {
  const { workloads, namespaces } = getClusterPart(object)
  return [...workloads, ...namespaces].map(({ labels }) => labels)
}

/** Serializes the fields of a workload that matter to policies, so that changes such as a new image are ignored. */
export const serializePods = (object: KubernetesObject): string =>
  JSON.stringify(
    getClusterPart(object).workloads.map(({ labels, ports, hostNetwork }) => [
      [...labels],
      ports.map(({ name, port, protocol }) => [name, port, protocol]),
      hostNetwork,
      object.document.text.match(/^.*\bsidecar\.istio\.io\/(?:inject|\w+Ports)\b.*/gm),
      listUses(object).map(({ account, hasToken }) => [account, hasToken]),
    ]),
  )
