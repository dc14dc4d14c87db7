/** Istio only filters TCP. A list for people says that once, instead of showing UDP and SCTP for each pair that it denies. */

import type { PortRange } from '../../api/explanation.ts'
import type { Reach, ReachVerdict } from '../../api/reach.ts'

export const MESH_NOTE =
  "Istio only filters TCP. Where it restricts a connection, UDP and SCTP stay open, and are not listed. A sidecar's own ports 15020, 15021 and 15090 also stay open, and are only listed if a rule or container names them."

export const isRestrictedByMesh = ({ verdicts }: Pick<Reach, 'verdicts'>): boolean =>
  verdicts.some(({ ingress }) => ingress.isRestrictedByMesh)

export const withoutUnfilteredPorts = (reach: Reach): Reach =>
  isRestrictedByMesh(reach) ? { ...reach, verdicts: reach.verdicts.map(keepTcp) } : reach

/** The UDP ports that a NetworkPolicy names are still listed. */
const isUnfiltered = ({ protocol, first, last }: PortRange): boolean =>
  protocol !== 'TCP' && first === 1 && last === 65535

function keepTcp(verdict: ReachVerdict): ReachVerdict {
  if (!verdict.ingress.isRestrictedByMesh) return verdict
  const keep = <Range extends PortRange>(ranges: readonly Range[] = []) => ranges.filter(range => !isUnfiltered(range))
  const { certain, possible, ...rest } = verdict
  const ports = keep(verdict.ports)
  const isClosed = verdict.allowed === 'some' && ports.length === 0
  return {
    ...rest,
    ports,
    ...(isClosed && { allowed: 'none', ingress: { ...verdict.ingress, allowed: 'none' } }),
    ...(keep(certain).length > 0 && { certain: keep(certain) }),
    ...(possible && { possible: keep(possible) }),
  }
}
