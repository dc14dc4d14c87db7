import { memoizeByObject } from '../../../base/memoize.ts'
import { readPodTexts } from '../../../cluster/read-containers.ts'
import { type Cidr, containsIp, parseCidr } from '../../../kubernetes/cidr.ts'
import type { IpAddress } from '../../../kubernetes/ip.ts'
import { selectsAll } from '../../../objects/selectors.ts'
import {
  allHold,
  anyHolds,
  dependsOnTemplate,
  FILLED_IN,
  hasConditions,
  holdsOnlyIf,
  type Truth,
} from '../../contract/truth.ts'
import { ACCOUNT_KEY, isDroppedByCilium } from '../model/cilium/labels.ts'
import type { PolicyApi } from '../model/kinds.ts'
import type { IPBlock, NetworkPolicyRule, Peer, PeerTarget } from '../model/model.ts'
import { isApiServer, isOnlyApiServiceIp } from './api-server.ts'
import { type Lookups, matchDomain } from './domains.ts'
import { doubtAddressInBlock, doubtPodInBlock, matchNamespace, matchPodLabels } from './doubts.ts'
import { addressesOfEndpoint, type Endpoint, isSameAddress, type PodEndpoint } from './endpoint.ts'
import { isNodeEndpoint, matchEntity, matchLocations, WORLD } from './locations.ts'
import { containsPublicAddresses } from './public-addresses.ts'

export interface PeerContext {
  /** The namespace of the policy. */
  namespace: string
  /** Incomplete parts can differ from what is written. */
  isTemplate?: boolean
  /** SOPS has encrypted values of the policy. This only affects the wording. */
  isEncrypted?: boolean
  /** The API whose semantics apply to the peers. Default: Kubernetes. */
  api?: PolicyApi
  lookups?: Lookups | undefined
}

/**
 * Matches a rule's peers against an endpoint, ignoring ports. An empty list matches everything, and a template may add
 * peers.
 */
export function matchPeers(rule: NetworkPolicyRule, end: Endpoint, context: PeerContext): Truth {
  if (rule.noMatch !== undefined) return rule.open && context.isTemplate === true && [FILLED_IN]
  const matches = matchList(rule, end, context)
  return rule.when === undefined || matches === false ? matches : allHold([matches, rule.when])
}

/**
 * Checks whether any peer of a rule matches the endpoint. An empty list matches everything. The result is conditional
 * if it could change when a template adds peers.
 */
function matchList({ peers, open }: NetworkPolicyRule, end: Endpoint, context: PeerContext): Truth {
  const canTemplateAddPeers = open && context.isTemplate === true
  if (peers.length === 0) return !canTemplateAddPeers || dependsOnTemplate(true)
  let matches: Truth = false
  for (const peer of peers) {
    const peerMatch = matchPeer(peer, end, context)
    if (peerMatch === true) return true
    if (peerMatch !== false) matches = anyHolds([matches, peerMatch])
  }
  return canTemplateAddPeers ? anyHolds([matches, [FILLED_IN]]) : matches
}

/** The only function that decides whether a peer matches an endpoint. */
export function matchPeer(peer: Peer, end: Endpoint, context: PeerContext): Truth {
  const { when } = peer
  const matches = matchPeerByType(peer, end, context)
  return when === undefined || matches === false ? matches : allHold([matches, when])
}

function matchPeerByType(peer: Peer, end: Endpoint, context: PeerContext): Truth {
  if (peer.target) return matchTarget(peer.target, end, context)
  if (peer.ipBlock) return matchNetwork(peer.ipBlock, end, context)
  return matchPods(peer, end, context)
}

/**
 * Checks whether an API's selectors can match the endpoint. Only plain NetworkPolicy semantics may treat a hostNetwork
 * pod as a pod.
 */
export const isSelectablePod = (end: Endpoint, api: PolicyApi = 'kubernetes'): end is PodEndpoint =>
  end.type === 'pod' && (api === 'kubernetes' || !end.hostNetwork)

/** The pod with the labels that the selectors of an API are compared with. */
export const withLabelsForApi = (pod: PodEndpoint, api?: PolicyApi): PodEndpoint =>
  api === 'cilium' ? withCiliumLabels(pod) : pod

function matchPods(peer: Peer, end: Endpoint, { namespace, isTemplate = false, api }: PeerContext): Truth {
  const { podSelector, namespaceSelector } = peer
  if (!podSelector && !namespaceSelector) return isTemplate && peer.incomplete && [FILLED_IN]
  if (!isSelectablePod(end, api) || (!namespaceSelector && end.namespace !== namespace)) return false
  const hasLabels = !podSelector || matchPodLabels(podSelector, withLabelsForApi(end, api), isTemplate)
  if (hasLabels === false || !namespaceSelector) return hasLabels
  return allHold([matchNamespace(namespaceSelector, end, isTemplate), hasLabels])
}

function matchTarget(peerTarget: PeerTarget, end: Endpoint, { lookups }: PeerContext): Truth {
  if (peerTarget.type === 'entity') return matchEntity(peerTarget.name, end)
  if (peerTarget.type === 'domain') return matchDomain(peerTarget.pattern, end, lookups)
  if (end.type === 'pod' ? !end.hostNetwork : end.hostName !== undefined) return false
  const endAddresses = addressesOfEndpoint(end)
  const { addresses } = peerTarget
  if (addresses && endAddresses.length > 0) return endAddresses.some(ip => addresses.some(isSameAddress(ip)))
  if (isNodeEndpoint(end) && selectsAll(peerTarget.selector)) return true
  const on = addresses ? `the node of ${end.title}` : 'the Nodes, which are not in these files'
  return holdsOnlyIf(on, `${end.title} has the address of a selected node`)
}

