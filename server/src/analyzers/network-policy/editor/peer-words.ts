import { cutList, PHRASES_LIMIT } from '../../../base/wording.ts'
import { formatNetwork, parseCidr } from '../../../kubernetes/cidr.ts'
import { formatShortList, quoteIfNeeded, unquoted } from '../../shared/quoting.ts'
import { formatPolicyPort } from '../explain/trace/port-words.ts'
import type { IPBlock, NetworkPolicy, NetworkPolicyRule, Peer } from '../model/model.ts'
import { formatNamespaceSelector, formatPodSelector } from '../model/selector-words.ts'

/** "namespace shop", or "this namespace" if the policy does not set one. */
export const formatPolicyNamespace = ({ metadata }: Pick<NetworkPolicy, 'metadata'>): string =>
  metadata.namespace === '' ? 'this namespace' : `namespace ${quoteIfNeeded(metadata.namespace)}`

/** "pods with app=web in namespace shop", "every pod in every namespace", "addresses in 10.0.0.0/8" */
export function formatPeer(
  { podSelector, namespaceSelector, ipBlock, incomplete }: Peer,
  policy: NetworkPolicy,
): string {
  if (ipBlock) return formatBlock(ipBlock)
  if (!podSelector && !namespaceSelector) return incomplete ? '…' : 'no one'
  const pods = podSelector ? formatPodSelector(podSelector) : 'every pod'
  return `${pods} in ${namespaceSelector ? formatNamespaceSelector(namespaceSelector) : formatPolicyNamespace(policy)}`
}

const formatBlock = ({ cidr, except }: IPBlock): string =>
  `addresses in ${formatRange(cidr)}${except.length > 0 ? ` except ${formatShortList(except, formatRange)}` : ''}`

const formatRange = (text: string): string => {
  const cidr = parseCidr(text)
  return cidr ? formatNetwork(cidr) : quoteIfNeeded(text)
}

/** "pods with app=a in namespace shop, or every pod in namespace ops"; `anyone` if there are no peers. */
export function formatPeers(rule: NetworkPolicyRule, policy: NetworkPolicy, anyone: string): string {
  const { peers } = rule
  if (peers.length === 0) return rule.peersGiven && rule.incomplete ? '…' : anyone
  const { shown, more } = cutList(peers, PHRASES_LIMIT)
  return [...shown.map(peer => formatPeer(peer, policy)), ...(more === undefined ? [] : [more])].join(', or ')
}

/** "TCP 80, UDP 53", "every port" */
export function formatRulePorts({ ports, portsGiven, incomplete }: NetworkPolicyRule): string {
  if (ports.length === 0) return portsGiven && incomplete ? '…' : 'every port'
  return formatShortList(ports.map(formatPolicyPort), unquoted)
}
