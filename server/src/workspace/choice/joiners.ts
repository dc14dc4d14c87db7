/** What a deployment adds to an answer: an end, a policy that can select one, a binding that applies, or what these refer to. */

import { memoize, memoizeByObject } from '../../base/memoize.ts'
import { canGapHaveKind } from '../../cluster/gap.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { canBecomeText, hasPlaceholder } from '../../yaml/placeholder.ts'
import type { Deployment } from '../deployment.ts'
import { structAt } from '../gitops/kinds.ts'
import { readObjectName } from '../kustomize/resource.ts'
import { RBAC_KINDS } from './alternatives.ts'
import { ANYWHERE, appliedObjects, canBeSameNamespace, hasKindForAnalyzer, listPolicyKinds } from './contents.ts'
import { canSelectEnd, describeEnd, listNetworkPolicies, podsOfService } from './policies.ts'
import { type ClusterQuestion, hasAnyTarget } from './question.ts'
import {
  isBindingObject,
  isNamedTarget,
  listDeploymentMembers,
  listTargetGroups,
  type Member,
  type QueryTarget,
  readObjectMembers,
} from './targets.ts'

type Test = (deployment: Deployment) => boolean

/** The bystanders that add something to an answer about the chosen deployments. */
export function findJoiners(
  chosen: readonly Deployment[],
  bystanders: readonly Deployment[],
  question: ClusterQuestion,
): Deployment[] {
  if (chosen.length === 0 || bystanders.length === 0) return []
  return bystanders.filter(createDecisiveTest([...chosen, ...bystanders], question))
}

/** Whether one of these deployments has something that the answer reads. */
export function createDecisiveTest(deployments: readonly Deployment[], question: ClusterQuestion): Test {
  const addsObjects = createObjectTest(deployments, question)
  const kinds = listPolicyKinds(question.analyzer)
  const hasGapForAll = ({ gaps }: Deployment) => gaps.some(gap => gap.isForAll && canGapHaveKind(gap, kinds))
  return deployment => hasAnyTarget(deployment, question) || addsObjects(deployment) || hasGapForAll(deployment)
}

function createObjectTest(deployments: readonly Deployment[], question: ClusterQuestion): Test {
  const { analyzer, targets, request } = question
  if (analyzer === 'csi-driver')
    return deployment => appliedObjects(deployment).some(({ kind = '' }) => STORAGE_KINDS.includes(kind))
  if (analyzer === 'rbac' && (request || targets.some(isNamedTarget))) return createRbacTest(deployments, question)
  if (analyzer === 'network-policy' && request) return createConnectionTest(deployments, targets)
  return deployment => hasKindForAnalyzer(analyzer, deployment)
}

export const STORAGE_KINDS = ['CSIDriver', 'StorageClass', 'PersistentVolume', 'PersistentVolumeClaim']

/**
 * Tests whether another deployment adds something to an RBAC answer about `deployments`: a binding for the subject, a
 * role that is bound or aggregated, or the object that the request writes.
 */
function createRbacTest(deployments: readonly Deployment[], question: ClusterQuestion): Test {
  const { request } = question
  const isBindingForSubject = createBindingTest(question)
  const roles = findReferredRoles(deployments, question)
  const aggregationLabels = aggregationLabelsOf(roles, deployments)
  const namesInRequest = request && 'verb' in request ? [request.name, request.body?.name] : []
  const addsToAnswer = (object: KubernetesObject): boolean => {
    const { name } = readObjectName(object)
    // Writing a role, or an object that the label-permission webhook guards, is checked against the stored one.
    if (
      name !== '' &&
      namesInRequest.includes(name) &&
      (RBAC_KINDS.includes(object.kind ?? '') || object.apiVersion?.includes('.'))
    )
      return true
    if (!isRole(object)) return isBindingForSubject(object)
    return (
      [...roles].some(role => canBecomeText(name, role) || canBecomeText(role, name)) ||
      labelKeysOf(object).some(key => aggregationLabels.has(key))
    )
  }
  return deployment => appliedObjects(deployment).some(addsToAnswer)
}

const isRole = ({ kind = '' }: KubernetesObject): boolean =>
  kind === 'Role' || kind === 'ClusterRole' || hasPlaceholder(kind)

/**
 * Tests whether an object is a binding for the user of the question. A binding applies through a subject that the
 * question names, or through a group that Kubernetes adds.
 */
