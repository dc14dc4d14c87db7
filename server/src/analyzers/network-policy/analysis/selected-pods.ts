import { memoize } from '../../../base/memoize.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { type LabelSelector, type Labels, selectsAll } from '../../../objects/selectors.ts'
import { createPodEndpoint, type PodEndpoint } from '../evaluate/endpoint.ts'
import { findSelectedNamespaces } from '../evaluate/lookup.ts'
import { namespaceOfPolicy } from '../model/defaults.ts'
import type { NetworkPolicyRule, Peer } from '../model/model.ts'
import type { PolicyInCluster } from './pod-policies.ts'
import { createOpenSamplePod } from './sample-ends.ts'

/** Returns the known pods that the policy selects. The fallback is a sample pod with the selector's labels. */
export function selectedPods(context: PolicyInCluster): PodEndpoint[] {
  const { policy, cluster } = context
  const knownWorkloads = selectedWorkloads(context).filter(({ incomplete }) => !incomplete)
  if (knownWorkloads.length > 0) return knownWorkloads.map(cluster.memo(createEndpointCache))
  const namespace = namespaceOfPolicy(policy)
  const labels = minimalLabelsForSelector(policy.podSelector)
  return [
    {
      ...createPodEndpoint({ namespace, namespaceLabels: cluster.namespaceLabels(namespace), labels, ports: [] }),
      portsKnown: false,
    },
  ]
}

/**
 * Caches one endpoint per workload. The evaluator caches by endpoint identity, so all policies then share its results.
 */
export const createEndpointCache = (cluster: ManifestIndex) =>
  memoize((workload: Workload): PodEndpoint => {
    const { namespace, labels, ports, hostNetwork } = workload
    return {
      ...createPodEndpoint({ namespace, namespaceLabels: cluster.namespaceLabels(namespace), labels, ports }),
      hostNetwork,
      workload,
    }
  })

/**
 * Returns the known pods that an admin policy's subject or peer selects. The fallback is a sample pod with only the
 * required labels.
 */
export function samplePods(peer: Peer, context: PolicyInCluster): PodEndpoint[] {
  const { podSelector, namespaceSelector } = peer
  if (!podSelector || !namespaceSelector) return []
  const knownWorkloads = podsMatchingPeer(peer, context).filter(
    ({ incomplete, hostNetwork }) => !incomplete && !hostNetwork,
  )
  if (knownWorkloads.length > 0) return knownWorkloads.map(context.cluster.memo(createEndpointCache))
  const matchLabels = minimalLabelsForSelector(namespaceSelector)
  const { namespace, namespaceLabels } = createOpenSamplePod(
    { namespaceSelector: { ...namespaceSelector, matchLabels } },
    context.cluster,
  )
  return [createPodEndpoint({ namespace, namespaceLabels, labels: minimalLabelsForSelector(podSelector), ports: [] })]
}

export const selectedWorkloads = ({ policy, lookup }: PolicyInCluster): readonly Workload[] =>
  lookup.workloads(namespaceOfPolicy(policy), policy.podSelector)

/** The smallest set of labels that a selector matches. */
export function minimalLabelsForSelector({ matchLabels, matchExpressions }: LabelSelector): Labels {
  const labels = new Map(matchLabels)
  for (const { key, operator, values } of matchExpressions) {
    if (operator === 'In' && values[0] !== undefined) labels.set(key, values[0])
    if (operator === 'Exists' && !labels.has(key)) labels.set(key, '')
  }
  return labels
}

/** Namespaces with workloads that a peer applies to; none if it does not select pods. */
export function namespacesOfPeer(
  { podSelector, namespaceSelector, ipBlock }: Peer,
  context: PolicyInCluster,
): readonly string[] {
  const { policy, cluster, lookup } = context
  if (ipBlock || (!podSelector && !namespaceSelector)) return []
  return namespaceSelector ? findSelectedNamespaces(namespaceSelector, lookup, cluster) : [namespaceOfPolicy(policy)]
}

/** Workloads in the files that a peer selects. */
export function podsMatchingPeer(peer: Peer, context: PolicyInCluster): readonly Workload[] {
  const { podSelector } = peer
  const { lookup, cluster } = context
  const [first = [], ...others] = namespacesOfPeer(peer, context).map(name =>
    podSelector ? lookup.workloads(name, podSelector) : cluster.workloadsIn(name),
  )
  // Avoid copying a long list in the usual case of one namespace.
  return others.length === 0 ? first : [first, ...others].flat()
}

/** Workloads to which the ports of a rule apply: the selected ones for ingress, the peers for egress. */
export function destinationsOfRule(
  { direction, peers }: NetworkPolicyRule,
  context: PolicyInCluster,
): readonly Workload[] {
  if (direction === 'Ingress') return selectedWorkloads(context)
  return [...new Set(peers.flatMap(peer => podsMatchingPeer(peer, context)))]
}

/**
 * Whether the ports of a rule apply to all pods of a namespace, not only to certain ones. The files may then not contain all
 * of them.
 */
export function selectsWholeNamespace({ direction, peers }: NetworkPolicyRule, { policy }: PolicyInCluster): boolean {
  if (direction === 'Ingress') return selectsAll(policy.podSelector)
  return peers.some(({ ipBlock, podSelector }) => !ipBlock && (!podSelector || selectsAll(podSelector)))
}
