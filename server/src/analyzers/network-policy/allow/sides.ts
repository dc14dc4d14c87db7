/** Finds which sides deny a connection: the source's egress, the destination's ingress, or both. */
import type { End } from '../../../api/request.ts'
import type { Reason } from '../evaluate/decision.ts'
import type { Endpoint, PodEndpoint } from '../evaluate/endpoint.ts'
import type { Evaluator } from '../evaluate/evaluator.ts'
import { EVERY_PORT, includesPort, subtractPorts, unionOfPorts } from '../evaluate/port-set.ts'
import { SIDES, type TrafficSide } from '../evaluate/selection.ts'
import { allowedPortsAsWritten, listDenialReasons } from '../reach/sides.ts'
import type { NeededConnection, NeededPort } from './needed.ts'

/** One end whose policies deny some ports. */
export interface DenyingSide {
  side: TrafficSide
  /** The pods that these policies select. */
  selectedEnd: PodEndpoint
  peer: Endpoint
  ports: NeededPort[]
  /** Why the ports are denied. */
  denials: readonly Reason[]
  isPeerNamespaceGiven: boolean
  /**
   * Whether the ends may be deployed to different namespaces: the peer is in no file, and the request gives a namespace
   * only for the peer.
   */
  mayBeApart: boolean
  /** The edit for this egress also gets a rule for the cluster DNS. */
  addsDns?: boolean
}

/** For each side, which end of the connection the policies select, and which end is the peer. */
export const ENDS = {
  egress: { selectedEnd: 'from', peer: 'to' },
  ingress: { selectedEnd: 'to', peer: 'from' },
} as const

export function findDenyingSides(needed: NeededConnection, evaluator: Evaluator): DenyingSide[] {
  const sides = SIDES.flatMap(side => findDenyingSide(side, needed, evaluator) ?? [])
  // A request without a port is satisfied if any port is allowed.
  const isAllowed = (port: NeededPort) => sides.every(({ ports }) => !ports.includes(port))
  return needed.request.port === undefined && needed.ports.some(isAllowed) ? [] : sides
}

/**
 * Evaluates one side of a connection. Returns the denied ports and the reasons, or undefined if the side allows all
 * needed ports.
 */
function findDenyingSide(side: TrafficSide, needed: NeededConnection, evaluator: Evaluator): DenyingSide | undefined {
  const ends = ENDS[side]
  const [selectedEnd, peer] = [needed[ends.selectedEnd], needed[ends.peer]]
  if (selectedEnd.type === 'address') return undefined
  const decision = evaluator.side(side, needed.from, needed.to)
  const allowedRanges = allowedPortsAsWritten(decision)
  const ports = needed.ports.filter(port => !allowedRanges.some(range => includesPort(range, port)))
  if (ports.length === 0 && allowedRanges.length > 0) return undefined
  const deniedRanges = unionOfPorts(
    ports.map(({ protocol, port }) => ({ protocol, first: port, last: port, reasons: [] })),
  )
  const denials = listDenialReasons(decision, subtractPorts(EVERY_PORT, deniedRanges))
  const isPeerNamespaceGiven = hasNamespace(needed.request[ends.peer])
  const mayBeApart =
    peer.type === 'pod' && !peer.workload && isPeerNamespaceGiven && !hasNamespace(needed.request[ends.selectedEnd])
  return { side, selectedEnd, peer, ports, denials, isPeerNamespaceGiven, mayBeApart }
}

const hasNamespace = (end: End): boolean => 'namespace' in end && !!end.namespace
