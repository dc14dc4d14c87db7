import type { ConnectionOutcome } from '../../../api/explanation.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { containsIp, parseCidr } from '../../../kubernetes/cidr.ts'
import type { IpAddress } from '../../../kubernetes/ip.ts'
import { isInAmbientMesh, isTunneled, TUNNEL } from '../evaluate/ambient-mesh.ts'
import { API_SERVER_ENTITY, isApiServer } from '../evaluate/api-server.ts'
import { isSameAddress } from '../evaluate/endpoint.ts'
import { CLUSTER_ENTITIES } from '../evaluate/locations.ts'
import { hasAllIpv4, matchHostName } from '../evaluate/peer.ts'
import { isTheInternet } from '../evaluate/public-addresses.ts'
import { actionOfRule } from '../model/model.ts'
import type { NetworkPolicyRuleResult, PeerResult, PolicyResult, SideResult } from './results.ts'

export type Assumption = ConnectionOutcome['assumes'][number]

/** Lists the assumptions about the network plugin that an answer relies on, without duplicates. */
export function listPluginAssumptions(sides: readonly SideResult[], cluster: ManifestIndex): Assumption[] {
  return [...new Set(sides.flatMap(side => assumptionsOfSide(side, cluster)))]
}

export function assumptionsOfSide(side: SideResult, cluster: ManifestIndex): Assumption[] {
  return [
    ...(restsOnPodIp(side) ? (['ipBlock-pod-ip'] as const) : []),
    ...(restsOnNode(side) ? (['node-local'] as const) : []),
    ...(side.why === 'loopback' && side.otherEnd.type === 'pod' ? (['loopback'] as const) : []),
    ...(restsOnServiceIp(side, cluster) ? (['service-ip'] as const) : []),
    ...(restsOnApiServer(side) ? (['apiserver-node'] as const) : []),
    ...(restsOnCilium(side) ? (['cilium-defaults'] as const) : []),
    ...(restsOnClusterName(side) ? (['cilium-cluster-name'] as const) : []),
    ...(restsOnPublicAddress(side) ? (['public-address'] as const) : []),
    ...(side.restsOnDnsPort ? (['dns-port'] as const) : []),
    ...(restsOnMesh(side) ? (['ambient-mesh'] as const) : []),
  ]
}

/**
 * Checks whether the verdict relies on Cilium's semantics. A NetworkPolicy with only selectors means the same with
 * every plugin.
 */
const restsOnCilium = ({ policies }: SideResult): boolean =>
  policies.some(
    ({ indexed: { api, policy }, rules }) =>
      api === 'cilium' && (policy.extension || rules.some(({ rule }) => rule.peers.some(({ ipBlock }) => ipBlock))),
  )

/** Checks whether each deciding rule, or else each isolating policy, only applies in a cluster named "default". */
function restsOnClusterName({ why, verdict, ruling, policies }: SideResult): boolean {
  if (why !== 'policies' || verdict === 'depends') return false
  const policyNeedsName = ({ indexed }: PolicyResult) => indexed.policy.extension?.assumesClusterName === true
  if (verdict === 'denied' && !ruling)
    return policies.filter(({ selects, isolates }) => isolates && selects === true).every(policyNeedsName)
  const peersNeedName = ({ peers }: NetworkPolicyRuleResult) =>
    peers.length > 0 && peers.every(({ peer, matches }) => matches !== true || peer.assumesClusterName)
  const matchingRules = policies.flatMap(policy =>
    policy.rules.filter(({ matches }) => matches === true).map(evaluation => ({ policy, evaluation })),
  )
  const decidingRules = ruling ? [ruling] : matchingRules
  return (
    decidingRules.length > 0 &&
    decidingRules.every(({ policy, evaluation }) => policyNeedsName(policy) || peersNeedName(evaluation))
  )
}

/**
 * Checks whether a private address of a host could change the verdict: a rule for the verdict only matches public
 * addresses, or a rule against it only matches private ones.
 */
function restsOnPublicAddress({ otherEnd, verdict, policies }: SideResult): boolean {
  if (verdict === 'depends') return false
  const isDecisive = ({ peer: { ipBlock } }: PeerResult, isForVerdict: boolean) =>
    ipBlock !== undefined && !hasAllIpv4(ipBlock) && matchHostName(ipBlock, otherEnd) === isForVerdict
  const rules = policies.flatMap(({ rules }) => rules).filter(rule => rule.isReached && rule.portMatches !== false)
  const isForVerdict = ({ rule }: NetworkPolicyRuleResult) => (actionOfRule(rule) === 'Deny') === (verdict === 'denied')
  return rules.some(rule => rule.peers.some(peer => isDecisive(peer, isForVerdict(rule))))
}

/**
 * Checks whether the verdict depends on where kube-apiserver runs. It does not if a rule allows every source. For egress,
 * only Cilium tells a node from an external machine.
 */
