/** An address that no file has is evaluated as a host. But it can also be a pod with unknown labels. */

import type { ConnectionRequest } from '../../../api/request.ts'
import { readClusterHints } from '../../../cluster/hints/hints.ts'
import { type Cidr, containsIp, parseCidr } from '../../../kubernetes/cidr.ts'
import type { IpAddress } from '../../../kubernetes/ip.ts'
import type { EvaluationContext } from '../analysis/pod-policies.ts'
import { isForMachines } from '../evaluate/doubts.ts'
import type { Endpoint } from '../evaluate/endpoint.ts'
import { parseValidParts } from '../evaluate/peer.ts'
import { actionOfRule, type Peer } from '../model/model.ts'
import { allPolicyRules } from '../model/parts.ts'
import type { DoubtedConnection } from './opposite-assumptions.ts'
import type { EvaluatedConnection } from './outcome.ts'
import type { NetworkPolicyRuleResult, PeerResult, PolicyResult } from './results.ts'

interface PossiblePodRange {
  cidr: Cidr
  /** False if the range is also used for machines. */
  isOnlyForPods: boolean
  /** It follows the address in a sentence. */
  phrase: string
}

const toRanges = (texts: readonly string[], facts: Omit<PossiblePodRange, 'cidr'>): PossiblePodRange[] =>
  texts.flatMap(text => parseCidr(text) ?? []).map(cidr => ({ cidr, ...facts }))

const KNOWN_RANGES = [
  // The defaults of Flannel and kind, k3s and RKE2, and kubespray.
  ...toRanges(['10.244.0.0/16', '10.42.0.0/16', '10.233.64.0/18'], {
    isOnlyForPods: true,
    phrase: 'is in a usual pod range',
  }),
  ...toRanges(['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16', '100.64.0.0/10', 'fc00::/7'], {
    isOnlyForPods: false,
    phrase: 'is a private address, which a pod can have',
  }),
]

export const isPrivateAddress = (ip: IpAddress): boolean => KNOWN_RANGES.some(({ cidr }) => containsIp(cidr, ip))

/** Finds the range in which the peer of `selectedEnd` can be a pod. A flow of Cilium would have named the pod. */
export function findPossiblePodRange(
  peer: Endpoint,
  selectedEnd: Endpoint,
  { usesCilium }: Pick<ConnectionRequest, 'usesCilium'>,
  { evaluator, cluster }: Pick<EvaluationContext, 'evaluator' | 'cluster'>,
): PossiblePodRange | undefined {
  if (peer.type !== 'address' || peer.isNode || peer.isInternet || peer.isLoopback || peer.locations) return undefined
  const { ip } = peer
  if (!ip || usesCilium) return undefined
  const statedRanges = readClusterHints(cluster)
    .listPodRanges()
    .map(({ cidr, place }) => ({ cidr, isOnlyForPods: true, phrase: `is in the pod range of ${place}` }))
  const range = [...statedRanges, ...KNOWN_RANGES].find(({ cidr }) => containsIp(cidr, ip))
  const policies = selectedEnd.type === 'pod' ? evaluator.index.applicableIn(selectedEnd.namespace) : []
  const peers = policies.flatMap(({ policy }) => allPolicyRules(policy)).flatMap(rule => rule.peers)
  return range && !peers.some(each => namesHost(each, ip, range.cidr)) ? range : undefined
}

/** A narrow ipBlock or exception that has the address shows that it is a host. */
function namesHost({ ipBlock }: Peer, ip: IpAddress, podRange: Cidr): boolean {
  const block = ipBlock && parseValidParts(ipBlock)
  return !!block && [block.cidr, ...block.except].some(cidr => containsIp(cidr, ip) && isForMachines(cidr, podRange))
}

/**
 * A rule can allow a pod where it denies a host. And a pod can have policies that deny what a host accepts, but most private
 * addresses that a policy allows are hosts.
 */
export function doubtPodAddresses(
  { egress, ingress, outcome }: EvaluatedConnection,
  request: ConnectionRequest,
): Omit<DoubtedConnection, 'evaluated'> {
  const isDenied = outcome.allowed === false
  const addresses = [egress, ingress]
    .filter(({ policies }) => !isDenied || policies.some(mayAllowPod))
    .flatMap(({ otherEnd, selectedEnd, context }) => {
      const range = findPossiblePodRange(otherEnd, selectedEnd, request, context)
      return range && (isDenied || range.isOnlyForPods) ? { address: otherEnd.title, phrase: range.phrase } : []
    })
  return {
    doubts: addresses.map(({ address }) => ({ on: `whether a pod has ${address}`, holdsIf: `no pod has ${address}` })),
    notes: addresses.map(({ address, phrase }) => `${address} ${phrase}. To get a definite answer, name the pod`),
  }
}

/** A deny rule of Cilium for addresses matches no pod. That of an admin policy also denies a pod with the address. */
const mayAllowPod = ({ indexed, rules }: PolicyResult): boolean =>
  rules
    .filter(({ isReached }) => isReached)
    .some(result =>
      actionOfRule(result.rule) === 'Deny'
        ? indexed.api === 'cilium' && result.matches !== false && result.peers.length > 0
        : mayMatchPod(result, indexed.api === 'cilium'),
    )

/** Cilium compares ranges and names only with addresses outside of the cluster. */
function mayMatchPod({ peers, ports, peerMatches, portMatches }: NetworkPolicyRuleResult, isCilium: boolean): boolean {
  const mayMatchPeer = (peerMatches !== false && (!isCilium || peers.length === 0)) || peers.some(isForPods)
  return mayMatchPeer && (portMatches !== false || ports.some(({ cause }) => cause.type === 'name-of-address'))
}

const isForPods = ({ cause, peer: { target } }: PeerResult): boolean =>
  cause.type === 'not-a-pod' || (target?.type === 'entity' && ['cluster', 'all'].includes(target.name))
