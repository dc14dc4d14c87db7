import { selectsAllNamespaces } from '../../../cluster/read-namespace.ts'
import { selectsAll } from '../../../objects/selectors.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { findSelectedNamespaces } from '../evaluate/lookup.ts'
import { namespaceOfPolicy } from '../model/defaults.ts'
import type { NetworkPolicyRule, Peer } from '../model/model.ts'
import { isDnsSelector } from './dns.ts'
import type { PolicyContext } from './policy-context.ts'

/** Two adjacent peers that may have been meant as one. */
interface OrPair {
  namespaces: Peer
  pods: Peer
}

/** Adjacent peers, one with only a namespaceSelector and one with only a podSelector that is not empty. */
export const findOrPairs = ({ peers, incomplete }: NetworkPolicyRule): OrPair[] =>
  incomplete ? [] : peers.flatMap((peer, i) => pairOfTwo(peers[i - 1], peer) ?? [])

export const findFirstOrPair = (rule: NetworkPolicyRule): OrPair | undefined => findOrPairs(rule)[0]

function pairOfTwo(previousPeer: Peer | undefined, nextPeer: Peer): OrPair | undefined {
  if (!previousPeer) return undefined
  if (isNamespaces(previousPeer) && isPods(nextPeer)) return { namespaces: previousPeer, pods: nextPeer }
  return isPods(previousPeer) && isNamespaces(nextPeer) ? { namespaces: nextPeer, pods: previousPeer } : undefined
}

export function joinOrPairFix({ namespaces, pods }: OrPair): FixPlan {
  const [first, second] = [namespaces.index, pods.index].sort((a, b) => a - b).map(index => index + 1)
  return {
    title: `Join items ${first} and ${second} (these pods in these namespaces)`,
    changes: [{ op: 'join', path: pods.path, to: namespaces.path }],
  }
}

const isNamespaces = ({ namespaceSelector, podSelector, ipBlock }: Peer): boolean =>
  namespaceSelector !== undefined && !podSelector && !ipBlock

const isPods = ({ namespaceSelector, podSelector, ipBlock }: Peer): boolean =>
  podSelector !== undefined && !selectsAll(podSelector) && !namespaceSelector && !ipBlock

/**
 * Finds evidence that two peers (OR) were intended as one (AND): "all" if every namespace is selected, or "elsewhere"
 * if the pods only exist outside the policy's namespace.
 */
export function findOrPairEvidence(
  { namespaces: namespacePeer, pods: podPeer }: OrPair,
  { policy, cluster, lookup }: PolicyContext,
): 'all' | 'elsewhere' | undefined {
  const { namespaceSelector } = namespacePeer
  const { podSelector } = podPeer
  if (!namespaceSelector || !podSelector) return undefined
  if (selectsAllNamespaces(namespaceSelector)) return 'all'
  const policyNamespace = namespaceOfPolicy(policy)
  // An overlay can add further labels to the selector.
  const isForDns = isDnsSelector(podSelector) || podSelector.matchLabels.get('k8s-app') === 'kube-dns'
  if (isForDns && policyNamespace !== 'kube-system') return 'elsewhere'
  if (lookup.hasIncomplete(policyNamespace)) return undefined
  const hasPods = (name: string) => lookup.workloads(name, podSelector).length > 0
  if (hasPods(policyNamespace)) return undefined
  const isElsewhere =
    cluster.workloadsIn(policyNamespace).length > 0 &&
    findSelectedNamespaces(namespaceSelector, lookup, cluster).some(hasPods)
  return isElsewhere ? 'elsewhere' : undefined
}
