/** What a question names, and which targets have it. */

import type { AnalyzerId } from '../../analyzers/explanation.ts'
import type { Participant } from '../../analyzers/reads.ts'
import { isNamedParticipant } from '../../analyzers/reads.ts'
import type { Request } from '../../api/request.ts'
import { canScopeHold } from '../../cluster/gap.ts'
import { formatIp, parseIp } from '../../kubernetes/ip.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { type ChartTarget, isChart } from '../charts/chart-target.ts'
import { getClusterPart } from '../cluster.ts'
import { readObjectName } from '../kustomize/resource.ts'
import type { Target } from '../target.ts'
import { ANYWHERE, appliedObjects, findDeployedNamespace, isAssumedNamespace } from './contents.ts'
import { findMatches } from './participants.ts'
import { canSelectEnd, describeEnd, listNetworkPolicies } from './policies.ts'

export interface Query {
  /** Absent if all objects are of interest. */
  analyzer?: AnalyzerId
  participants: readonly Participant[]
  /** Absent for a list. */
  request?: Request | undefined
  /** Of the charts, only those that are selected or open are listed. */
  skipsCharts?: boolean
}

/** Nothing tells where the answer is for a person, a mount, or a list that names no account or workload. */
export const isAboutEverything = ({ analyzer, participants, request }: Query): boolean =>
  analyzer === 'csi-driver' ||
  !participants.some(
    participant => isAccountOrPods(participant) && (request !== undefined || isNamedParticipant(participant)),
  )

/** A service account or pods. Their names and namespaces come from manifests, unlike those of people. */
export const isAccountOrPods = ({ type }: Participant): boolean => type === 'account' || type === 'pods'

export const hasAnyParticipant = (target: Target, { participants }: Query): boolean =>
  participants.some(participant => hasParticipant(target, participant))

export const hasParticipant = (target: Target, participant: Participant): boolean =>
  findMatches(participant, target).length > 0 || (isChart(target) && isSelectedByLabels(participant, target))

/** Whether a binding of the target names this account. */
export function bindsAccount(target: Target, participant: Participant): boolean {
  return participant.type === 'account' && findMatches(participant, target).some(({ isBound }) => isBound)
}

/** Whether the files say that the participant is in its namespace. The namespace of a release is only assumed. */
export const hasInWrittenNamespace = (target: Target, participant: Participant): boolean =>
  findMatches(participant, target).some(
    ({ namespace }) => namespace !== ANYWHERE && !isAssumedNamespace(namespace, target),
  )

/** Pods that a controller starts are in no template. If a policy of a chart selects their labels, they belong to that chart. */
export function isSelectedByLabels(participant: Participant, chart: ChartTarget): boolean {
  if (participant.type !== 'pods' || participant.labels === undefined) return false
  const end = describeEnd(participant, [])
  return listNetworkPolicies(chart).some(
    policy => findDeployedNamespace(policy, chart) === ANYWHERE && canSelectEnd(policy, end, chart),
  )
}

/** Whether a gap, such as a remote chart, installs into the namespace of an account or an end. */
export function mayHaveParticipant({ gaps }: Target, participant: Participant): boolean {
  const { type, namespace } = participant
  if (!isAccountOrPods(participant) || namespace === undefined) return false
  const kinds =
    type === 'account' ? ['ServiceAccount'] : ['Pod', 'Deployment', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob']
  // A gap that can be anywhere says nothing about where it installs.
  return gaps.some(
    ({ scope }) =>
      ['destination', 'nearby'].includes(scope.namespaces.type) &&
      canScopeHold(scope, { kinds, namespaces: [namespace] }),
  )
}

/**
 * Adds the objects that have an address of the request to its participants. An end that is an address can be a Service, or a
 * pod that was exported from a cluster.
 */
export function withAddressesResolved(query: Query, targets: readonly Target[]): Query {
  const { request } = query
  const parsed =
    request && 'from' in request
      ? [request.from, request.to].flatMap(end => ('ip' in end ? (parseIp(end.ip) ?? []) : []))
      : []
  const addresses = parsed.map(formatIp)
  if (addresses.length === 0) return query
  const hasAddress = (object: KubernetesObject) => {
    const { services, workloads } = getClusterPart(object)
    const ownAddresses = [
      ...services.flatMap(service => service.addresses),
      ...workloads.flatMap(({ podIPs }) => podIPs),
    ]
    return ownAddresses.some(address => addresses.includes(formatIp(address)))
  }
  const owners = targets
    .flatMap(appliedObjects)
    .filter(object => (object.kind === 'Service' || object.kind === 'Pod') && hasAddress(object))
  const participants = owners.map(
    (object): Participant => ({
      type: 'pods',
      name: readObjectName(object).name,
      namespace: readObjectName(object).namespace || undefined,
    }),
  )
  return { ...query, participants: [...query.participants, ...participants] }
}
