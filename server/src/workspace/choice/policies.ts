/**
 * Which network policies can select an end of a connection. This is a quick look at selectors that errs on the side of "yes".
 * The evaluator has the last word.
 */

import { memoizeByObject } from '../../base/memoize.ts'
import { NETWORK_POLICY_KINDS } from '../../cluster/network-policy-kinds.ts'
import { isNamespaced } from '../../objects/applied-to.ts'
import { isFinal, type KubernetesObject } from '../../objects/object.ts'
import { type Labels, meets } from '../../objects/selectors.ts'
import { readerOf } from '../../objects/struct-reader.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { isChart } from '../charts/chart-deployment.ts'
import { partOf } from '../cluster.ts'
import type { Deployment } from '../deployment.ts'
import { specOf, structAt } from '../gitops/kinds.ts'
import { ANYWHERE, appliedObjects, canBeSame, namespaceIn } from './contents.ts'
import { type Member, membersFor, membersOf, type QueryTarget } from './targets.ts'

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

export function describeEnd(target: QueryTarget, deployments: readonly Deployment[]): EndPods {
  const homes = deployments.filter(deployment => hasMember(deployment, target))
  const members = homes.flatMap(deployment => membersFor(target, deployment))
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

const hasMember = (deployment: Deployment, target: QueryTarget): boolean => membersFor(target, deployment).length > 0

export function podsOfService({ selector, namespace }: Member, deployments: readonly Deployment[]): Member[] {
  if (!selector || selector.size === 0) return []
  return deployments
    .flatMap(membersOf)
    .filter(
      pods =>
        canBeSame(pods.namespace, namespace) && [...selector].every(([key, value]) => pods.labels?.get(key) === value),
    )
}

export const policiesIn = memoizeByObject((deployment: Deployment): KubernetesObject[] =>
  appliedObjects(deployment).filter(
    object => NETWORK_POLICY_KINDS.includes(object.kind ?? '') || partOf(object).otherPolicies.length > 0,
  ),
)

/** Whether the files put a policy into one of these namespaces. */
export const isInNamespace = (
  policy: KubernetesObject,
  namespaces: readonly string[],
  deployment: Deployment,
): boolean => namespaceIn(policy, deployment) !== ANYWHERE && namespaces.includes(namespaceIn(policy, deployment))

/**
 * A policy without a namespace can be in any. But most charts have policies, so one of them only counts for pods whose labels
 * it names.
 */
export function canSelect(policy: KubernetesObject, end: EndPods, deployment: Deployment): boolean {
  if (!policy.memo(isNamespaced) || policy.kind === 'GlobalNetworkPolicy') return true
  const namespace = namespaceIn(policy, deployment)
  if (!end.namespaces.some(place => canBeSame(place, namespace))) return false
  const requirements = policy.memo(podRequirements)
  const isMet = (labels: Labels) =>
    [...labels].flat().some(hasPlaceholder) || requirements.every(requirement => meets(labels, requirement))
  if (isChart(deployment) && namespace === ANYWHERE && !end.homes.includes(deployment))
    return requirements.some(({ operator }) => operator === 'In') && end.labels.some(isMet)
  return end.labels.length === 0 || end.labels.some(isMet)
}

/** Labels that controllers or Cilium add are in no manifest, so requirements for them are left out. */
const ADDED_LABEL =
  /^(?:reserved:|io\.kubernetes\.|io\.cilium\.|(?:batch|statefulset|apps)\.kubernetes\.io\/|job-name$|controller-|pod-template-)/

function podRequirements(policy: KubernetesObject) {
  const spec = specOf(policy)
  const selector = spec.struct('podSelector') ?? structAt(spec, 'endpointSelector')
  const requirements = [
    ...Array.from(selector.textMap('matchLabels'), ([key, value]) => ({ key, operator: 'In', values: [value] })),
    ...selector
      .structs('matchExpressions')
      .map(item => ({ key: item.text('key'), operator: item.text('operator'), values: item.texts('values') })),
  ]
  // A template can choose between selectors, and a policy of Cilium can have further ones in "specs".
  if (!isFinal(policy) || readerOf(policy.root, policy.path).given('specs')) return []
  return requirements
    .map(requirement => ({ ...requirement, key: requirement.key.replace(/^(?:k8s|any):/, '') }))
    .filter(({ key, operator }) => !ADDED_LABEL.test(key) && /^(?:In|NotIn|Exists|DoesNotExist)$/.test(operator))
}