function restsOnApiServer({ side, otherEnd: peer, verdict, policies }: SideResult): boolean {
  if (!isApiServer(peer)) return false
  const rules = policies.flatMap(policy => policy.rules)
  if (side === 'ingress') return verdict !== 'allowed' || isOnlyByPeers(rules)
  const fittingPeers = rules.filter(({ portMatches }) => portMatches !== false).flatMap(({ peers }) => peers)
  const hasEntity = (...names: string[]) =>
    fittingPeers.some(({ peer: { target } }) => target?.type === 'entity' && names.includes(target.name))
  const hasCiliumRange =
    policies.some(({ indexed }) => indexed.api === 'cilium') && fittingPeers.some(({ peer }) => peer.ipBlock)
  const isLocationDecisive = hasCiliumRange || hasEntity('world', 'host', 'remote-node')
  return isLocationDecisive && !hasEntity('all', API_SERVER_ENTITY, ...CLUSTER_ENTITIES)
}

function isOnlyByPeers(rules: readonly NetworkPolicyRuleResult[]): boolean {
  const fitting = rules.filter(({ portMatches }) => portMatches !== false)
  return fitting.length > 0 && fitting.every(({ peers }) => peers.length > 0)
}

/**
 * Checks whether the verdict relies on the ambient mesh's tunnel. A source without the mesh label can also use the
 * tunnel, if it is a gateway or has a sidecar.
 */
const restsOnMesh = ({ side, selectedEnd, otherEnd: peer, port, why }: SideResult): boolean =>
  why === 'policies' &&
  port.protocol === TUNNEL.protocol &&
  (side === 'ingress' ? isInAmbientMesh(selectedEnd) && peer.type === 'pod' : isTunneled(selectedEnd, peer))

/**
 * Checks whether the verdict relies on how ipBlocks match pods. Either a rule with the opposite action failed to match
 * because the pod's IP is unknown, or only ipBlocks allow the pod.
 */
function restsOnPodIp(side: SideResult): boolean {
  if (side.why !== 'policies' && side.why !== 'unmatched') return false
  const hasRuleForPort = (test: (rule: NetworkPolicyRuleResult) => boolean) =>
    side.policies.some(({ rules }) => rules.some(rule => rule.isReached && rule.portMatches !== false && test(rule)))
  const verdictAction = side.verdict === 'denied' ? 'Deny' : 'Accept'
  const couldFlipVerdict = ({ rule, peers }: NetworkPolicyRuleResult) =>
    actionOfRule(rule) !== verdictAction && peers.some(({ cause }) => cause.type === 'no-pod-ip')
  if (hasRuleForPort(couldFlipVerdict)) return true
  if (side.verdict === 'denied' || side.policies.some(({ indexed }) => indexed.api !== 'kubernetes')) return false
  const matchesWithoutPodIp = ({ peers }: NetworkPolicyRuleResult) =>
    peers.length === 0 || peers.some(({ matches, onPodIp }) => matches !== false && !onPodIp)
  return hasRuleForPort(({ peers }) => peers.some(({ onPodIp }) => onPodIp)) && !hasRuleForPort(matchesWithoutPodIp)
}

/** The address is that of the pod's own node, or the answer would change if it were another address of that node. */
function restsOnNode({ selectedEnd, otherEnd: peer, why, verdict }: SideResult): boolean {
  if (why === 'node-local') return true
  const mayBeNode = peer.type === 'address' && !isTheInternet(peer)
  return verdict === 'denied' && selectedEnd.type === 'pod' && selectedEnd.hostIPs.length > 0 && mayBeNode
}

/** An ipBlock is compared with a destination's Service address, while most plugins see the address of a pod. */
function restsOnServiceIp({ side, otherEnd: peer, policies }: SideResult, cluster: ManifestIndex): boolean {
  const ip = peer.type === 'address' ? peer.ip : peer.serviceIPs[0]
  if (side === 'ingress' || !ip || !isServiceAddress(ip, cluster)) return false
  return policies.some(({ rules }) => rules.some(({ peers }) => peers.some(({ peer }) => peer.ipBlock)))
}

/** Default Service ranges: kubeadm, k3s, kubespray, EKS, OpenShift, GKE. */
const SERVICE_RANGES = [
  '10.96.0.0/12',
  '10.43.0.0/16',
  '10.233.0.0/18',
  '10.100.0.0/16',
  '172.20.0.0/16',
  '172.30.0.0/16',
  '34.118.224.0/20',
].flatMap(text => parseCidr(text) ?? [])

function isServiceAddress(ip: IpAddress, { services }: ManifestIndex): boolean {
  return (
    services.some(({ addresses }) => addresses.some(isSameAddress(ip))) ||
    SERVICE_RANGES.some(range => containsIp(range, ip))
  )
}
