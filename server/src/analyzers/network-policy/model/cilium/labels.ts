/** The labels that Cilium gives a pod, and how its selectors name them (pkg/k8s/labels.go in Cilium 1.20). */
import { CILIUM_NAMESPACE_LABEL_PREFIX, NAMESPACE_NAME_LABEL } from '../../../../kubernetes/names.ts'
import {
  createEqualsRequirement,
  type LabelSelector,
  meetsRequirement,
  type SelectorRequirement,
} from '../../../../objects/selectors.ts'
import { allHold, holdsOnlyIf, type Truth } from '../../../contract/truth.ts'

export const NAMESPACE_KEY = 'io.kubernetes.pod.namespace'

/** Converts the key of a namespace's label to the key with which an endpoint selector tests it. */
export const toCiliumNamespaceKey = (key: string): string =>
  `k8s:${key === NAMESPACE_NAME_LABEL ? NAMESPACE_KEY : CILIUM_NAMESPACE_LABEL_PREFIX + key}`
export const ACCOUNT_KEY = 'io.cilium.k8s.policy.serviceaccount'
const CLUSTER_KEY = 'io.cilium.k8s.policy.cluster'

/** Cilium drops a pod's own labels with these prefixes (pkg/labelsfilter/filter.go). */
const DROPPED = [
  'io.kubernetes',
  'kubernetes.io',
  'k8s.io',
  'io.cilium.k8s',
  'topology.kubernetes.io',
  'annotation',
  'statefulset.kubernetes.io/pod-name',
  'apps.kubernetes.io/pod-index',
  'pod-template-hash',
  'pod-template-generation',
  'controller-revision-hash',
  'controller-uid',
  'batch.kubernetes.io/controller-uid',
  'batch.kubernetes.io/job-completion-index',
]

export const isDroppedByCilium = (key: string): boolean =>
  key !== ACCOUNT_KEY && DROPPED.some(prefix => key.startsWith(prefix))

/** A Cilium selector, split into conditions on the pod, the namespace, the entity and the cluster. */
interface EndpointSelector {
  podSelector: LabelSelector
  /** undefined if the selector has no condition on the namespace. */
  namespaceSelector: LabelSelector | undefined
  /** The entity that a key such as "reserved:host" selects. */
  entity: string | undefined
  /** The conditions on the name of the cluster. */
  when: Truth
  /** A condition only holds because the cluster is assumed to have the default name. */
  assumesClusterName: boolean
}

/**
 * Splits a Cilium endpoint selector by its keys into pod labels, namespace labels, a reserved entity ("reserved:host"),
 * and a condition on the cluster's name (`when`).
 */
export function splitEndpointSelector(selector: LabelSelector): EndpointSelector {
  const clusterSelector = mapSelectorKeys(selector, key => (key === CLUSTER_KEY ? key : undefined))
  const entitySelector = mapSelectorKeys(selector, key =>
    key.startsWith('reserved:') ? key.slice('reserved:'.length) : undefined,
  )
  const entity = listRequirements(entitySelector).find(
    ({ operator }) => operator === 'In' || operator === 'Exists',
  )?.key
  const namespaceSelector = mapSelectorKeys(selector, namespaceKeyOf)
  const isPodLabel = (key: string) => key !== CLUSTER_KEY && namespaceKeyOf(key) === undefined
  return {
    podSelector: mapSelectorKeys(selector, key => (isPodLabel(key) ? key : undefined)),
    namespaceSelector: listRequirements(namespaceSelector).length > 0 ? namespaceSelector : undefined,
    entity,
    when: allHold(listRequirements(clusterSelector).map(matchClusterName)),
    assumesClusterName: listRequirements(clusterSelector).some(({ operator }) => operator !== 'Exists'),
  }
}

function namespaceKeyOf(key: string): string | undefined {
  if (key === NAMESPACE_KEY) return NAMESPACE_NAME_LABEL
  return key.startsWith(CILIUM_NAMESPACE_LABEL_PREFIX) ? key.slice(CILIUM_NAMESPACE_LABEL_PREFIX.length) : undefined
}

const DEFAULT_CLUSTER = new Map([[CLUSTER_KEY, 'default']])

/**
 * Evaluates a requirement on the cluster's name, which is assumed to be Cilium's default. A requirement for another name
 * suggests that a cluster has that name, so it is conditional instead of false.
 */
function matchClusterName(requirement: SelectorRequirement): Truth {
  const { operator, values } = requirement
  if (meetsRequirement(DEFAULT_CLUSTER, requirement)) return true
  if (operator !== 'In' && operator !== 'NotIn') return false
  const holds = `the cluster is ${operator === 'In' ? '' : 'not '}named ${values.join(' or ')}`
  return holdsOnlyIf("Cilium's name for the cluster", holds, true)
}

const listRequirements = ({ matchLabels, matchExpressions }: LabelSelector): SelectorRequirement[] => [
  ...Array.from(matchLabels, ([key, value]) => createEqualsRequirement(key, value)),
  ...matchExpressions,
]

/** Strips the source prefix "k8s:" or "any:", which does not change the meaning of a key. */
export const withoutSource = (key: string): string =>
  key.startsWith('k8s:') || key.startsWith('any:') ? key.slice(4) : key

/** Maps the selector's keys with `rename`, and drops the conditions for which it returns undefined. */
function mapSelectorKeys(selector: LabelSelector, rename: (key: string) => string | undefined): LabelSelector {
  const matchLabels = new Map<string, string>()
  const matchExpressions = selector.matchExpressions.flatMap(requirement => {
    const key = rename(withoutSource(requirement.key))
    return key === undefined ? [] : { ...requirement, key }
  })
  for (const [originalKey, value] of selector.matchLabels) {
    const key = rename(withoutSource(originalKey))
    if (key === undefined) continue
    if (matchLabels.has(key)) matchExpressions.push({ ...createEqualsRequirement(key, value), path: selector.path })
    else matchLabels.set(key, value)
  }
  return { ...selector, matchLabels, matchExpressions }
}
