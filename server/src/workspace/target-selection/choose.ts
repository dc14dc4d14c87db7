/** Step 2 of target selection: chooses the targets that a query is about. */

import { ROLES_AND_BINDINGS } from '../../analyzers/rbac/reads.ts'
import { isChart } from '../charts/chart-target.ts'
import { isEnabled, type Target } from '../target.ts'
import { ANYWHERE, appliedObjects, findDeployedNamespace, isKindRead } from './contents.ts'
import type { ListedTargets } from './list.ts'
import { listParticipants } from './participants.ts'
import { canSelectEnd, describeEnd, isInNamespace, listNetworkPolicies } from './policies.ts'
import { hasAnyParticipant, isAboutEverything, mayHaveParticipant, type Query } from './query.ts'

/**
 * Returns the first non-empty list among: the targets that the user selected, the targets that have or may have a
 * participant, and the targets with a role or policy that can decide the query. If all are empty, the query gets no
 * verdict.
 */
export function chooseTargets(listed: ListedTargets, query: Query): readonly Target[] {
  if (listed.selected.length > 0) return listed.selected
  const targets = listed.targets.filter(isEnabled)
  const withParticipant = targets.filter(
    target =>
      hasAnyParticipant(target, query) ||
      query.participants.some(participant => mayHaveParticipant(target, participant)),
  )
  if (withParticipant.length > 0) return withParticipant
  const isOpen = ({ files }: Target) => files.has(listed.openFile ?? '')
  const deciding = targets.filter(target => canDecide(target, query))
  const nearby = deciding.filter(target => isOpen(target) || !isOnlyInOtherNamespaces(target, query))
  return nearby.length > 0 ? nearby : deciding
}

/**
 * Checks whether all of a target's roles and bindings are in namespaces that the request does not name. Such targets
 * cannot change the answer, and a platform repository can have thousands.
 */
function isOnlyInOtherNamespaces(target: Target, { request }: Query): boolean {
  if (!request || !('verb' in request) || !request.namespace) return false
  // A gap can contain a binding for any namespace, and a chart can be installed in any namespace.
  if (target.gaps.length > 0 || isChart(target)) return false
  const places = listParticipants(request).map(({ namespace }) => namespace)
  return appliedObjects(target)
    .filter(({ kind = '' }) => ROLES_AND_BINDINGS.includes(kind))
    .every(object => ![ANYWHERE, request.namespace, ...places].includes(findDeployedNamespace(object, target)))
}

/** Checks whether a target that has no participant still has roles, bindings or policies that can decide the query. */
function canDecide(target: Target, query: Query): boolean {
  const { analyzer, participants } = query
  if (isAboutEverything(query))
    return target.gaps.length > 0 || appliedObjects(target).some(object => isKindRead(analyzer, object))
  if (analyzer === 'rbac') return participants.some(({ namespace }) => hasRbacIn(namespace, target))
  const ends = participants.map(participant => describeEnd(participant, []))
  return listNetworkPolicies(target).some(policy =>
    ends.some(end => canSelectEnd(policy, end, target) || isInNamespace(policy, end.namespaces, target)),
  )
}

/**
 * Checks whether a target has a Role or RoleBinding in a namespace. An object without a namespace counts, except in a
 * chart, because nothing in the query suggests that the chart is installed there.
 */
function hasRbacIn(namespace: string | undefined, target: Target): boolean {
  return appliedObjects(target).some(object => {
    if (object.kind !== 'Role' && object.kind !== 'RoleBinding') return false
    const place = findDeployedNamespace(object, target)
    return place === namespace || (place === ANYWHERE && !isChart(target))
  })
}
