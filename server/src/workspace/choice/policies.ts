/**
 * Which network policies can select an end of a connection. This is a quick look at selectors that errs on the side of "yes".
 * The evaluator has the last word.
 */

import { memoizeByObject } from '../../base/memoize.ts'
import { NETWORK_POLICY_KINDS } from '../../cluster/network-policy-kinds.ts'
import { isNamespaced } from '../../objects/applied-to.ts'
import { isFinalObject, type KubernetesObject } from '../../objects/object.ts'
import { type Labels, meetsRequirement } from '../../objects/selectors.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { isChart } from '../charts/chart-deployment.ts'
import { getClusterPart } from '../cluster.ts'
import type { Deployment } from '../deployment.ts'
import { readSpec, structAt } from '../gitops/kinds.ts'
import { ANYWHERE, appliedObjects, canBeSameNamespace, findDeployedNamespace } from './contents.ts'
import { findTargetMembers, listDeploymentMembers, type Member, type QueryTarget } from './targets.ts'

/** What is known about the pods at one end. */
export interface EndPods {
  /** It contains `ANYWHERE` if the namespace is not known. */
  namespaces: readonly string[]
  /** The labels of each workload that can be meant; none if they are not known. */
  labels: readonly Labels[]
  /** Those of the deployments that have the end. */
  homes: readonly Deployment[]
  /** The workloads or Services that the end names. */
  members: readonly Member[]
}

/**
 * Collects the namespaces and labels that one end of a connection can have. A Service is represented by the pods that
 * it selects.
 */
export function describeEnd(target: QueryTarget, deployments: readonly Deployment[]): EndPods {
  const homes = deployments.filter(deployment => hasMember(deployment, target))
  const members = homes.flatMap(deployment => findTargetMembers(target, deployment))
  const namespaces = target.namespace === undefined ? members.map(({ namespace }) => namespace) : [target.namespace]
  const workloads = members.some(({ labels }) => labels)
    ? members
    : members.flatMap(service => podsOfService(service, deployments))
  return {
    namespaces: namespaces.length > 0 ? namespaces : [ANYWHERE],
    labels: target.labels
      ? [new Map(Object.entries(target.labels))]
      : workloads.flatMap(({ labels }) => (labels ? [labels] : [])),
    homes,
    members,
  }
}

const hasMember = (deployment: Deployment, target: QueryTarget): boolean =>
  findTargetMembers(target, deployment).length > 0

export function podsOfService({ selector, namespace }: Member, deployments: readonly Deployment[]): Member[] {
  if (!selector || selector.size === 0) return []
  return deployments
    .flatMap(listDeploymentMembers)
    .filter(
      pods =>
        canBeSameNamespace(pods.namespace, namespace) &&
        [...selector].every(([key, value]) => pods.labels?.get(key) === value),
    )
}

export const listNetworkPolicies = memoizeByObject((deployment: Deployment): KubernetesObject[] =>
  appliedObjects(deployment).filter(
    object => NETWORK_POLICY_KINDS.includes(object.kind ?? '') || getClusterPart(object).otherPolicies.length > 0,
  ),
)

/** Whether the files put a policy into one of these namespaces. */
export const isInNamespace = (
  policy: KubernetesObject,
  namespaces: readonly string[],
  deployment: Deployment,
): boolean =>
  findDeployedNamespace(policy, deployment) !== ANYWHERE &&
  namespaces.includes(findDeployedNamespace(policy, deployment))

/**
 * Whether a policy can select the pods at one end of a connection. A policy without a namespace can be in any. But most
 * charts have policies, so one of them only counts for pods whose labels it names.
 */
export function canSelectEnd(policy: KubernetesObject, end: EndPods, deployment: Deployment): boolean {
  if (!policy.memo(isNamespaced) || policy.kind === 'GlobalNetworkPolicy') return true
  const namespace = findDeployedNamespace(policy, deployment)
  if (!end.namespaces.some(place => canBeSameNamespace(place, namespace))) return false
  const requirements = policy.memo(podRequirements)
  const isMet = (labels: Labels) =>
    [...labels].flat().some(hasPlaceholder) || requirements.every(requirement => meetsRequirement(labels, requirement))
  if (isChart(deployment) && namespace === ANYWHERE && !end.homes.includes(deployment))
    return requirements.some(({ operator }) => operator === 'In') && end.labels.some(isMet)
  return end.labels.length === 0 || end.labels.some(isMet)
}

/** Labels that controllers or Cilium add are in no manifest, so requirements for them are left out. */
const ADDED_LABEL =
  /^(?:reserved:|io\.kubernetes\.|io\.cilium\.|(?:batch|statefulset|apps)\.kubernetes\.io\/|job-name$|controller-|pod-template-)/

/** What a policy's selector requires of the labels of a pod. If that is not known, it requires nothing, and selects any pod. */
function podRequirements(policy: KubernetesObject) {
  const spec = readSpec(policy)
  const selector = spec.struct('podSelector') ?? structAt(spec, 'endpointSelector')
  const requirements = [
    ...Array.from(selector.textMap('matchLabels'), ([key, value]) => ({ key, operator: 'In', values: [value] })),
    ...selector
      .structs('matchExpressions')
      .map(item => ({ key: item.text('key'), operator: item.text('operator'), values: item.texts('values') })),
  ]
  // A template can choose between selectors, and a policy of Cilium can have further ones in "specs".
  if (!isFinalObject(policy) || createReader(policy.root, policy.path).given('specs')) return []
  return requirements
    .map(requirement => ({ ...requirement, key: requirement.key.replace(/^(?:k8s|any):/, '') }))
    .filter(({ key, operator }) => !ADDED_LABEL.test(key) && /^(?:In|NotIn|Exists|DoesNotExist)$/.test(operator))
}
