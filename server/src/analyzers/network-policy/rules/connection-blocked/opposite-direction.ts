import type { Workload } from '../../../../cluster/workload.ts'
import type { WantedConnection } from '../../analysis/configured-calls.ts'
import { asksForLabel } from '../../analysis/diagnosis/pod-selector.ts'
import { policiesIsolatingWorkload } from '../../analysis/pod-policies.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { podsMatchingPeer } from '../../analysis/selected-pods.ts'
import { type Direction, type Peer, rulesForDirection } from '../../model/model.ts'

/**
 * Whether a policy names the two workloads by label for the opposite direction. The address in the setting is then usually
 * an allowed origin: the server names its client, and does not connect to it.
 */
export const isOppositeDirectionAdmitted = ({ from, to }: WantedConnection, context: PolicyContext): boolean =>
  hasRuleForPeer(from, 'Ingress', to, context) || hasRuleForPeer(to, 'Egress', from, context)

/**
 * Checks whether a policy of `selectedEnd` allows `peerWorkload` by label. A selector that matches both workloads
 * implies no direction, so it does not count.
 */
function hasRuleForPeer(
  selectedEnd: Workload,
  direction: Direction,
  peerWorkload: Workload,
  context: PolicyContext,
): boolean {
  return (policiesIsolatingWorkload(selectedEnd, direction, context) ?? []).some(({ policy, object }) => {
    const selectsOther = (peer: Peer) => {
      if (!peer.podSelector || !asksForLabel(peer.podSelector)) return false
      const pods = podsMatchingPeer(peer, { ...context, policy, object })
      return pods.includes(peerWorkload) && !pods.includes(selectedEnd)
    }
    return rulesForDirection(policy, direction).some(({ peers }) => peers.some(selectsOther))
  })
}
