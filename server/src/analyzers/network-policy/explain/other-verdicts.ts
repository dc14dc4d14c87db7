/**
 * Lists the facts outside the policies under which an allowed connection is denied. Each is a note, and also a doubt if a file
 * points to it. `explain` and `reach` share this list.
 */

import type { ConnectionRequest } from '../../../api/request.ts'
import { memoizeByObject } from '../../../base/memoize.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { readClusterHints } from '../../../cluster/hints/hints.ts'
import type { Service } from '../../../cluster/workload.ts'
import { formatNamespacedName } from '../../../objects/applied-to.ts'
import { holdsAsWritten } from '../../contract/truth.ts'
import { formatPortRanges } from '../../shared/port-ranges.ts'
import { apiServerPorts, dialsApiService, isApiServer } from '../evaluate/api-server.ts'
import type { Reason } from '../evaluate/decision.ts'
import type { Endpoint, PodEndpoint } from '../evaluate/endpoint.ts'
import { listServicesOfPod } from '../evaluate/endpoint.ts'
import { createEvaluator, type Evaluator } from '../evaluate/evaluator.ts'
import { locationsOfEndpoint, WORLD } from '../evaluate/locations.ts'
import { matchPeer } from '../evaluate/peer.ts'
import type { PolicyIndex } from '../evaluate/policies.ts'
import {
  EVERY_PORT,
  intersectPorts,
  type Port,
  type PortSet,
  subtractPorts,
  unionOfPorts,
} from '../evaluate/port-set.ts'
import { createPeerContext } from '../evaluate/selection.ts'
import type { Peer } from '../model/model.ts'
import type { DoubtedConnection } from './opposite-assumptions.ts'
import type { EvaluatedConnection } from './outcome.ts'
import { isPrivateAddress } from './pod-addresses.ts'
import { resolveDestination, resolveTargetPort } from './resolve-ends.ts'

export interface OtherVerdict {
  /** The ports that would be denied. */
  ports: PortSet<unknown>
  /** Undefined if no file points to it. This can search the files. */
  findDoubt(): { on: string; holdsIf: string; note: string } | undefined
  /** The note if no file points to it. `onPorts` is empty if all ports of the answer would be denied. */
  formatNote?(onPorts: string): string | undefined
}

export interface ConnectionEnds {
  from: Endpoint
  to: Endpoint
  /** The Service through which the client connects. Default: any Service of the destination. */
  service?: Service | undefined
}

interface Context {
  evaluator: Evaluator
  cluster: ManifestIndex
}

export const listOtherVerdicts = (ends: ConnectionEnds, context: Context): OtherVerdict[] =>
  [...listCiliumDenials(ends, context), ...listReplacedSources(ends, context)].filter(({ ports }) => ports.length > 0)

const getCiliumEvaluator = memoizeByObject((index: PolicyIndex) => createEvaluator(index.withCilium()))

/** By default, Cilium's ipBlocks match no node. */
function listCiliumDenials({ from, to }: ConnectionEnds, { evaluator, cluster }: Context): OtherVerdict[] {
  const node = [from, to].find(end => end.type === 'address' && end.isNode)
  if (!node || evaluator.index.isCilium) return []
  const withCilium = getCiliumEvaluator(evaluator.index).connection(from, to)
  const condition = isApiServer(node) ? ', if kube-apiserver runs on a node' : ''
  const findDoubt = () => {
    const place = readClusterHints(cluster).findCilium()
    if (place === undefined) return undefined
    return {
      on: `whether Cilium matches nodes against an ipBlock (${place})`,
      holdsIf: `an ipBlock can match ${node.title}`,
      note: `${place} installs Cilium, which by default denies it${condition}. To get a definite answer, allow it in a CiliumNetworkPolicy`,
    }
  }
  // The policies of another engine show that the plugin is probably not Cilium.
  const formatNote = (onPorts: string) =>
    cluster.otherPolicies.some(({ filter, plaintext }) => !filter && !plaintext)
      ? undefined
      : `With Cilium's default options: denied${onPorts}${condition}`
  return [{ ports: subtractPorts(evaluator.connection(from, to).mayAllow, withCilium.mayAllow), findDoubt, formatNote }]
}

