/**
 * Which network policies can select an end of a connection. This is a quick look at selectors that errs on the side of "yes".
 * The evaluator has the last word.
 */

import { memoizeByObject } from '../../base/memoize.ts'
import { NETWORK_POLICY_KINDS } from '../../cluster/network-policy-kinds.ts'
import { isNamespaced } from '../../objects/applied-to.ts'
import { isFinalObject, type KubernetesObject } from '../../objects/object.ts'
import { type Labels, meetsRequirement } from '../../objects/selectors.ts'
import { createReader, type StructReader } from '../../objects/struct-reader.ts'
import { deref } from '../../yaml/fields.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import type { Node } from '../../yaml/tree.ts'
import { isChart } from '../charts/chart-deployment.ts'
import { getClusterPart } from '../cluster.ts'
import type { Deployment } from '../deployment.ts'
import { readSpec, structAt } from '../gitops/kinds.ts'
import { ANYWHERE, appliedObjects, canBeSameNamespace, findDeployedNamespace } from './contents.ts'
import { type DeclaredSubject, findMatches, listDeclaredSubjects, type Subject } from './subjects.ts'

/** What is known about the pods at one end. */
export interface EndPods {
  /** It contains `ANYWHERE` if the namespace is not known. */
  namespaces: readonly string[]
  /** The labels of each workload that can be meant; none if they are not known. */
  labels: readonly Labels[]
  /** Those of the deployments that have the end. */
  deployments: readonly Deployment[]
}

/**
 * Collects the namespaces and labels that one end of a connection can have. A Service is represented by the pods that
 * it selects.
 */
export function describeEnd(subject: Subject, deployments: readonly Deployment[]): EndPods {
  const containing = deployments.filter(deployment => findMatches(subject, deployment).length > 0)
  const matches = containing.flatMap(deployment => findMatches(subject, deployment))
  const namespaces = subject.namespace === undefined ? matches.map(({ namespace }) => namespace) : [subject.namespace]
  const workloads = matches.some(({ labels }) => labels)
    ? matches
    : matches.flatMap(service => podsOfService(service, deployments))
  return {
    namespaces: namespaces.length > 0 ? namespaces : [ANYWHERE],
    labels: subject.labels
      ? [new Map(Object.entries(subject.labels))]
      : workloads.flatMap(({ labels }) => (labels ? [labels] : [])),
    deployments: containing,
  }
}

export function podsOfService(
  { selector, namespace }: DeclaredSubject,
  deployments: readonly Deployment[],
): DeclaredSubject[] {
  if (!selector || selector.size === 0) return []
  return deployments
    .flatMap(listDeclaredSubjects)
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
  if (isChart(deployment) && namespace === ANYWHERE && !end.deployments.includes(deployment))
    return requirements.some(({ operator }) => operator === 'In') && end.labels.some(isMet)
  return end.labels.length === 0 || end.labels.some(isMet)
}

/** Labels that controllers or Cilium add are in no manifest, so requirements for them are left out. */
const ADDED_LABEL =
  /^(?:reserved:|io\.kubernetes\.|io\.cilium\.|(?:batch|statefulset|apps)\.kubernetes\.io\/|job-name$|controller-|pod-template-)/

/** What a policy's selector requires of the labels of a pod. If that is not known, it requires nothing, and selects any pod. */
function podRequirements(policy: KubernetesObject) {
  // A template can choose between selectors, and a policy of Cilium can have further ones in "specs".
  if (!isFinalObject(policy) || createReader(policy.root, policy.path).given('specs')) return []
  const spec = readSpec(policy)
  return readRequirements(spec.struct('podSelector') ?? structAt(spec, 'endpointSelector'))
}

function readRequirements(selector: StructReader) {
  const requirements = [
    ...Array.from(selector.textMap('matchLabels'), ([key, value]) => ({ key, operator: 'In', values: [value] })),
    ...selector
      .structs('matchExpressions')
      .map(item => ({ key: item.text('key'), operator: item.text('operator'), values: item.texts('values') })),
  ]
  return requirements
    .map(requirement => ({ ...requirement, key: requirement.key.replace(/^(?:k8s|any):/, '') }))
    .filter(({ key, operator }) => !ADDED_LABEL.test(key) && /^(?:In|NotIn|Exists|DoesNotExist)$/.test(operator))
}

/** Whether any selector of a policy, also that of a peer, asks for one of these labels and selects them. */
export const namesLabels = (policy: KubernetesObject, labels: Labels): boolean =>
  policy
    .memo(listSelectors)
    .some(
      requirements =>
        requirements.some(({ key }) => labels.has(key)) &&
        requirements.every(requirement => meetsRequirement(labels, requirement)),
    )

/** The requirements of each selector, wherever the policy's API has it. */
function listSelectors({ root }: KubernetesObject) {
  const nodes = new Set<Node | undefined>([root])
  for (const node of nodes) {
    if (node?.type === 'mapping') for (const { value } of node.entries) nodes.add(deref(value))
    if (node?.type === 'sequence') for (const { value } of node.items) nodes.add(deref(value))
  }
  return [...nodes].flatMap(node => (node?.type === 'mapping' ? [readRequirements(createReader(node, []))] : []))
}
