import { once } from '../../../base/memoize.ts'
import { NAMESPACE_NAME_LABEL } from '../../../kubernetes/names.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { type LabelSelector, type Labels, selectsLabels } from '../../../objects/selectors.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { namespaceOfPolicy } from '../model/defaults.ts'
import { policyApiOf } from '../model/kinds.ts'
import type { NetworkPolicy, Peer } from '../model/model.ts'
import {
  CLUSTER_WIDE,
  type IndexedPolicy,
  isTemplatedSelector,
  namespacesWithPolicies,
  type PolicyIndex,
} from './policies.ts'

/** The namespaces that policies mention. Used to resolve an end for which the request gives no namespace. */
export interface PolicyPlaces {
  /** The namespaces that have policies. */
  namespaces: readonly string[]
  /** Whether a namespaceSelector selects this namespace by its name. */
  isSelectedByName(namespace: string): boolean
  /** The namespaces in which a podSelector asks for these labels. */
  findNamespacesSelecting(labels: Labels): string[]
  /** `listPodsByLabelValue` for all policies. */
  findPodsByLabelValue(value: string): LabeledPods[]
}

/** Pods that a selector describes. `namespace` is undefined unless it names exactly one. */
interface LabeledPods {
  namespace: string | undefined
  labels: Labels
}

/**
 * Creates the lookups for guessing a namespace that a request omits, such as which namespaces have policies for
 * app=web. The policies are read lazily, because most requests give both namespaces.
 */
export function indexPolicyPlaces(
  objects: readonly KubernetesObject[],
  read: (object: KubernetesObject) => NetworkPolicy,
  index: PolicyIndex,
): PolicyPlaces {
  const getPolicies = once(() => objects.filter(object => policyApiOf(object) === 'kubernetes').map(read))
  const namespaces = namespacesWithPolicies(objects).filter(name => !hasPlaceholder(name))
  return {
    namespaces,
    findPodsByLabelValue: value =>
      listPodsByLabelValue(value, [
        ...namespaces.flatMap(name => index.inNamespace(name)),
        ...index.adminAndCiliumPolicies,
      ]),
    isSelectedByName: namespace =>
      getPolicies()
        .flatMap(listPeers)
        .some(({ namespaceSelector }) => namespaceSelector && listSelectedNames(namespaceSelector).includes(namespace)),
    findNamespacesSelecting(labels) {
      const asksForLabels = (selector: LabelSelector) =>
        selector.matchLabels.size > 0 && selectsLabels(selector, labels)
      const policies = getPolicies().filter(policy => listLocalPodSelectors(policy).some(asksForLabels))
      return [...new Set(policies.map(namespaceOfPolicy))].filter(name => !hasPlaceholder(name))
    },
  }
}

/** Lists the pods that policies select, and then their peers, that have a label with this value: role=db for "db". */
export function listPodsByLabelValue(value: string, policies: readonly IndexedPolicy[]): LabeledPods[] {
  const selectors = [
    ...policies.map(({ namespace, policy }) => ({
      namespace,
      podSelector: policy.podSelector,
      namespaceSelector: policy.extension?.namespaceSelector,
    })),
    ...policies.flatMap(({ namespace, policy }) => listPeers(policy).map(peer => ({ namespace, ...peer }))),
  ]
  return selectors.flatMap(({ namespace, podSelector, namespaceSelector }) => {
    const labels = listRequiredLabels(podSelector)
    if (![...labels.values()].includes(value)) return []
    if (namespaceSelector) return { labels, namespace: listRequiredLabels(namespaceSelector).get(NAMESPACE_NAME_LABEL) }
    return { labels, namespace: namespace === CLUSTER_WIDE || hasPlaceholder(namespace) ? undefined : namespace }
  })
}

export const listRequiredLabels = (selector: LabelSelector | undefined): Labels =>
  selector && !isTemplatedSelector(selector) ? selector.matchLabels : new Map()

const listPeers = ({ ingress, egress }: NetworkPolicy): Peer[] => [...ingress, ...egress].flatMap(rule => rule.peers)

/** The selectors for pods in the policy's own namespace. */
const listLocalPodSelectors = (policy: NetworkPolicy): LabelSelector[] => [
  policy.podSelector,
  ...listPeers(policy).flatMap(({ podSelector, namespaceSelector }) => (namespaceSelector ? [] : (podSelector ?? []))),
]

function listSelectedNames({ matchLabels, matchExpressions }: LabelSelector): string[] {
  const listed = matchExpressions.filter(({ key }) => key === NAMESPACE_NAME_LABEL).flatMap(({ values }) => values)
  return [matchLabels.get(NAMESPACE_NAME_LABEL) ?? [], listed].flat()
}
