/**
 * Groups the peers that are not pods, such as IP ranges. Peers share a group if the policies treat them alike, both
 * before and after the change.
 */
import type { Versions } from '../../../objects/changes.ts'
import { type AddressGroup, groupAddressesByRules } from '../analysis/address-groups.ts'
import { API_SERVER } from '../evaluate/api-server.ts'
import { OTHER_NODES, OWN_NODE } from '../evaluate/named-ends.ts'
import type { SelectedPolicy, TrafficSide } from '../evaluate/selection.ts'
import { allPolicyRules } from '../model/parts.ts'
import type { NetworkVersion } from './ends.ts'
import { changesNetworkPlugin } from './suspects.ts'

/**
 * Partitions the peers that are not pods into groups that the policies treat alike. A change to or from Cilium needs
 * special handling, because the same rules then match different addresses.
 */
export function groupOutsideAddresses(
  policies: readonly SelectedPolicy[],
  side: TrafficSide,
  versions: Versions<NetworkVersion>,
): AddressGroup[] {
  if (!changesNetworkPlugin(versions)) return groupAddressesByRules(policies, side)
  const rules = policies.flatMap(({ indexed }) => allPolicyRules(indexed.policy))
  // With Cilium, no ipBlock matches kube-apiserver or nodes, so they need their own groups.
  const extraEndpoints = rules.some(({ peers }) => peers.some(({ ipBlock }) => ipBlock))
    ? [API_SERVER, OTHER_NODES]
    : []
  // With either plugin, only a deny rule can block traffic from the pod's own node.
  const isOwnNodeAlwaysAllowed = side === 'ingress' && !rules.some(({ action }) => action === 'Deny')
  return groupAddressesByRules(policies, side, extraEndpoints).filter(
    ({ example }) => !isOwnNodeAlwaysAllowed || example !== OWN_NODE,
  )
}
