/** Groups the peers that are not pods into classes that the policies of both versions treat alike. */
import type { Versions } from '../../../objects/changes.ts'
import { API_SERVER } from '../api-server.ts'
import type { SelectedPolicy, TrafficSide } from '../evaluate/selection.ts'
import { allPolicyRules } from '../parts.ts'
import { type AddressGroup, groupAddressesByRules } from '../reach/address-groups.ts'
import { OTHER_NODES, OWN_NODE } from '../reach/named-ends.ts'
import type { NetworkVersion } from './ends.ts'
import { changesNetworkPlugin } from './suspects.ts'

export function groupOutsideAddresses(
  policies: readonly SelectedPolicy[],
  side: TrafficSide,
  versions: Versions<NetworkVersion>,
): AddressGroup[] {
  if (!changesNetworkPlugin(versions)) return groupAddressesByRules(policies, side)
  const rules = policies.flatMap(({ indexed }) => allPolicyRules(indexed.policy))
  // With Cilium, no ipBlock matches kube-apiserver or nodes, so they need their own groups.
  const more = rules.some(({ peers }) => peers.some(({ ipBlock }) => ipBlock)) ? [API_SERVER, OTHER_NODES] : []
  // With either plugin, only a deny rule can block traffic from the pod's own node.
  const isExempt = side === 'ingress' && !rules.some(({ action }) => action === 'Deny')
  return groupAddressesByRules(policies, side, more).filter(({ example }) => !isExempt || example !== OWN_NODE)
}
