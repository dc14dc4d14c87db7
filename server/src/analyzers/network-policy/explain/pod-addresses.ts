/** An address that no file has is evaluated as a host. In a usual pod range, it is more likely a pod with unknown labels. */

import type { ConnectionRequest } from '../../../api/request.ts'
import { containsIp, isStrictSubnet, parseCidr } from '../../../kubernetes/cidr.ts'
import { POD_NETWORK_PREFIX } from '../evaluate/doubts.ts'
import type { Endpoint } from '../evaluate/endpoint.ts'
import { parseIpBlock } from '../evaluate/peer.ts'
import type { SelectedPolicy } from '../evaluate/selection.ts'
import type { DoubtedConnection } from './opposite-assumptions.ts'
import type { EvaluatedConnection } from './outcome.ts'
import type { NetworkPolicyRuleResult, PeerResult } from './results.ts'

/** The default pod ranges of Flannel and kind, k3s and RKE2, and kubespray. Those of other installers are also used for machines. */
const POD_ONLY_RANGES = ['10.244.0.0/16', '10.42.0.0/16', '10.233.64.0/18'].flatMap(text => parseCidr(text) ?? [])

/**
 * `policies` are those of the other end. If one has a narrow ipBlock in the range, that range is for machines. A flow of
 * Cilium would have named a pod.
 */
export function mayBePodAddress(
  end: Endpoint,
  policies: readonly SelectedPolicy[],
  { usesCilium }: Pick<ConnectionRequest, 'usesCilium'>,
): boolean {
  const ip = end.type === 'address' && !end.isNode && !end.locations && !usesCilium ? end.ip : undefined
  const range = ip && POD_ONLY_RANGES.find(each => containsIp(each, ip))
  if (!range) return false
  return !policies
    .flatMap(({ indexed: { policy } }) => [...policy.ingress, ...policy.egress])
    .flatMap(({ peers }) => peers.flatMap(({ ipBlock }) => (ipBlock && parseIpBlock(ipBlock).cidr) ?? []))
    .some(cidr => cidr.prefix > POD_NETWORK_PREFIX && isStrictSubnet(cidr, range))
}

/** A rule can allow a pod where it denies a host. And a pod can have policies that deny what a host accepts. */
export function doubtPodAddresses(
  { egress, ingress, outcome }: EvaluatedConnection,
  request: ConnectionRequest,
): Omit<DoubtedConnection, 'evaluated'> {
  const addresses = [egress, ingress]
    .filter(({ otherEnd, policies }) => mayBePodAddress(otherEnd, policies, request))
    .filter(({ policies }) => outcome.allowed !== false || policies.some(({ rules }) => rules.some(mayOnlyMatchPod)))
    .map(({ otherEnd }) => otherEnd.title)
  return {
    doubts: addresses.map(address => ({ on: `whether a pod has ${address}`, holdsIf: `no pod has ${address}` })),
    notes: addresses.map(address => `${address} is in a usual pod range. To get a definite answer, name the pod`),
  }
}

function mayOnlyMatchPod({ peers, ports, peerMatches, portMatches }: NetworkPolicyRuleResult): boolean {
  const mayMatchPeer = peerMatches !== false || peers.some(isForPods)
  return mayMatchPeer && (portMatches !== false || ports.some(({ cause }) => cause.type === 'name-of-address'))
}

const isForPods = ({ cause, peer: { target } }: PeerResult): boolean =>
  cause.type === 'not-a-pod' || (target?.type === 'entity' && target.name === 'cluster')
