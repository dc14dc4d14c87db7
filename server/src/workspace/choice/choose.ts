/** Step 2: the deployments that are about the question. */

import { isChart } from '../charts/chart-deployment.ts'
import { type Deployment, isSwitchedOn } from '../deployment.ts'
import { RBAC_KINDS } from './alternatives.ts'
import { ANYWHERE, appliedObjects, findDeployedNamespace, hasKindForAnalyzer } from './contents.ts'
import type { ListedDeployments } from './list.ts'
import { canSelectEnd, describeEnd, isInNamespace, listNetworkPolicies } from './policies.ts'
import { type ClusterQuestion, hasAnyTarget, isAboutEverything, mayHaveTarget } from './question.ts'
import { listQueryTargets } from './targets.ts'

/** The first line that finds any counts. If none does, there is no verdict. */
export function chooseDeployments(listed: ListedDeployments, question: ClusterQuestion): readonly Deployment[] {
  if (listed.selected.length > 0) return listed.selected
  const deployments = listed.deployments.filter(isSwitchedOn)
  const having = deployments.filter(
    deployment =>
      hasAnyTarget(deployment, question) || question.targets.some(target => mayHaveTarget(deployment, target)),
  )
  if (having.length > 0) return having
  const deciding = deployments.filter(deployment => canDecide(deployment, question))
  const isOpen = ({ files }: Deployment) => files.has(listed.openFile ?? '')
  const nearby = deciding.filter(deployment => isOpen(deployment) || !isOnlyElsewhere(deployment, question))
  return nearby.length > 0 ? nearby : deciding
}

/** Roles and bindings of other namespaces cannot change the answer to a request, and a platform has thousands. */
function isOnlyElsewhere(deployment: Deployment, { request }: ClusterQuestion): boolean {
  if (!request || !('verb' in request) || !request.namespace || deployment.gaps.length > 0 || isChart(deployment))
    return false
  const places = listQueryTargets(request).map(({ namespace }) => namespace)
  return appliedObjects(deployment)
    .filter(({ kind = '' }) => RBAC_KINDS.includes(kind))
    .every(object => ![ANYWHERE, request.namespace, ...places].includes(findDeployedNamespace(object, deployment)))
}

function canDecide(deployment: Deployment, question: ClusterQuestion): boolean {
  const { analyzer, targets } = question
  if (isAboutEverything(question)) return deployment.gaps.length > 0 || hasKindForAnalyzer(analyzer, deployment)
  if (analyzer === 'rbac') return targets.some(({ namespace }) => hasRbacIn(namespace, deployment))
  const ends = targets.map(target => describeEnd(target, []))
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
