/** What a deployment adds to an answer: an end, a policy that can select one, a binding that applies, or what these refer to. */

import { memoize, memoizeByObject } from '../../base/memoize.ts'
import { canGapHaveKind } from '../../cluster/gap.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { canBecomeText, hasPlaceholder } from '../../yaml/placeholder.ts'
import type { Deployment } from '../deployment.ts'
import { structAt } from '../gitops/kinds.ts'
import { readObjectName } from '../kustomize/resource.ts'
import { RBAC_KINDS, type ReadTest } from './conflicts.ts'
import { ANYWHERE, appliedObjects, canBeSameNamespace, isKindRead, listPolicyKinds } from './contents.ts'
import { canSelectEnd, describeEnd, listNetworkPolicies, podsOfService } from './policies.ts'
import { hasAnySubject, type Query } from './query.ts'
import {
  type DeclaredSubject,
  findMatches,
  isBindingObject,
  isNamedSubject,
  listSubjectGroups,
  readDeclaredSubjects,
  type Subject,
} from './subjects.ts'

/**
 * Tests whether a deployment adds something to an answer: it has a subject, an object that the answer reads, or a gap
 * that is in every cluster.
 */
export function createRelevanceTest(query: Query, isRead: ReadTest): (deployment: Deployment) => boolean {
  const kinds = listPolicyKinds(query.analyzer)
  return deployment =>
    hasAnySubject(deployment, query) ||
    appliedObjects(deployment).some(object => isRead(object, deployment)) ||
    deployment.gaps.some(gap => gap.isForAll && canGapHaveKind(gap, kinds))
}

/** Tests whether the answer to a query reads an object, if these deployments are in its cluster. */
export function createReadTest(deployments: readonly Deployment[], query: Query): ReadTest {
  const { analyzer, subjects, request } = query
  if (readsAllObjects(query)) return object => isKindRead(analyzer, object)
  const matches = subjects.flatMap(subject => deployments.flatMap(deployment => findMatches(subject, deployment)))
  const declarations = new Set([...matches, ...matches.flatMap(service => podsOfService(service, deployments))])
  const declaresSubject = (object: KubernetesObject) =>
    object.memo(readDeclaredSubjects).some(declared => declarations.has(declared))
  if (request && 'volume' in request)
    return object => declaresSubject(object) || STORAGE_KINDS.includes(object.kind ?? '')
  const isPolicyRead =
    analyzer === 'rbac' ? createRbacTest(deployments, query) : createConnectionTest(deployments, subjects)
  return (object, deployment) => declaresSubject(object) || isPolicyRead(object, deployment)
}

/** A list reads all objects of its kinds, unless it has the permissions of one user. */
export const readsAllObjects = ({ analyzer, subjects, request }: Query): boolean =>
  request === undefined && !(analyzer === 'rbac' && subjects.some(isNamedSubject))

export const STORAGE_KINDS = ['CSIDriver', 'StorageClass', 'PersistentVolume', 'PersistentVolumeClaim']

/** An answer of RBAC reads a binding for its user, a role that is bound or aggregated, and the object that the request writes. */
function createRbacTest(deployments: readonly Deployment[], query: Query): ReadTest {
  const { request } = query
  const isBindingForUser = createBindingTest(query)
  const bindings = deployments.flatMap(listBindings).filter(isBindingForUser)
  const apiRequest = request && 'verb' in request ? request : undefined
  const roleNames = [...bindings.map(readRoleName), apiRequest?.body?.roleRef?.name ?? []].flat()
  const isGranted = createRoleTest(roleNames, deployments)
  const namesInRequest = [apiRequest?.name, apiRequest?.body?.name].filter(Boolean)
  // Writing a role, or an object that the label-permission webhook guards, is checked against the stored one.
  const isWritten = (object: KubernetesObject) =>
    namesInRequest.includes(readObjectName(object).name) &&
    (RBAC_KINDS.includes(object.kind ?? '') || object.apiVersion?.includes('.') === true)
  return object => isWritten(object) || isGranted(object) || isBindingForUser(object)
}

/** Tests whether an object is a role with one of these names, or one that such a role aggregates. */
export function createRoleTest(
  roleNames: readonly string[],
  deployments: readonly Deployment[],
): (object: KubernetesObject) => boolean {
  const names = new Set(roleNames)
  const aggregationLabels = aggregationLabelsOf(names, deployments)
  const canBeNamed = memoize((name: string) =>
    [...names].some(roleName => canBecomeText(name, roleName) || canBecomeText(roleName, name)),
  )
  return object =>
    isRole(object) &&
    (canBeNamed(readObjectName(object).name) || labelKeysOf(object).some(key => aggregationLabels.has(key)))
}

const isRole = ({ kind = '' }: KubernetesObject): boolean =>
  kind === 'Role' || kind === 'ClusterRole' || hasPlaceholder(kind)

/**
 * Tests whether an object is a binding for the user of the question. A binding applies through a subject that the
 * question names, or through a group that Kubernetes adds.
 */
export function createBindingTest({ subjects, request }: Query): (object: KubernetesObject) => boolean {
  const groups = new Set(listSubjectGroups(subjects, request))
  const hasUnknownGroups = request !== undefined && 'verb' in request && request.hasUnknownGroups === true
  const isMeant = (declared: DeclaredSubject) => {
    if (declared.type === 'group' && (hasUnknownGroups || groups.has(declared.name))) return true
    return (
      subjects.some(
        ({ type, name, namespace = ANYWHERE }) =>
          type === declared.type &&
          name !== undefined &&
          canBecomeText(declared.name, name) &&
          canBeSameNamespace(declared.namespace, namespace),
      ) ||
      (declared.type === 'group' && hasPlaceholder(declared.name))
    )
  }
  return object => isBindingObject(object) && object.memo(readDeclaredSubjects).some(isMeant)
}

export const readRoleName = ({ root, path }: KubernetesObject): string =>
  structAt(createReader(root, path), 'roleRef').text('name')

export const listBindings = memoizeByObject((deployment: Deployment) =>
  appliedObjects(deployment).filter(isBindingObject),
)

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
 * An answer about a connection reads a policy that can select an end, and what such a policy refers to, such as the
 * labels of a Namespace.
 */
function createConnectionTest(deployments: readonly Deployment[], subjects: readonly Subject[]): ReadTest {
  const ends = subjects.map(subject => describeEnd(subject, deployments))
  const listSelectingPolicies = memoize((deployment: Deployment) =>
    listNetworkPolicies(deployment).filter(policy => ends.some(end => canSelectEnd(policy, end, deployment))),
  )
  const policies = deployments.flatMap(deployment => listSelectingPolicies(deployment))
  const referredKinds = Object.entries(KINDS_BY_FIELD).flatMap(([field, kind]) =>
    policies.some(({ document }) => document.text.includes(field)) ? kind : [],
  )
  const labelsEnd = (namespace: KubernetesObject) =>
    labelKeysOf(namespace).length > 0 &&
    ends.some(({ namespaces }) => namespaces.some(name => canBeSameNamespace(name, readObjectName(namespace).name)))
  return (object, deployment) => {
    if (object.kind === 'Namespace') return labelsEnd(object)
    return referredKinds.includes(object.kind ?? '') || listSelectingPolicies(deployment).includes(object)
  }
}

/** The fields by which a policy of Cilium or for administrators refers to other objects. */
const KINDS_BY_FIELD = { toServices: 'Service', cidrGroup: 'CiliumCIDRGroup', nodes: 'Node', Nodes: 'Node' }
