/** Creates placeholders for pods that are in no file, inferred from selectors and namespaces. */
import { NAMESPACE_NAME_LABEL } from '../../../cluster/read-namespace.ts'
import { FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import { formatNamespaceName } from '../../quoting.ts'
import { holdsAsWritten } from '../../truth.ts'
import { createPodEndpoint, type PodEndpoint } from '../evaluate/endpoint.ts'
import { matchPeer } from '../evaluate/peer.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import { allPolicyRules } from '../parts.ts'
import { createPodForPeer, createPolicySelectorPeer, splitPeerByValue } from '../reach/unseen-peers.ts'

export interface UnseenPod {
  pod: PodEndpoint
  /** Set if the placeholder was inferred from a selector. Tests that selector against another pod. */
  selects?: (pod: PodEndpoint) => boolean
  /** The first policy with that selector. */
  namedBy?: IndexedPolicy
}

/**
 * Creates placeholders for pods that are in no file: one for each selector that no known pod matches, and one without
 * labels for each namespace. The namespace "" means that a selector names no specific namespace.
 */
export function createUnseenPods(
  knownPods: readonly PodEndpoint[],
  namespaces: Iterable<string>,
  policies: readonly IndexedPolicy[],
): UnseenPod[] {
  const [podsByKey, visitedKeys, allNamespaces] = [new Map<string, UnseenPod>(), new Set<string>(), new Set(namespaces)]
  for (const indexed of policies) {
    const { policy, namespace, api } = indexed
    for (const peer of [
      createPolicySelectorPeer(indexed),
      ...allPolicyRules(policy).flatMap(({ peers }) => peers),
    ].flatMap(splitPeerByValue)) {
      const pod = createPodForPeer(peer, namespace)
      if (!pod || visitedKeys.has(pod.key)) continue
      visitedKeys.add(pod.key)
      allNamespaces.add(pod.namespace)
      const matches = (endpoint: PodEndpoint) => holdsAsWritten(matchPeer(peer, endpoint, { namespace, api }))
      if (pod.labels.size === 0 && (pod.namespace !== '' || pod.namespaceLabels.size === 0)) continue
      // A selector that requires no namespace label also matches in unknown namespaces, so it always gets a
      // placeholder.
      if (matches(pod) && (pod.namespaceLabels.size === 0 || !knownPods.some(matches)))
        podsByKey.set(pod.title, { pod, selects: matches, namedBy: indexed })
    }
  }
  allNamespaces.delete('')
  return [...podsByKey.values(), ...Array.from(allNamespaces, namespace => ({ pod: withoutLabels(namespace) }))]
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
