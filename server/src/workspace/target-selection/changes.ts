/** A diff has no participant. Its question is the changed objects, and an object is relevant if one answer reads it together with them. */

import { namesLabels } from '../../analyzers/network-policy/reads.ts'
import { createRoleTest, ROLES_AND_BINDINGS, readRoleName } from '../../analyzers/rbac/reads.ts'
import { memoize, memoizeByObject } from '../../base/memoize.ts'
import { isAccessBinding } from '../../cluster/access.ts'
import { type AccountUse, listAccountUses } from '../../cluster/account-use.ts'
import { NETWORK_POLICY_KINDS } from '../../cluster/network-policy-kinds.ts'
import { isWorkload } from '../../cluster/pod-places.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { Labels } from '../../objects/selectors.ts'
import { getClusterPart } from '../cluster.ts'
import { readObjectName } from '../kustomize/resource.ts'
import type { Target } from '../target.ts'
import type { ReadTest } from './conflicts.ts'
import { appliedObjects, findDeployedNamespace, isAssumedNamespace } from './contents.ts'
import { isBindingObject } from './participants.ts'
import { canSelectEnd } from './policies.ts'
import { listAggregatedRoles } from './relevance.ts'

export interface DeployedObject {
  object: KubernetesObject
  target: Target
}

const isRbacObject = ({ kind = '' }: KubernetesObject): boolean => ROLES_AND_BINDINGS.includes(kind)

const isNetworkPolicy = ({ kind = '' }: KubernetesObject): boolean => NETWORK_POLICY_KINDS.includes(kind)

/** Whether network policies can select an object by its labels. */
const isSelectable = (object: KubernetesObject): boolean => object.kind === 'Namespace' || isWorkload(object)

/** The kinds of the policies that can be relevant to changes of these objects. */
export const listKindsForChanges = (changed: readonly DeployedObject[]): string[] => [
  ...(changed.some(({ object }) => isRbacObject(object) || listUses(object).length > 0) ? ROLES_AND_BINDINGS : []),
  ...(changed.some(({ object }) => isNetworkPolicy(object) || isSelectable(object)) ? NETWORK_POLICY_KINDS : []),
]

/** Tests whether an object is relevant to the changed ones. `targets` can have roles that aggregate others. */
export function createChangeTest(changed: readonly DeployedObject[], targets: readonly Target[]): ReadTest {
  const changedObjects = new Set(changed.map(({ object }) => object))
  const accountBindings = findBindingsOfAccounts(changed, targets)
  const isRelevantToRbac = createRbacChangeTest([...changedObjects, ...accountBindings].filter(isRbacObject), targets)
  const isRelevantToNetwork = createNetworkChangeTest(changed)
  return (object, target) =>
    changedObjects.has(object) ||
    accountBindings.has(object) ||
    isRelevantToRbac(object) ||
    isRelevantToNetwork({ object, target })
}

function listUses(object: KubernetesObject): AccountUse[] {
  const { workloads, tokenSecrets } = getClusterPart(object)
  return listAccountUses({ writtenWorkloads: workloads, tokenSecrets })
}

/** The bindings of the accounts that changed workloads and token Secrets have. A chart can be in any namespace. */
function findBindingsOfAccounts(changed: readonly DeployedObject[], targets: readonly Target[]): Set<KubernetesObject> {
  const accounts = new Set(
    changed.flatMap(({ object, target }) =>
      listUses(object).map(({ namespace, account }) =>
        account !== 'default' && isAssumedNamespace(namespace, target) ? account : `${namespace}/${account}`,
      ),
    ),
  )
  const isChanged = (account: string) => accounts.has(account) || accounts.has(account.slice(account.indexOf('/') + 1))
  const bindings = accounts.size === 0 ? [] : targets.flatMap(appliedObjects).filter(isBindingObject)
  return new Set(
    bindings.filter(binding =>
      getClusterPart(binding)
        .access.filter(isAccessBinding)
        .some(({ serviceAccounts }) => serviceAccounts.some(isChanged)),
    ),
  )
}

/** The role of a changed binding is relevant, and so is a binding of a changed role. */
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

/** The pods that a changed policy is about are relevant. So is a policy that is about changed pods, or about those of a changed policy. */
function createNetworkChangeTest(changed: readonly DeployedObject[]): (candidate: DeployedObject) => boolean {
  const policies = changed.filter(({ object }) => isNetworkPolicy(object))
  const selectedPods = policies.flatMap(policy =>
    listWorkloads(policy.target).filter(workload => canSelect(policy, workload)),
  )
  const affected = [...changed.filter(({ object }) => isSelectable(object)), ...new Set(selectedPods)]
  return candidate => {
    if (isNetworkPolicy(candidate.object)) return affected.some(selectable => isAbout(candidate, selectable))
    return isSelectable(candidate.object) && policies.some(policy => isAbout(policy, candidate))
  }
}

const listWorkloads = memoizeByObject((target: Target): DeployedObject[] =>
  appliedObjects(target)
    .filter(isWorkload)
    .map(object => ({ object, target })),
)

/** The pods of a chart can be in any namespace, so a policy is only about them if it names their labels. */
function isAbout(policy: DeployedObject, selectable: DeployedObject): boolean {
  const { object, target } = selectable
  if (listLabels(object).some(labels => namesLabels(policy.object, labels))) return true
  const hasOwnNamespace = !isAssumedNamespace(readObjectName(object).namespace, target)
  return hasOwnNamespace && isWorkload(object) && canSelect(policy, selectable)
}

function canSelect(policy: DeployedObject, { object, target }: DeployedObject): boolean {
  const namespaces = [findDeployedNamespace(object, target)]
  return canSelectEnd(policy.object, { namespaces, labels: listLabels(object), targets: [target] }, policy.target)
}

function listLabels(object: KubernetesObject): Labels[] {
  const { workloads, namespaces } = getClusterPart(object)
  return [...workloads, ...namespaces].map(({ labels }) => labels)
}

/** What policies can see of a workload. A new image changes nothing for them. */
export const serializePods = (object: KubernetesObject): string =>
  JSON.stringify(
    getClusterPart(object).workloads.map(({ labels, ports, hostNetwork }) => [
      [...labels],
      ports.map(({ name, port, protocol }) => [name, port, protocol]),
      hostNetwork,
      listUses(object).map(({ account }) => account),
    ]),
  )