export function createBindingTest({ targets, request }: ClusterQuestion): (object: KubernetesObject) => boolean {
  const groups = new Set(listTargetGroups(targets, request))
  const hasUnknownGroups = request !== undefined && 'verb' in request && request.hasUnknownGroups === true
  const isMeant = (member: Member) => {
    if (member.type === 'group' && (hasUnknownGroups || groups.has(member.name))) return true
    return (
      targets.some(
        ({ type, name, namespace = ANYWHERE }) =>
          type === member.type &&
          name !== undefined &&
          canBecomeText(member.name, name) &&
          canBeSameNamespace(member.namespace, namespace),
      ) ||
      (member.type === 'group' && hasPlaceholder(member.name))
    )
  }
  return object => isBindingObject(object) && object.memo(readObjectMembers).some(isMeant)
}

/** The names of the roles of all bindings that apply, and of a binding that the request writes. */
export function findReferredRoles(deployments: readonly Deployment[], question: ClusterQuestion): Set<string> {
  const { request } = question
  const bindings = deployments.flatMap(bindingsIn).filter(createBindingTest(question))
  const names = bindings.map(({ root, path }) => structAt(createReader(root, path), 'roleRef').text('name'))
  const written = request && 'verb' in request ? request.body?.roleRef?.name : undefined
  return new Set([...names, written ?? []].flat())
}

const bindingsIn = memoizeByObject((deployment: Deployment) => appliedObjects(deployment).filter(isBindingObject))

/** The label keys by which these roles collect other ClusterRoles. Kubernetes defines admin, edit and view in this way. */
function aggregationLabelsOf(roles: ReadonlySet<string>, deployments: readonly Deployment[]): Set<string> {
  const builtIn = ['admin', 'edit', 'view']
  const ofBuiltIn = builtIn.some(name => roles.has(name))
    ? builtIn.map(name => `rbac.authorization.k8s.io/aggregate-to-${name}`)
    : []
  const keys = new Set(ofBuiltIn)
  const aggregated = deployments.flatMap(aggregatedRolesIn)
  // A role that is collected can collect further ones.
  for (let count = -1; count < keys.size; ) {
    count = keys.size
    const collecting = aggregated.filter(
      role => roles.has(readObjectName(role).name) || labelKeysOf(role).some(key => keys.has(key)),
    )
    for (const key of collecting.flatMap(selectedLabelKeys)) keys.add(key)
  }
  return keys
}

const aggregatedRolesIn = memoizeByObject((deployment: Deployment) =>
  appliedObjects(deployment).filter(object => object.kind === 'ClusterRole' && selectedLabelKeys(object).length > 0),
)

const selectedLabelKeys = ({ root, path }: KubernetesObject): string[] =>
  structAt(createReader(root, path), 'aggregationRule')
    .structs('clusterRoleSelectors')
    .flatMap(selector => [
      ...selector.textMap('matchLabels').keys(),
      ...selector.structs('matchExpressions').map(item => item.text('key')),
    ])

const labelKeysOf = memoizeByObject(({ root, path }: KubernetesObject): string[] => [
  ...structAt(createReader(root, path), 'metadata').textMap('labels').keys(),
])

/**
 * Tests whether another deployment adds something to an answer about a connection: a policy that can select an end, the
 * pods behind a Service that is an end, or an object that the policies refer to, such as a Namespace with labels.
 */
function createConnectionTest(deployments: readonly Deployment[], targets: readonly QueryTarget[]): Test {
  const ends = targets.map(target => describeEnd(target, deployments))
  const listSelectingPolicies = memoize((deployment: Deployment) =>
    listNetworkPolicies(deployment).filter(policy => ends.some(end => canSelectEnd(policy, end, deployment))),
  )
  const policies = deployments.flatMap(deployment => listSelectingPolicies(deployment))
  const services = ends.flatMap(({ members }) => members)
  const pods = new Set(services.flatMap(service => podsOfService(service, deployments)))
  const referredKinds = Object.entries(KINDS_BY_FIELD).flatMap(([field, kind]) =>
    policies.some(({ document }) => document.text.includes(field)) ? kind : [],
  )
  const isReferred = (object: KubernetesObject) =>
    object.kind === 'Namespace'
      ? labelKeysOf(object).length > 0 &&
        ends.some(({ namespaces }) => namespaces.some(name => canBeSameNamespace(name, readObjectName(object).name)))
      : referredKinds.includes(object.kind ?? '')
  return deployment =>
    listSelectingPolicies(deployment).length > 0 ||
    (pods.size > 0 && listDeploymentMembers(deployment).some(member => pods.has(member))) ||
    appliedObjects(deployment).some(isReferred)
}

/** The fields by which a policy of Cilium or for administrators refers to other objects. */
const KINDS_BY_FIELD = { toServices: 'Service', cidrGroup: 'CiliumCIDRGroup', nodes: 'Node', Nodes: 'Node' }
