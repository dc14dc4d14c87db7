/** Creates placeholders for pods that are in no file, inferred from selectors and namespaces. */

import { distinctBy } from '../../../base/distinct-by.ts'
import { NAMESPACE_NAME_LABEL, RELEASE_KEYS } from '../../../kubernetes/names.ts'
import { FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import { isTemplateOutput } from '../../../objects/object.ts'
import { holdsAsWritten } from '../../contract/truth.ts'
import { formatNamespaceName } from '../../shared/quoting.ts'
import { stableLabels } from '../allow/selectors.ts'
import { createPodEndpoint, type Endpoint, type PodEndpoint } from '../evaluate/endpoint.ts'
import { matchPeer } from '../evaluate/peer.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import { allPolicyRules } from '../model/parts.ts'
import { createPodForPeer, createPolicySelectorPeer, splitPeerByValue } from '../reach/unseen-peers.ts'

export interface UnseenPod {
  pod: PodEndpoint
  /** Set if the placeholder was inferred from a selector. Tests that selector against another pod. */
  selects?: (pod: PodEndpoint) => boolean
  /** The first policy with that selector. */
  namedBy?: IndexedPolicy
}

/**
 * Creates placeholders for pods that are in no file: one for each selector that no known pod matches, or that is wider
 * than an end of the request of `allow`, and one without labels for each namespace. The namespace "" means that a
 * selector names no specific namespace.
 */
export function createUnseenPods(
  knownPods: readonly PodEndpoint[],
  namespaces: Iterable<string>,
  policies: readonly IndexedPolicy[],
  requestedEnds: readonly Endpoint[],
): UnseenPod[] {
  const selectorPods = listSelectorPods(policies)
  // A selector that requires no namespace label also matches in unknown namespaces, so it always gets a placeholder.
  const unmatchedPods = selectorPods.filter(selectorPod => {
    const { pod, selects } = selectorPod
    if (pod.labels.size === 0 && (pod.namespace !== '' || pod.namespaceLabels.size === 0)) return false
    const isWider = requestedEnds.some(end => isWiderThan(selectorPod, end))
    return selects(pod) && (pod.namespaceLabels.size === 0 || isWider || !knownPods.some(selects))
  })
  const podsByTitle = new Map(unmatchedPods.map(unseen => [unseen.pod.title, unseen]))
  const allNamespaces = new Set([...namespaces, ...selectorPods.map(({ pod }) => pod.namespace)])
  allNamespaces.delete('')
  return [...podsByTitle.values(), ...Array.from(allNamespaces, namespace => ({ pod: withoutLabels(namespace) }))]
}

/**
 * Whether a selector in a chart matches a pod, but omits a label of its workload's own selector. It can then match the
 * pods of other charts, with which a chart's policy is not compared.
 */
const isWiderThan = ({ pod, selects, namedBy }: Required<UnseenPod>, end: Endpoint): boolean =>
  isTemplateOutput(namedBy.object) &&
  end.type === 'pod' &&
  selects(end) &&
  [...stableLabels(end).keys()].some(key => !pod.labels.has(key) && !RELEASE_KEYS.includes(key))

/** Creates a pod with the minimal labels for each distinct selector in the policies. */
function listSelectorPods(policies: readonly IndexedPolicy[]): Required<UnseenPod>[] {
  const selectorPods = policies.flatMap(namedBy => {
    const { policy, namespace, api } = namedBy
    const peers = [createPolicySelectorPeer(namedBy), ...allPolicyRules(policy).flatMap(rule => rule.peers)]
    return peers.flatMap(splitPeerByValue).flatMap(peer => {
      const pod = createPodForPeer(peer, namespace)
      const selects = (endpoint: PodEndpoint) => holdsAsWritten(matchPeer(peer, endpoint, { namespace, api }))
      return pod ? { pod, selects, namedBy } : []
    })
  })
  return distinctBy(selectorPods, ({ pod }) => pod.key)
}

export const formatPodNamespace = (namespace: string): string =>
  namespace === FILES_NAMESPACE ? 'the same namespace' : formatNamespaceName(namespace)

const withoutLabels = (namespace: string): PodEndpoint => ({
  ...createPodEndpoint({
    namespace,
    namespaceLabels: new Map([[NAMESPACE_NAME_LABEL, namespace]]),
    labels: new Map(),
    ports: [],
  }),
  title: `other pods in ${formatPodNamespace(namespace)}`,
})
