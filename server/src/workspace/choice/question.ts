/** What a question names, and which deployments have it. */

import type { AnalyzerId } from '../../analyzers/explanation.ts'
import type { Request } from '../../api/request.ts'
import { canGapHaveKind, type Gap } from '../../cluster/gap.ts'
import { type ChartDeployment, isChart } from '../charts/chart-deployment.ts'
import type { Deployment } from '../deployment.ts'
import { readObjectName } from '../kustomize/resource.ts'
import { ANYWHERE, appliedObjects, findDeployedNamespace } from './contents.ts'
import { canSelectEnd, describeEnd, listNetworkPolicies } from './policies.ts'
import { findTargetMembers, isNamedTarget, type QueryTarget } from './targets.ts'

export interface ClusterQuestion {
  /** Absent if all objects are of interest. */
  analyzer?: AnalyzerId
  targets: readonly QueryTarget[]
  /** Absent for a list. */
  request?: Request | undefined
  /** Of the charts, only those that are selected or open are listed. */
  skipsCharts?: boolean
}

/** Nothing tells where the answer is for a person, a mount, or a list that names no account or workload. */
export const isAboutEverything = ({ analyzer, targets, request }: ClusterQuestion): boolean =>
  analyzer === 'csi-driver' ||
  !targets.some(target => isProgramTarget(target) && (request !== undefined || isNamedTarget(target)))

/** A service account or pods. Their names and namespaces come from manifests, unlike those of people. */
export const isProgramTarget = ({ type }: QueryTarget): boolean => type === 'account' || type === 'pods'

export const hasAnyTarget = (deployment: Deployment, { targets }: ClusterQuestion): boolean =>
  targets.some(target => hasTarget(deployment, target))

export const hasTarget = (deployment: Deployment, target: QueryTarget): boolean =>
  findTargetMembers(target, deployment).length > 0 || (isChart(deployment) && isSelectedByLabels(target, deployment))

/** Pods that a controller starts are in no template. If a policy of a chart selects their labels, they belong to that chart. */
export function isSelectedByLabels(target: QueryTarget, chart: ChartDeployment): boolean {
  if (target.type !== 'pods' || target.labels === undefined) return false
  const end = describeEnd(target, [])
  return listNetworkPolicies(chart).some(
    policy => findDeployedNamespace(policy, chart) === ANYWHERE && canSelectEnd(policy, end, chart),
  )
}

/** Whether a gap, such as a remote chart, installs into the namespace of an account or an end. */
export function mayHaveTarget({ gaps }: Deployment, target: QueryTarget): boolean {
  const { type, namespace } = target
  if (!isProgramTarget(target) || namespace === undefined) return false
  const kinds =
    type === 'account' ? ['ServiceAccount'] : ['Pod', 'Deployment', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob']
  return gaps.some(gap => canGapHaveKind(gap, kinds) && destinationsOf(gap).includes(namespace))
}

/** The namespace in which an ApplicationSet itself lies says nothing about where it installs. */
function destinationsOf({ namespace, near = [], isClusterWide }: Gap): readonly string[] {
  if (namespace !== undefined) return [namespace]
  return isClusterWide ? [] : near
}

/**
 * Adds the objects that have an address of the request to its targets. An end that is an address can be a Service, or a
 * pod that was exported from a cluster.
 */
export function withAddressesResolved(question: ClusterQuestion, deployments: readonly Deployment[]): ClusterQuestion {
  const { request } = question
  const addresses =
    request && 'from' in request ? [request.from, request.to].flatMap(end => ('ip' in end ? end.ip : [])) : []
  if (addresses.length === 0) return question
  const owners = deployments
    .flatMap(appliedObjects)
    .filter(
      ({ kind, document }) =>
        (kind === 'Service' || kind === 'Pod') && addresses.some(ip => hasWord(document.text, ip)),
    )
  const targets = owners.map(
    (object): QueryTarget => ({
      type: 'pods',
      name: readObjectName(object).name,
      namespace: readObjectName(object).namespace || undefined,
    }),
  )
  return { ...question, targets: [...question.targets, ...targets] }
}

const hasWord = (text: string, word: string): boolean =>
  text.includes(word) && text.split(/[\s"',[\]{}]+/).includes(word)
