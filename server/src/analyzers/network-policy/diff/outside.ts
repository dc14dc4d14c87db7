/** The ends that are not pods, as the policies of two versions tell them apart. */
import type { Versions } from '../../../objects/changes.ts'
import { API_SERVER } from '../api-server.ts'
import type { SelectedPolicy, TrafficSide } from '../evaluate/selection.ts'
import { allRules } from '../parts.ts'
import { type AddressGroup, addressGroups } from '../reach/address-groups.ts'
import { OTHER_NODES, OWN_NODE } from '../reach/named-ends.ts'
import type { NetworkVersion } from './ends.ts'
import { changesPlugin } from './suspects.ts'

export function outsideGroups(
  policies: readonly SelectedPolicy[],
  side: TrafficSide,
  versions: Versions<NetworkVersion>,
): AddressGroup[] {
  if (!changesPlugin(versions)) return addressGroups(policies, side)
  const rules = policies.flatMap(({ indexed }) => allRules(indexed.policy))
  // For Cilium, these are in no range.
  const more = rules.some(({ peers }) => peers.some(({ ipBlock }) => ipBlock)) ? [API_SERVER, OTHER_NODES] : []
  // With each plugin, only a rule can deny what comes from the pod's node.
  const isExempt = side === 'ingress' && !rules.some(({ action }) => action === 'Deny')
  return addressGroups(policies, side, more).filter(({ example }) => !isExempt || example !== OWN_NODE)
}
