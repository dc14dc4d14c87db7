/** Step 2: the deployments that are about the question. */

import { ROLES_AND_BINDINGS } from '../../analyzers/rbac/reads.ts'
import { isChart } from '../charts/chart-deployment.ts'
import { type Deployment, isSwitchedOn } from '../deployment.ts'
import { ANYWHERE, appliedObjects, findDeployedNamespace, isKindRead } from './contents.ts'
import type { ListedDeployments } from './list.ts'
import { canSelectEnd, describeEnd, isInNamespace, listNetworkPolicies } from './policies.ts'
import { hasAnySubject, isAboutEverything, mayHaveSubject, type Query } from './query.ts'
import { listSubjects } from './subjects.ts'

/**
 * Returns the deployments that the user has selected, or else those that have what the question names, or else those with
 * a role or policy that can decide it. If there are none, the question gets no verdict.
 */
export function chooseDeployments(listed: ListedDeployments, query: Query): readonly Deployment[] {
  if (listed.selected.length > 0) return listed.selected
  const deployments = listed.deployments.filter(isSwitchedOn)
  const having = deployments.filter(
    deployment =>
      hasAnySubject(deployment, query) || query.subjects.some(subject => mayHaveSubject(deployment, subject)),
  )
  if (having.length > 0) return having
  const isOpen = ({ files }: Deployment) => files.has(listed.openFile ?? '')
  const deciding = deployments.filter(deployment => canDecide(deployment, query))
  const nearby = deciding.filter(deployment => isOpen(deployment) || !isOnlyInOtherNamespaces(deployment, query))
  return nearby.length > 0 ? nearby : deciding
}

/**
 * Whether all roles and bindings of a deployment are in namespaces that a request does not name. They cannot change its
 * answer, and a platform has thousands.
 */
function isOnlyInOtherNamespaces(deployment: Deployment, { request }: Query): boolean {
  if (!request || !('verb' in request) || !request.namespace) return false
  // A gap can contain a binding for any namespace, and a chart can be installed into any.
  if (deployment.gaps.length > 0 || isChart(deployment)) return false
  const places = listSubjects(request).map(({ namespace }) => namespace)
  return appliedObjects(deployment)
    .filter(({ kind = '' }) => ROLES_AND_BINDINGS.includes(kind))
    .every(object => ![ANYWHERE, request.namespace, ...places].includes(findDeployedNamespace(object, deployment)))
}

function canDecide(deployment: Deployment, query: Query): boolean {
  const { analyzer, subjects } = query
  if (isAboutEverything(query))
    return deployment.gaps.length > 0 || appliedObjects(deployment).some(object => isKindRead(analyzer, object))
  if (analyzer === 'rbac') return subjects.some(({ namespace }) => hasRbacIn(namespace, deployment))
  const ends = subjects.map(subject => describeEnd(subject, []))
  return listNetworkPolicies(deployment).some(policy =>
    ends.some(end => canSelectEnd(policy, end, deployment) || isInNamespace(policy, end.namespaces, deployment)),
  )
}

/** A role or binding without a namespace can be in any, except in a chart: the question tells nothing about its release. */
function hasRbacIn(namespace: string | undefined, deployment: Deployment): boolean {
  return appliedObjects(deployment).some(object => {
    if (object.kind !== 'Role' && object.kind !== 'RoleBinding') return false
    const place = findDeployedNamespace(object, deployment)
    return place === namespace || (place === ANYWHERE && !isChart(deployment))
  })
}
