/** What a target adds to an answer: an end, a policy that can select one, a binding that applies, or what these refer to. */

import { STORAGE_KINDS } from '../../analyzers/csi-driver/reads.ts'
import { listReferredKinds } from '../../analyzers/network-policy/reads.ts'
import { createRoleTest, isAggregatedRole, ROLES_AND_BINDINGS, readRoleName } from '../../analyzers/rbac/reads.ts'
import type { Participant } from '../../analyzers/reads.ts'
import { isNamedParticipant, readLabelKeys } from '../../analyzers/reads.ts'
import { memoize, memoizeByObject } from '../../base/memoize.ts'
import type { Gap } from '../../cluster/gap.ts'
import { canScopeHold } from '../../cluster/gap.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { canBecomeText, hasPlaceholder } from '../../yaml/placeholder.ts'
import { readObjectName } from '../kustomize/resource.ts'
import type { Target } from '../target.ts'
import type { ReadTest } from './conflicts.ts'
import { ANYWHERE, appliedObjects, canBeSameNamespace, isKindRead, listPolicyKinds } from './contents.ts'
import {
  type DeclaredParticipant,
  findMatches,
  isBindingObject,
  listParticipantGroups,
  readDeclaredParticipants,
} from './participants.ts'
import { canSelectEnd, describeEnd, listNetworkPolicies, podsOfService } from './policies.ts'
import { hasAnyParticipant, type Query } from './query.ts'

/**
 * Tests whether a target adds something to an answer: it has a participant, an object that the answer reads, or a gap
 * that is in every cluster.
 */
export function createRelevanceTest(query: Query, isRead: ReadTest): (target: Target) => boolean {
  const kinds = listPolicyKinds(query.analyzer)
  return target =>
    hasAnyParticipant(target, query) ||
    appliedObjects(target).some(object => isRead(object, target)) ||
    target.gaps.some(gap => isInEveryCluster(gap) && canScopeHold(gap.scope, { kinds }))
}

/** What a rule generates, or a limit has left out, can be about the objects of any other target. */
const isInEveryCluster = ({ cause, scope }: Gap): boolean =>
  cause.type === 'generation' || cause.type === 'limit' || (cause.type === 'unread' && scope.namespaces.type === 'all')

/** Tests whether the answer to a query reads an object, if these targets are in its cluster. */
export function createReadTest(targets: readonly Target[], query: Query): ReadTest {
  const { analyzer, participants, request } = query
  if (readsAllObjects(query)) return object => isKindRead(analyzer, object)
  const matches = participants.flatMap(participant => targets.flatMap(target => findMatches(participant, target)))
  const declarations = new Set([...matches, ...matches.flatMap(service => podsOfService(service, targets))])
  const declaresParticipant = (object: KubernetesObject) =>
    object.memo(readDeclaredParticipants).some(declared => declarations.has(declared))
  if (request && 'volume' in request)
    return object => declaresParticipant(object) || STORAGE_KINDS.includes(object.kind ?? '')
  const isPolicyRead =
    analyzer === 'rbac' ? createRbacTest(targets, query) : createConnectionTest(targets, participants)
  return (object, target) => declaresParticipant(object) || isPolicyRead(object, target)
}

/** A list reads all objects of its kinds, unless it has the permissions of one user. */
export const readsAllObjects = ({ analyzer, participants, request }: Query): boolean =>
  request === undefined && !(analyzer === 'rbac' && participants.some(isNamedParticipant))

/** An answer of RBAC reads a binding for its user, a role that is bound or aggregated, and the object that the request writes. */
function createRbacTest(targets: readonly Target[], query: Query): ReadTest {
  const { request } = query
  const isBindingForUser = createBindingTest(query)
  const bindings = targets.flatMap(listBindings).filter(isBindingForUser)
  const apiRequest = request && 'verb' in request ? request : undefined
  const roleNames = [...bindings.map(readRoleName), apiRequest?.body?.roleRef?.name ?? []].flat()
  const isGranted = createRoleTest(roleNames, targets.flatMap(listAggregatedRoles))
  const namesInRequest = [apiRequest?.name, apiRequest?.body?.name].filter(Boolean)
  // Writing a role, or an object that the label-permission webhook guards, is checked against the stored one.
  const isWritten = (object: KubernetesObject) =>
    namesInRequest.includes(readObjectName(object).name) &&
    (ROLES_AND_BINDINGS.includes(object.kind ?? '') || object.apiVersion?.includes('.') === true)
  return object => isWritten(object) || isGranted(object) || isBindingForUser(object)
}

/**
 * Tests whether an object is a binding for the user of the question. A binding applies through a participant that the
 * question names, or through a group that Kubernetes adds.
 */
export function createBindingTest({ participants, request }: Query): (object: KubernetesObject) => boolean {
  const groups = new Set(listParticipantGroups(participants, request))
  const hasUnknownGroups = request !== undefined && 'verb' in request && request.hasUnknownGroups === true
  const isMeant = (declared: DeclaredParticipant) => {
    if (declared.type === 'group' && (hasUnknownGroups || groups.has(declared.name))) return true
    return (
      participants.some(
        ({ type, name, namespace = ANYWHERE }) =>
          type === declared.type &&
          name !== undefined &&
          canBecomeText(declared.name, name) &&
          canBeSameNamespace(declared.namespace, namespace),
      ) ||
      (declared.type === 'group' && hasPlaceholder(declared.name))
    )
  }
  return object => isBindingObject(object) && object.memo(readDeclaredParticipants).some(isMeant)
}

export const listBindings = memoizeByObject((target: Target) => appliedObjects(target).filter(isBindingObject))

export const listAggregatedRoles = memoizeByObject((target: Target) => appliedObjects(target).filter(isAggregatedRole))

/**
 * An answer about a connection reads a policy that can select an end, and what such a policy refers to, such as the
 * labels of a Namespace.
 */
function createConnectionTest(targets: readonly Target[], participants: readonly Participant[]): ReadTest {
  const ends = participants.map(participant => describeEnd(participant, targets))
  const listSelectingPolicies = memoize((target: Target) =>
    listNetworkPolicies(target).filter(policy => ends.some(end => canSelectEnd(policy, end, target))),
  )
  const policies = targets.flatMap(target => listSelectingPolicies(target))
  const referredKinds = policies.flatMap(listReferredKinds)
  const labelsEnd = (namespace: KubernetesObject) =>
    readLabelKeys(namespace).length > 0 &&
    ends.some(({ namespaces }) => namespaces.some(name => canBeSameNamespace(name, readObjectName(namespace).name)))
  return (object, target) => {
    if (object.kind === 'Namespace') return labelsEnd(object)
    return referredKinds.includes(object.kind ?? '') || listSelectingPolicies(target).includes(object)
  }
}
