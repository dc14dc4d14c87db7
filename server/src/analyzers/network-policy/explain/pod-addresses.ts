/** An address that no file has is evaluated as a host. In a usual pod range, it is more likely a pod with unknown labels. */

import { containsIp, parseCidr } from '../../../kubernetes/cidr.ts'
import { POD_NETWORK_PREFIX } from '../evaluate/doubts.ts'
import type { Endpoint } from '../evaluate/endpoint.ts'
import { parseIpBlock } from '../evaluate/peer.ts'
import type { DoubtedConnection } from './opposite-assumptions.ts'
import type { EvaluatedConnection } from './outcome.ts'
import type { PeerResult, SideResult } from './results.ts'

/** The default pod ranges of Flannel and kind, k3s and RKE2, and kubespray. Those of other installers are also used for machines. */
const POD_ONLY_RANGES = ['10.244.0.0/16', '10.42.0.0/16', '10.233.64.0/18'].flatMap(text => parseCidr(text) ?? [])

export function isInPodRange(end: Endpoint): boolean {
  const ip = end.type === 'address' && !end.isNode && !end.locations ? end.ip : undefined
  return ip !== undefined && POD_ONLY_RANGES.some(range => containsIp(range, ip))
}

/** Returns a doubt for each end whose verdict can differ if it is a pod. */
export function doubtPodAddresses({
  egress,
  ingress,
  outcome,
}: EvaluatedConnection): Omit<DoubtedConnection, 'evaluated'> {
  const addresses = [egress, ingress]
    .filter(side => isInPodRange(side.otherEnd) && canDifferForPod(side, outcome.allowed === false))
    .map(({ otherEnd }) => otherEnd.title)
  return {
    doubts: addresses.map(address => ({ on: `whether a pod has ${address}`, holdsIf: `no pod has ${address}` })),
    notes: addresses.map(address => `${address} is in a usual pod range. To get a definite answer, name the pod`),
  }
}

/** A selector can allow a pod where it denies a host. And a pod can have policies that deny what a host accepts. */
function canDifferForPod({ policies }: SideResult, isDenied: boolean): boolean {
  const peers = policies
    .flatMap(({ rules }) => rules)
    .filter(({ portMatches }) => portMatches !== false)
    .flatMap(rule => rule.peers)
  return isDenied ? peers.some(({ cause }) => cause.type === 'not-a-pod') : !peers.some(isBlockOfMachines)
}

const isBlockOfMachines = ({ peer: { ipBlock }, matches }: PeerResult): boolean =>
  matches === true && ipBlock !== undefined && (parseIpBlock(ipBlock).cidr?.prefix ?? 0) > POD_NETWORK_PREFIX