/**
 * Matches a CIDR with the semantics of the API: for Cilium it only matches addresses outside the cluster, and for admin
 * policies it also matches pods.
 */
function matchNetwork(block: IPBlock, end: Endpoint, { isTemplate = false, api }: PeerContext): Truth {
  if (api === 'admin' && end.type === 'pod' && end.podIPs.length === 0 && hasAllIpv4(block)) return true
  const isOutside = api !== 'cilium' || matchLocations(end, WORLD)
  // The address of a name is taken to be IPv4.
  const isName = api === 'cilium' && end.type === 'address' && !!end.hostName
  if (isOutside === false || (isName && parseIpBlock(block).cidr?.family === 6)) return false
  const matches = doubtBlock(matchBlock(block, end, isTemplate && block.incomplete), block, end, api)
  return isOutside === true ? matches : allHold([isOutside, matches])
}

/** Adds the conditions of a doubted end to an ipBlock's definite result. */
function doubtBlock(matches: Truth, block: IPBlock, end: Endpoint, api: PolicyApi | undefined): Truth {
  const parsed = end.doubtedIn && parseValidParts(block)
  if (!parsed || hasConditions(matches)) return matches
  return end.type === 'pod'
    ? doubtPodInBlock(matches, parsed, end, api === 'admin')
    : doubtAddressInBlock(matches, parsed, end)
}

/**
 * Matches an ipBlock against an endpoint's addresses. A pod with an unknown address is assumed not to match, unless it
 * has `mayMatchIpBlocks`. `isIncomplete` means that a template can change the block, so a match is only conditional.
 */
function matchBlock(block: IPBlock, end: Endpoint, isIncomplete: boolean): Truth {
  if (!parseIpBlock(block).cidr) return isIncomplete && [FILLED_IN]
  // Most network plugins never match the cluster IP of kube-apiserver.
  if (isApiServer(end) && isOnlyApiServiceIp(block)) return false
  const hasHost = matchHostName(block, end)
  if (hasHost !== undefined) return isIncomplete ? dependsOnTemplate(hasHost) : hasHost
  // The address is unknown, so only a block that contains every possible address certainly matches.
  if (end.type === 'address' ? end.unknown : end.mayMatchIpBlocks) {
    if (end.type === 'address' ? hasAllIpv4(block) : hasAllPodAddresses(block))
      return !isIncomplete || dependsOnTemplate(true)
    const on = `the address of ${end.title}`
    return [
      { on, holds: () => `${block.cidr} contains ${on}${block.except.length > 0 ? ' and it is not excluded' : ''}` },
    ]
  }
  return addressesOfEndpoint(end).some(ip => isInIpBlock(block, ip)) && (!isIncomplete || dependsOnTemplate(true))
}

/**
 * Matches a block against a host name, which is assumed to have a public address. Returns undefined for other ends,
 * and if it depends on which public address that is.
 */
export function matchHostName(block: IPBlock, end: Endpoint): boolean | undefined {
  const parsed = end.type === 'address' && end.hostName ? parseValidParts(block) : undefined
  return parsed && containsPublicAddresses(parsed.cidr, parsed.except)
}

/** Returns undefined for an invalid cidr, and leaves out invalid exceptions. */
export function parseValidParts(block: IPBlock): { cidr: Cidr; except: Cidr[] } | undefined {
  const { cidr, except } = parseIpBlock(block)
  return cidr && { cidr, except: except.flatMap(range => range ?? []) }
}

/**
 * Checks whether a block matches any unknown address. Such an address is assumed to be IPv4, as in all but IPv6-only
 * clusters, so "::/0" only matches conditionally.
 */
export const hasAllIpv4 = ({ cidr, except }: IPBlock): boolean => cidr === '0.0.0.0/0' && except.length === 0

/** Whether a block contains a pod, whatever its IPv4 address is. No pod has a link-local one, like a cloud's metadata service. */
function hasAllPodAddresses(block: IPBlock): boolean {
  const isLinkLocal = (range: Cidr | undefined) =>
    range !== undefined && range.prefix >= 16 && range.text.startsWith('169.254.')
  return block.cidr === '0.0.0.0/0' && parseIpBlock(block).except.every(isLinkLocal)
}

export function isInIpBlock(block: IPBlock, ip: IpAddress): boolean {
  const { cidr, except } = parseIpBlock(block)
  return cidr !== undefined && containsIp(cidr, ip) && !except.some(range => range && containsIp(range, ip))
}

/** Invalid ranges are undefined. */
export const parseIpBlock = memoizeByObject(({ cidr, except }: IPBlock) => ({
  cidr: parseCidr(cidr),
  except: except.map(parseCidr),
}))

/**
 * Returns the pod with the labels that Cilium sees: without the dropped labels, and with the service account label.
 * Namespace labels are kept separately.
 */
export const withCiliumLabels = memoizeByObject((pod: PodEndpoint): PodEndpoint => {
  const account = pod.workload ? readPodTexts(pod.workload).serviceAccountName : pod.labels.get(ACCOUNT_KEY)
  const labels = new Map([...pod.labels].filter(([key]) => !isDroppedByCilium(key)))
  const openKeys = (pod.openKeys ?? []).filter(key => !isDroppedByCilium(key))
  if (account === undefined) return { ...pod, labels, openKeys: [...openKeys, ACCOUNT_KEY] }
  return { ...pod, labels: labels.set(ACCOUNT_KEY, account), openKeys }
})
