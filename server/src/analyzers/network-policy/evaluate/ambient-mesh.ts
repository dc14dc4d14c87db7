/**
 * In Istio's ambient mode, ztunnel sends TCP traffic between pods of the mesh through a tunnel (HBONE). Policies see
 * the tunnel's port instead of the application's port.
 */
import { memoize, memoizeByObject } from '../../../base/memoize.ts'
import type { PortDecision, Reason } from './decision.ts'
import type { Endpoint } from './endpoint.ts'
import { EVERY_PORT, includesPort, type PortSet } from './port-set.ts'
import type { SideDecision } from './side-decision.ts'

export const TUNNEL = { protocol: 'TCP', port: 15008 } as const

export const MODE_LABEL = 'istio.io/dataplane-mode'

/** The pod's label overrides that of its namespace. Pods with hostNetwork are never in the mesh. */
export const isInAmbientMesh = (end: Endpoint): boolean =>
  end.type === 'pod' &&
  !end.hostNetwork &&
  (end.labels.get(MODE_LABEL) ?? end.namespaceLabels.get(MODE_LABEL)) === 'ambient'

export const isTunneled = (from: Endpoint, to: Endpoint): boolean => isInAmbientMesh(from) && isInAmbientMesh(to)

/** Applies the result for the tunnel's port to all TCP ports. Other protocols are unchanged. */
export function applyMeshTunnel<Reason>(ports: PortSet<Reason>): PortSet<Reason> {
  const tcp = EVERY_PORT.find(range => includesPort(range, TUNNEL))
  return ports.flatMap(range => {
    if (range.protocol !== TUNNEL.protocol) return [range]
    return tcp && includesPort(range, TUNNEL) ? [{ ...tcp, reasons: range.reasons }] : []
  })
}

/** Gives all TCP ports the decision for the port of the ambient mesh's tunnel. */
export const throughTunnel = memoizeByObject((decision: SideDecision): SideDecision => {
  // Equal sets must stay the same object, because `allowedPortsAsWritten` compares them.
  const apply = memoize(applyMeshTunnel<Reason>)
  const applyToBoth = ({ mayAllow, mayDeny }: PortDecision) => ({ mayAllow: apply(mayAllow), mayDeny: apply(mayDeny) })
  const { byPolicies } = decision
  const asWritten = () => apply(byPolicies.asWritten())
  return { ...decision, ...applyToBoth(decision), byPolicies: { ...byPolicies, ...applyToBoth(byPolicies), asWritten } }
})
