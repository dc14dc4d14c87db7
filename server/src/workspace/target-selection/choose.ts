/** Step 2: the targets that are about the question. */

import { ROLES_AND_BINDINGS } from '../../analyzers/rbac/reads.ts'
import { isChart } from '../charts/chart-target.ts'
import { isEnabled, type Target } from '../target.ts'
import { ANYWHERE, appliedObjects, findDeployedNamespace, isKindRead } from './contents.ts'
import type { ListedTargets } from './list.ts'
import { listParticipants } from './participants.ts'
import { canSelectEnd, describeEnd, isInNamespace, listNetworkPolicies } from './policies.ts'
import { hasAnyParticipant, isAboutEverything, mayHaveParticipant, type Query } from './query.ts'

/**
 * Returns the targets that the user has selected, or else those that have what the question names, or else those with
 * a role or policy that can decide it. If there are none, the question gets no verdict.
 */
export function chooseTargets(listed: ListedTargets, query: Query): readonly Target[] {
  if (listed.selected.length > 0) return listed.selected
  const targets = listed.targets.filter(isEnabled)
  const having = targets.filter(
    target =>
      hasAnyParticipant(target, query) ||
      query.participants.some(participant => mayHaveParticipant(target, participant)),
  )
  if (having.length > 0) return having
  const isOpen = ({ files }: Target) => files.has(listed.openFile ?? '')
  const deciding = targets.filter(target => canDecide(target, query))
  const nearby = deciding.filter(target => isOpen(target) || !isOnlyInOtherNamespaces(target, query))
  return nearby.length > 0 ? nearby : deciding
}

/**
 * Whether all roles and bindings of a target are in namespaces that a request does not name. They cannot change its
 * answer, and a platform has thousands.
 */
function isOnlyInOtherNamespaces(target: Target, { request }: Query): boolean {
  if (!request || !('verb' in request) || !request.namespace) return false
  // A gap can contain a binding for any namespace, and a chart can be installed into any.
  if (target.gaps.length > 0 || isChart(target)) return false
  const places = listParticipants(request).map(({ namespace }) => namespace)
  return appliedObjects(target)
    .filter(({ kind = '' }) => ROLES_AND_BINDINGS.includes(kind))
    .every(object => ![ANYWHERE, request.namespace, ...places].includes(findDeployedNamespace(object, target)))
}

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

/** A role or binding without a namespace can be in any, except in a chart: the question tells nothing about its release. */
function hasRbacIn(namespace: string | undefined, target: Target): boolean {
  return appliedObjects(target).some(object => {
    if (object.kind !== 'Role' && object.kind !== 'RoleBinding') return false
    const place = findDeployedNamespace(object, target)
    return place === namespace || (place === ANYWHERE && !isChart(target))
  })
}
