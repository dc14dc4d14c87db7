/** Diagnoses why a peer matches no pods. */

import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { isDns1123Label, NAMESPACE_NAME_LABEL } from '../../../../kubernetes/names.ts'
import { editDistance } from '../../../../kubernetes/nearest.ts'
import { type LabelSelector, selectsAll, selectsLabels } from '../../../../objects/selectors.ts'
import { namespaceOfPolicy } from '../../model/defaults.ts'
import type { NetworkPolicyRule, Peer } from '../../model/model.ts'
import { isDnsSelector } from '../dns.ts'
import type { PolicyInCluster } from '../pod-policies.ts'
import { namespacesOfPeer, podsMatchingPeer } from '../selected-pods.ts'
import { findLabelTypo, type Label, type LabelTypo, withoutTypo } from './label-typo.ts'
import { diagnosePodSelector, matchesNoWorkload, type PodSelectorMistake } from './pod-selector.ts'

type SelectorField = 'podSelector' | 'namespaceSelector'

export type PeerMistake =
  | PodSelectorMistake
  | { type: 'namespace-typo'; typo: LabelTypo; field: 'namespaceSelector' }
  /** The peer misspells the namespace or pod label of the cluster DNS. */
  | { type: 'dns-typo'; typo: LabelTypo; field: SelectorField }
  /** The peer has no namespaceSelector, but the matching pods are all in this other namespace. */
  | { type: 'elsewhere'; namespace: string }

/** Returns the peer's mistake, or undefined if the peer matches a pod or its intent cannot be guessed. */
export function diagnosePeer(peer: Peer, rule: NetworkPolicyRule, context: PolicyInCluster): PeerMistake | undefined {
  return findDnsTypo(peer, context) ?? findNamespaceTypo(peer, context) ?? diagnosePods(peer, rule, context)
}

/** Whether a peer asks for labels that no pod in the files has. */
export function isPeerWithoutPods(peer: Peer, context: PolicyInCluster): boolean {
  const { podSelector } = peer
  if (!podSelector || isForClusterDns(peer, context)) return false
  return matchesNoWorkload(podSelector, namespacesOfPeer(peer, context), context)
}

/** Every cluster has these labels, so they need no pod or Namespace in the files. */
const DNS_NAMES: readonly { field: SelectorField; label: Label }[] = [
  { field: 'namespaceSelector', label: [NAMESPACE_NAME_LABEL, 'kube-system'] },
  { field: 'podSelector', label: ['k8s-app', 'kube-dns'] },
]

function findDnsTypo(peer: Peer, { cluster }: PolicyInCluster): PeerMistake | undefined {
  for (const { field, label: meant } of DNS_NAMES) {
    const selector = peer[field]
    if (!selector || selector.incomplete) continue
    const written = [...selector.matchLabels].find(label => misspells(label, meant) && !isUsed(label, cluster))
    if (!written) continue
    return { type: 'dns-typo', field, typo: { at: [...selector.path, 'matchLabels', written[0]], written, meant } }
  }
  return undefined
}

/** Whether the key or the value is at most two edits from the right one, and the other is right. */
function misspells([key, value]: Label, [rightKey, rightValue]: Label): boolean {
  if (key === rightKey) return value !== rightValue && editDistance(value, rightValue, 2) !== undefined
  return value === rightValue && editDistance(key, rightKey, 2) !== undefined
}

function isUsed([key, value]: Label, { namespaces, workloads, workloadsIn }: ManifestIndex): boolean {
  if (key === NAMESPACE_NAME_LABEL) return namespaces.has(value) || workloadsIn(value).length > 0
  return [...namespaces.values(), ...workloads].some(({ labels }) => labels.get(key) === value)
}

/**
 * Finds a typo in a namespaceSelector that matches no known namespace. The label "name" is left to
 * netpol/namespace-label-unknown.
 */
function findNamespaceTypo({ namespaceSelector: selector }: Peer, context: PolicyInCluster): PeerMistake | undefined {
  if (!selector || selector.incomplete || selectsAll(selector) || selector.matchLabels.has('name')) return undefined
  const { cluster, lookup } = context
  const namespaces = [...cluster.namespaces.values()]
  if (namespaces.some(({ incomplete, labels }) => incomplete || selectsLabels(selector, labels))) return undefined
  if (lookup.namespaces.some(name => selectsLabels(selector, cluster.namespaceLabels(name)))) return undefined
  const typo = findLabelTypo(
    selector,
    namespaces.map(({ labels }) => labels),
  )
  return typo && { type: 'namespace-typo', typo, field: 'namespaceSelector' }
}

function diagnosePods(peer: Peer, rule: NetworkPolicyRule, context: PolicyInCluster): PeerMistake | undefined {
  const { podSelector, namespaceSelector } = peer
  if (!podSelector || namespaceSelector?.incomplete || isForClusterDns(peer, context)) return undefined
  const mistake = diagnosePodSelector(podSelector, namespacesOfPeer(peer, context), context)
  if (!mistake) return namespaceSelector ? undefined : findOnlyNamespace(podSelector, context)
  if (mistake.type !== 'pod-typo' || !mistake.isCertain) return mistake
  const correctedPeer = { ...peer, podSelector: withoutTypo(podSelector, mistake.typo) }
  return { ...mistake, isCertain: !isAdmittedAlready(correctedPeer, rule, context) }
}

/**
 * Checks whether a peer selects the cluster DNS, which exists even if the files show only other workloads in
 * kube-system.
 */
const isForClusterDns = ({ podSelector, namespaceSelector }: Peer, { cluster }: PolicyInCluster): boolean =>
  podSelector !== undefined &&
  isDnsSelector(podSelector) &&
  (!namespaceSelector || selectsLabels(namespaceSelector, cluster.namespaceLabels('kube-system')))

/**
 * Checks whether the rule already allows the corrected peer's pods. A rule that lists both "boat" and "boats" probably
 * means two applications.
 */
function isAdmittedAlready(correctedPeer: Peer, { peers }: NetworkPolicyRule, context: PolicyInCluster): boolean {
  const admittedPods = new Set(peers.flatMap(peer => podsMatchingPeer(peer, context)))
  return podsMatchingPeer(correctedPeer, context).every(pod => admittedPods.has(pod))
}

/** The only namespace with pods that the selector matches, if the policy's namespace has other pods. */
function findOnlyNamespace(selector: LabelSelector, context: PolicyInCluster): PeerMistake | undefined {
  const { cluster, lookup, policy } = context
  const policyNamespace = namespaceOfPolicy(policy)
  if (selector.incomplete || selectsAll(selector)) return undefined
  if (cluster.workloadsIn(policyNamespace).length === 0 || lookup.hasIncomplete(policyNamespace)) return undefined
  const [namespace, ...others] = lookup.namespaces.filter(name => lookup.workloads(name, selector).length > 0)
  if (namespace === undefined || others.length > 0 || namespace === policyNamespace) return undefined
  return isDns1123Label(namespace) ? { type: 'elsewhere', namespace } : undefined
}