/** A Service can replace the address of an outside client that is only allowed for that address. */
function listReplacedSources(
  { from, to, service: named }: ConnectionEnds,
  { evaluator, cluster }: Context,
): OtherVerdict[] {
  if (to.type !== 'pod' || locationsOfEndpoint(from) !== WORLD) return []
  const services = listSourceReplacingServices(to, cluster, named)
  if (services.length === 0) return []
  const { mayAllow, mayDeny } = evaluator.side('ingress', from, to)
  const needsAddress = (reason: Reason) => isOnlyByNarrowBlocks(reason, from, to)
  const ports = subtractPorts(mayAllow, mayDeny).filter(
    ({ reasons }) => reasons.length > 0 && reasons.every(needsAddress),
  )
  // A client in a private network may also reach the pod directly, which is what a request without a Service asks.
  const isDirect = !named && from.type === 'address' && from.ip !== undefined && isPrivateAddress(from.ip)
  return services.map(({ title, targetPorts }) => {
    const doubt = {
      on: `whether Service ${title} keeps the client's address`,
      holdsIf: `Service ${title} keeps the client's address`,
      note: `The pod may see a node's address instead of ${from.title}, unless Service ${title} has externalTrafficPolicy: Local`,
    }
    return {
      ports: intersectPorts(ports, targetPorts),
      findDoubt: () => (isDirect ? undefined : doubt),
      formatNote: () => doubt.note,
    }
  })
}

export const listSourceReplacingServices = (pod: PodEndpoint, cluster: ManifestIndex, named?: Service) =>
  (named ? [named] : listServicesOfPod(pod, cluster))
    .filter(service => service.mayReplaceSource)
    .map(service => ({
      title: formatNamespacedName(service.namespace, service.name),
      targetPorts: listTargetPorts(service, pod),
    }))

function isOnlyByNarrowBlocks(reason: Reason, client: Endpoint, { namespace }: PodEndpoint): boolean {
  const peers = reason.rule?.peers ?? []
  const matches = (peer: Peer) => holdsAsWritten(matchPeer(peer, client, createPeerContext(reason, namespace)))
  return peers.length > 0 && peers.every(peer => isNarrow(peer) || !matches(peer))
}

const isNarrow = ({ ipBlock }: Peer): boolean => ipBlock !== undefined && !ipBlock.cidr.endsWith('/0')

/** A targetPort that cannot be resolved can be any port. */
const listTargetPorts = (service: Service, pod: PodEndpoint): PortSet<unknown> =>
  unionOfPorts(
    service.ports.flatMap(entry => {
      const port = resolveTargetPort(service, pod, entry)
      return typeof port === 'number' ? toSinglePort({ ...entry, port }) : EVERY_PORT
    }),
  )

const toSinglePort = ({ protocol, port }: Port): PortSet<never> =>
  EVERY_PORT.filter(range => range.protocol === protocol).map(range => ({ ...range, first: port, last: port }))

/** Returns the doubts and notes for the ports that an answer is about. */
export function doubtOtherVerdicts(
  evaluated: EvaluatedConnection,
  { wasAllowed, wasDenied }: ConnectionRequest,
): Omit<DoubtedConnection, 'evaluated'> {
  const { resolvedConnection, outcome, ingress } = evaluated
  // A recorded flow comes from the real plugin, and has the address that the pod saw.
  if (outcome.allowed === false || wasAllowed || wasDenied) return { doubts: [], notes: [] }
  const { from, to, connection } = resolvedConnection
  const { service } = resolveDestination(connection, ingress.context.cluster)
  const asked = listAskedPorts(evaluated)
  const results = listOtherVerdicts({ from, to, service }, ingress.context).flatMap(otherVerdict => {
    const denied = intersectPorts(asked, otherVerdict.ports)
    if (denied.length === 0) return []
    const doubt = otherVerdict.findDoubt()
    const onPorts = subtractPorts(asked, denied).length > 0 ? ` on ${formatPortRanges(denied)}` : ''
    return { doubt, note: doubt?.note ?? otherVerdict.formatNote?.(onPorts) }
  })
  return {
    doubts: outcome.allowed === true ? results.flatMap(({ doubt }) => doubt ?? []) : [],
    notes: results.flatMap(({ note }) => note ?? []),
  }
}

/** The ports as policies see them. A request without a port is about all ports that may be allowed. */
function listAskedPorts({ resolvedConnection, ports, ingress }: EvaluatedConnection): PortSet<unknown> {
  const { from, to, connection } = resolvedConnection
  const { evaluator, cluster } = ingress.context
  const { mayAllow } = evaluator.connection(from, to)
  if (ports) return mayAllow
  const dialed = dialsApiService(to, connection) ? apiServerPorts(cluster) : [connection]
  return intersectPorts(mayAllow, unionOfPorts(dialed.flatMap(toSinglePort)))
}
