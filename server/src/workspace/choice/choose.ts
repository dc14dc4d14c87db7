/** Step 2: the deployments that are about the question. */

import { isChart } from '../charts/chart-deployment.ts'
import { type Deployment, isSwitchedOn } from '../deployment.ts'
import { RBAC_KINDS } from './alternatives.ts'
import { ANYWHERE, appliedObjects, findDeployedNamespace, hasKindForAnalyzer } from './contents.ts'
import type { ListedDeployments } from './list.ts'
import { canSelectEnd, describeEnd, isInNamespace, listNetworkPolicies } from './policies.ts'
import { type ClusterQuestion, hasAnyTarget, isAboutEverything, isProgramTarget, mayHaveTarget } from './question.ts'
import { listQueryTargets } from './targets.ts'

/**
 * Returns the deployments that the user has selected, or else those that have what the question names, or else those with
 * a role or policy that can decide it. If there are none, the question gets no verdict.
 */
export function chooseDeployments(listed: ListedDeployments, question: ClusterQuestion): readonly Deployment[] {
  if (listed.selected.length > 0) return listed.selected
  const deployments = listed.deployments.filter(isSwitchedOn)
  const having = deployments.filter(
    deployment =>
      hasAnyTarget(deployment, question) || question.targets.some(target => mayHaveTarget(deployment, target)),
  )
  const isOpen = ({ files }: Deployment) => files.has(listed.openFile ?? '')
  const openCharts = deployments.filter(deployment => isOpen(deployment) && mayHaveSwitchedOff(deployment, question))
  if (having.length > 0) return [...new Set([...having, ...openCharts])]
  const deciding = deployments.filter(deployment => canDecide(deployment, question))
  const nearby = deciding.filter(deployment => isOpen(deployment) || !isOnlyInOtherNamespaces(deployment, question))
  return nearby.length > 0 ? nearby : deciding
}

/**
 * Whether a chart may have a workload or account of the question in a template that its values switch off. This is a
 * heuristic: charts name their objects after the release. Whoever edits such a chart means it, and not a rendered copy of it.
 */
function mayHaveSwitchedOff(deployment: Deployment, { targets }: ClusterQuestion): boolean {
  if (!isChart(deployment) || deployment.silent.length === 0) return false
  return targets.some(target => isProgramTarget(target) && target.name?.startsWith(`${deployment.release}-`))
}

/**
 * Whether all roles and bindings of a deployment are in namespaces that a request does not name. They cannot change its
 * answer, and a platform has thousands.
 */
function isOnlyInOtherNamespaces(deployment: Deployment, { request }: ClusterQuestion): boolean {
  if (!request || !('verb' in request) || !request.namespace) return false
  // A gap can contain a binding for any namespace, and a chart can be installed into any.
  if (deployment.gaps.length > 0 || isChart(deployment)) return false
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
